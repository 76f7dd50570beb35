package bench.node;

import module java.base;
import bench.finding.Code;
import bench.finding.Frame;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Thrown;
import bench.net.EventLoop;
import bench.net.Exit;
import bench.net.Message;
import bench.net.Node;
import bench.node.stack.Task;

/**
 * A node that runs in virtual time, either in-process or as a separate process.
 *
 * <p>The node and the simulator take turns. A node gets a <i>turn</i> when a message arrives or its timer is due. It
 * then runs until it waits for something, and only then does the simulation continue. As nothing runs concurrently,
 * runs are repeatable. This class keeps the inbox and schedules the turns; a subclass carries them out in {@link #run}.
 *
 * <p>A turn may never end, as in an endless loop. So other threads, such as the simulator's watchdog, inspect the node
 * during its turn. The methods that they call are grouped at the end.
 */
public abstract class SimulatedNode implements Node {

    /** The deadline of a node that waits only for messages. */
    private static final long NO_ALARM = Long.MAX_VALUE;

    /** The node's own clock, which a fault can skew. */
    protected final NodeClock clock;

    private final EventLoop loop;
    private final Deque<Arrival> inbox = new ArrayDeque<>();

    /** The total length of the messages in the inbox. */
    private long unreadCharacters;

    /** When the node's next wake-up is scheduled, by its own clock, or {@link #NO_ALARM} if none is. */
    private long alarmNanos = NO_ALARM;

    private Runnable wakeUpListener = () -> {};
    private Runnable turnListener = () -> {};
    private BiConsumer<Cause, Task> switchListener = (_, _) -> {};

    /** The cause of the node's current work, such as a message or a timer. Traces show it. */
    private Attribution attribution = Attribution.of(Cause.START);

    /** The exception that the next line of the node's log is about. */
    private Optional<Thrown> announcedException = Optional.empty();

    /** Decides whether the node is killed at a kill point. Empty if the node is only killed between its turns. */
    private Optional<Predicate<String>> killDecider = Optional.empty();

    private boolean isDying;
    private boolean isPaused;

    /** When the last pause began, by the node's clock. */
    private long pausedAtNanos;

    private volatile boolean isKilled;

    /** Present once the node has ended by itself. */
    private Optional<Exit> exit = Optional.empty();

    /** A message in the inbox, with the time of its arrival by the node's clock. */
    protected record Arrival(Message message, long nanos) {}

    /**
     * A snapshot of what a node is doing during its turn.
     *
     * @param what       a description for the user, such as {@code at echo.java:12}
     * @param waits      whether the node is blocked rather than computing
     * @param processor  the CPU time used since an arbitrary moment. Only the difference between snapshots matters
     * @param isOfScript whether this is the work of the node's start script, and not yet that of its program
     */
    public record Activity(String what, boolean waits, Duration processor, boolean isOfScript) {

        /** Creates a snapshot of the program's own work. */
        public Activity(String what, boolean waits, Duration processor) {
            this(what, waits, processor, false);
        }
    }

    protected SimulatedNode(EventLoop loop) {
        this.loop = loop;
        this.clock = new NodeClock(loop);
    }

    // ---- starting ----

    public abstract void start();

    /** Announces that {@link #start} will be called after this delay, so that processes can boot in parallel. */
    public void prepare(long delayNanos) {}

    /** Undoes {@link #prepare}, because the run has ended before the node's start. */
    public void discard() {}

    // ---- turns ----

    /**
     * Lets the node run until it waits. Returns the deadline of that wait by the node's clock, or
     * {@code Long.MAX_VALUE} if the wait has no deadline.
     */
    protected abstract long run();

    /** Gives the node a turn, unless it is paused or has ended. */
    protected final void takeTurn() {
        boolean isAlive = !isKilled && !isDying && exit.isEmpty();
        if (isAlive && !isPaused) {
            long deadlineNanos = run();
            setAlarm(deadlineNanos);
            turnListener.run();
        }
    }

    /** Schedules a turn for this time of the node's clock, unless an earlier alarm is already set. */
    private void setAlarm(long nanos) {
        if (nanos < alarmNanos && exit.isEmpty()) {
            alarmNanos = nanos;
            loop.at(clock.loopNanos(nanos), () -> wakeUp(nanos));
        }
    }

    private void wakeUp(long scheduledNanos) {
        if (scheduledNanos != alarmNanos) {
            return; // This alarm was replaced after its event had been scheduled.
        }
        alarmNanos = NO_ALARM;
        wakeUpListener.run();
        takeTurn();
    }

    /** Sets the listener that runs before each turn that a timer causes. */
    public final void onWakeUp(Runnable listener) {
        wakeUpListener = listener;
    }

    /** Sets the listener that runs after each turn, while the node waits. */
    public final void afterTurn(Runnable listener) {
        turnListener = listener;
    }

    // ---- the inbox ----

    @Override
    public void receive(Message message) {
        // A message that arrives during a pause is dated to the start of the pause, so it looks that old afterwards.
        long arrivalNanos = isPaused ? pausedAtNanos : clock.now();
        inbox.add(new Arrival(message, arrivalNanos));
        unreadCharacters += message.text().length();
        takeTurn();
    }

    /** Removes and returns the oldest unread message, or returns null if there is none. */
    protected final Arrival poll() {
        Arrival oldest = inbox.poll();
        if (oldest != null) {
            unreadCharacters -= oldest.message.text().length();
        }
        return oldest;
    }

    /** Returns the oldest unread message without removing it, or null if there is none. */
    protected final Arrival peek() {
        return inbox.peek();
    }

    @Override
    public Stream<Message> unread() {
        return inbox.stream().map(Arrival::message);
    }

    @Override
    public Load backlog() {
        return new Load(inbox.size(), unreadCharacters);
    }

    // ---- faults and crashes ----

    @Override
    public void kill() {
        isKilled = true;
    }

    protected final boolean isKilled() {
        return isKilled;
    }

    /**
     * Sets the function that decides whether the node is killed at a <i>kill point</i>: a place in the middle of a
     * turn, such as {@code before send}. Only in-process Java nodes have kill points.
     */
    public final void onKillPoint(Predicate<String> killsAt) {
        killDecider = Optional.of(killsAt);
    }

    public final boolean hasKillPoints() {
        return killDecider.isPresent();
    }

    /** Tells the nemesis that the node has reached a kill point. Returns whether the node is killed there. */
    public final boolean diesAt(String place) {
        isDying = killDecider.isPresent() && killDecider.get().test(place);
        return isDying;
    }

    /** Whether the node was killed at a kill point in its last turn. It then gets no further turn. */
    public final boolean isDying() {
        return isDying;
    }

    @Override
    public void pause() {
        isPaused = true;
        pausedAtNanos = clock.now();
    }

    @Override
    public void resume() {
        isPaused = false;
        takeTurn();
    }

    @Override
    public void skew(long leapNanos, int percent) {
        clock.skew(leapNanos, percent);
        alarmNanos = NO_ALARM; // The alarm was scheduled for the clock before the skew. The turn sets a new one.
        takeTurn();
    }

    /**
     * Records that the node has ended although nobody killed it.
     *
     * @param hasSpoken whether the node has ever printed a line on stdout
     * @param cause     what ended an in-process node, such as an exception
     */
    protected final void crash(int status, boolean hasSpoken, Optional<String> cause) {
        exit = Optional.of(new Exit(loop.now(), status, hasSpoken, cause));
    }

    @Override
    public Optional<Exit> exit() {
        return exit;
    }

    // ---- details for traces and reports ----

    /** Sets the listener that runs whenever the node switches to another cause or task, before it works on that. */
    public final void onSwitch(BiConsumer<Cause, Task> listener) {
        switchListener = listener;
    }

    /** Records that what the node does from now on has this cause, and belongs to this task. */
    protected final void switchTo(Cause cause, Task task) {
        attribution = new Attribution(cause, task.origin());
        switchListener.accept(cause, task);
    }

    @Override
    public final Attribution attribution() {
        return attribution;
    }

    /** Announces that the next line of the node's log is about this exception. */
    public final void announce(Thrown exception) {
        announcedException = Optional.of(exception);
    }

    /** Returns the exception that was last {@linkplain #announce announced}, and clears it. */
    public final Optional<Thrown> takeAnnouncedException() {
        Optional<Thrown> exception = announcedException;
        announcedException = Optional.empty();
        return exception;
    }

    /** Returns what holds the fields of an in-process script: its instance, or its class if main is static. */
    public Optional<Object> state() {
        return Optional.empty();
    }

    /** Returns the lambdas that an in-process script has registered with the helper. They may hold further state. */
    public Collection<?> handlers() {
        return List.of();
    }

    /**
     * Returns the code of a finding that warns of races which the simulation cannot detect. Present if the node has
     * several threads, and no race detector watches them.
     */
    public Optional<Code> unseenRaces() {
        return Optional.empty();
    }

    /** Returns advice for the author of a blocked node: which waits can end in virtual time, and which cannot. */
    public abstract String placesToWait();

    // ---- called by other threads during the node's turn ----

    /** Returns what the node is doing at the moment, or null if it is not the node's turn. */
    public abstract Activity activity();

    /** Returns the line at which an in-process node is computing, such as {@code echo.java:12}. */
    public Optional<String> runningLine() {
        return Optional.empty();
    }

    /** Whether the node is in its turn, and continues a long loop that began in an earlier turn. */
    public boolean continuesLoop() {
        return false;
    }

    /** Returns why a node that is blocked in its turn can never continue, or empty if that is not certain. */
    public Optional<NodeFailure> deadlock() {
        return Optional.empty();
    }

    /**
     * Stops a node that is stuck in its turn, to find out where it is. The caller must kill the node afterwards.
     *
     * @return the frames in the user's source, innermost first. Empty if they are unknown, or if {@link #activity}
     *         already names the place
     */
    public List<Frame> interrupt() throws InterruptedException {
        return List.of();
    }

    /** Asks the node to end its turn, because the run was cancelled. */
    public void cancel() {
        // A process needs nothing here: the wait for it ends when the simulator's thread is interrupted.
    }

    /**
     * Returns the stack trace of a thread if it is computing. Loading a class does not count as computing, because most
     * of that is the bench's work.
     */
    protected static Optional<StackTraceElement[]> stackIfComputing(Thread thread) {
        if (thread.getState() != Thread.State.RUNNABLE) {
            return Optional.empty();
        }
        StackTraceElement[] trace = thread.getStackTrace();
        boolean isLoadingClass = Stream.of(trace).anyMatch(frame -> frame.getMethodName().equals("loadClass"));
        return isLoadingClass ? Optional.empty() : Optional.of(trace);
    }
}

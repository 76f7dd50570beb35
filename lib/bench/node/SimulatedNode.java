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
 * A node in virtual time: an instance of a script, or a process. Node and simulator take turns. A node that has its
 * turn runs until it waits for something, and only then does the simulation go on. So every run is the same.
 */
public abstract class SimulatedNode implements Node {

    /** What the node reads. */
    protected final NodeClock clock;

    private final EventLoop loop;
    private final Deque<Arrival> inbox = new ArrayDeque<>();
    private long unreadCharacters;
    private long alarmNanos = Long.MAX_VALUE;
    private Runnable onWakeUp = () -> {};
    private Runnable afterTurn = () -> {};
    private BiConsumer<Cause, Task> onSwitch = (_, _) -> {};
    private Attribution attribution = Attribution.of(Cause.START);
    private Optional<Thrown> unlogged = Optional.empty();
    private Optional<Predicate<String>> killSwitch = Optional.empty();
    private boolean isDying;
    private boolean paused;
    private long pausedNanos;
    private volatile boolean killed;
    private Optional<Exit> exit = Optional.empty();

    /** A message, and when it came, by the node's clock. */
    protected record Arrival(Message message, long nanos) {}

    /**
     * What a node is doing, in words; whether it waits; and how much it has computed since some moment.
     *
     * @param isOfScript whether this is the work of its start script
     */
    public record Activity(String what, boolean waits, Duration processor, boolean isOfScript) {

        public Activity(String what, boolean waits, Duration processor) {
            this(what, waits, processor, false);
        }
    }

    protected SimulatedNode(EventLoop loop) {
        this.loop = loop;
        this.clock = new NodeClock(loop);
    }

    public abstract void start();

    /** Says that {@link #start} will come this much later. A process can boot meanwhile, beside the others. */
    public void prepare(long delayNanos) {}

    /** Undoes {@link #prepare}, because the run has ended before the start. */
    public void discard() {}

    /** Sets what runs before each turn that a timer gives the node. */
    public final void onWakeUp(Runnable listener) {
        onWakeUp = listener;
    }

    /** Sets what runs after each turn, while the node waits. */
    public final void afterTurn(Runnable listener) {
        afterTurn = listener;
    }

    /** Sets what runs whenever the node turns to another cause or task, before it does anything for that. */
    public final void onSwitch(BiConsumer<Cause, Task> listener) {
        onSwitch = listener;
    }

    /** Sets what decides whether the node is killed at a place inside a step. Only Java in the bench's JVM asks. */
    public final void onKillPoint(Predicate<String> kills) {
        killSwitch = Optional.of(kills);
    }

    public final boolean hasKillPoints() {
        return killSwitch.isPresent();
    }

    /** Tells the nemesis that the node is at a place where it can halt. Returns whether it is killed there. */
    public final boolean diesAt(String place) {
        isDying = killSwitch.isPresent() && killSwitch.get().test(place);
        return isDying;
    }

    /** Whether a kill has landed inside its last turn. It gets no other. */
    public final boolean isDying() {
        return isDying;
    }

    /** Says that what the node does from now on has this cause, and belongs to this task. */
    protected final void switchTo(Cause cause, Task task) {
        attribution = new Attribution(cause, task.origin());
        onSwitch.accept(cause, task);
    }

    @Override
    public final Attribution attribution() {
        return attribution;
    }

    /** Says that the next line of the log tells of this exception. */
    public final void announce(Thrown exception) {
        unlogged = Optional.of(exception);
    }

    public final Optional<Thrown> takeAnnounced() {
        Optional<Thrown> announced = unlogged;
        unlogged = Optional.empty();
        return announced;
    }

    /** What has the fields of a script in this JVM: its instance, or its class if main is static. */
    public Optional<Object> state() {
        return Optional.empty();
    }

    /** The lambdas that a script in this JVM has given to the helper. They may hold further state. */
    public Collection<?> handlers() {
        return List.of();
    }

    /** Which races the simulation cannot show, if the node has several threads and no race detector watches them. */
    public Optional<Code> unseenRaces() {
        return Optional.empty();
    }

    /** Lets the node run until it waits. Returns until when it waits at most, by its own clock. */
    protected abstract long run();

    /** What the node is doing at the moment; null if it is not its turn. Called by another thread. */
    public abstract Activity activity();

    /** The line at which Java in this JVM computes now, such as {@code echo.java:12}. Called by another thread. */
    public Optional<String> runningLine() {
        return Optional.empty();
    }

    /** Whether it is in its turn, and continues a long loop of an earlier turn. Called by another thread. */
    public boolean continuesLoop() {
        return false;
    }

    /** The stack of a thread that computes. Loading classes does not count: most of that is the bench's work. */
    protected static Optional<StackTraceElement[]> stackIfComputing(Thread thread) {
        if (thread.getState() != Thread.State.RUNNABLE) {
            return Optional.empty();
        }
        StackTraceElement[] trace = thread.getStackTrace();
        boolean loads = Stream.of(trace).anyMatch(frame -> frame.getMethodName().equals("loadClass"));
        return loads ? Optional.empty() : Optional.of(trace);
    }

    /**
     * Stops a node that is stuck in its turn, to find out where. Called by another thread, which must then kill it.
     *
     * @return the frames in the user's source, innermost first; empty if they are unknown, or in its {@link #activity}
     */
    public List<Frame> interrupt() throws InterruptedException {
        return List.of();
    }

    /** Asks a node to end its turn, because the run was cancelled. Called by another thread. */
    public void cancel() {
        // The wait for a process ends when the simulator's thread is interrupted.
    }

    /** Why a node that waits in its turn can never continue, if that is certain. Called by another thread. */
    public Optional<NodeFailure> deadlock() {
        return Optional.empty();
    }

    /** Where such a node may wait, for the author of one that waits elsewhere. */
    public abstract String placesToWait();

    @Override
    public void receive(Message message) {
        inbox.add(new Arrival(message, paused ? pausedNanos : clock.now()));
        unreadCharacters += message.text().length();
        takeTurn();
    }

    /** The next message that the node reads; null if there is none. */
    protected final Arrival poll() {
        Arrival next = inbox.poll();
        unreadCharacters -= next == null ? 0 : next.message.text().length();
        return next;
    }

    /** The same, but the message stays where it is. */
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

    @Override
    public void kill() {
        killed = true;
    }

    protected final boolean isKilled() {
        return killed;
    }

    @Override
    public void pause() {
        paused = true;
        pausedNanos = clock.now(); // messages that arrive during the pause must look that old afterwards
    }

    @Override
    public void resume() {
        paused = false;
        takeTurn();
    }

    @Override
    public void skew(long leapNanos, int percent) {
        clock.skew(leapNanos, percent);
        alarmNanos = Long.MAX_VALUE; // it was set for the clock as it ran before
        takeTurn();
    }

    @Override
    public Optional<Exit> exit() {
        return exit;
    }

    /** Notes that the node has ended although nobody killed it. */
    protected final void crash(int status, boolean hasSpoken, Optional<String> cause) {
        exit = Optional.of(new Exit(loop.now(), status, hasSpoken, cause));
    }

    protected final void takeTurn() {
        if (!killed && !isDying && !paused && exit.isEmpty()) {
            setAlarm(run());
            afterTurn.run();
        }
    }

    private void setAlarm(long nanos) {
        if (nanos < alarmNanos && exit.isEmpty()) {
            alarmNanos = nanos;
            loop.at(
                    clock.loopNanos(nanos),
                    () -> {
                        if (alarmNanos == nanos) {
                            alarmNanos = Long.MAX_VALUE;
                            onWakeUp.run();
                            takeTurn();
                        }
                    });
        }
    }
}

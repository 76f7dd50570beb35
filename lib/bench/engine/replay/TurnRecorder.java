package bench.engine.replay;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.Turn.Effect;
import bench.engine.replay.Turn.Trigger;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.LineListener;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.program.java.HelperClasses;
import bench.program.java.HelperInternals;

/**
 * Listens to the source lines that a node executes in a replay, and builds one {@link Turn} from them: the record of
 * what a task did between waking up and waiting again.
 *
 * <p>If the turn is <em>watched</em>, a {@link StateWatch} also finds out how the turn changes the node's state.
 */
final class TurnRecorder implements LineListener {

    /** Sorts effects by their line numbers, and puts those without a line last. */
    private static final Comparator<Effect> BY_LINE =
            Comparator.comparingInt(effect -> effect.line().map(Frame::line).orElse(Integer.MAX_VALUE));

    private final String node;
    private final long nanos;
    private final ReplayBudget replayBudget;
    private Trigger trigger;

    private final List<Long> sent = new ArrayList<>();
    private final SequencedSet<Frame> lines = new LinkedHashSet<>();
    private final Map<String, Frame> logged = new HashMap<>();
    private final SequencedSet<Effect> catchesAndCancellations = new LinkedHashSet<>();
    private Optional<Wait> waitsFor = Optional.empty();
    private Optional<Frame> lastBranch = Optional.empty();
    private Optional<Effect> timeout = Optional.empty();
    private boolean hasSetTimer;

    /** Null unless the turn is watched. */
    private StateWatch watch;

    TurnRecorder(String node, long nanos, Trigger trigger, ReplayBudget replayBudget) {
        this.node = node;
        this.nanos = nanos;
        this.trigger = trigger;
        this.replayBudget = replayBudget;
    }

    /** Watches this turn. Must be called before the turn's first line. */
    void watchWith(StateWatch newWatch) {
        watch = newWatch;
    }

    Cause cause() {
        return trigger.cause();
    }

    /** Whether nothing has happened yet, as when the helper library has only looked up who waits for a reply. */
    boolean isBlank() {
        return lines.isEmpty() && sent.isEmpty() && waitsFor.isEmpty() && trigger.endedWait().isEmpty();
    }

    /** Gives a {@linkplain #isBlank blank} turn to another task. */
    void reassign(Trigger newTrigger) {
        trigger = newTrigger;
    }

    /**
     * Notes that a goroutine's stall has ended. A process does not report its tasks, so the turn in which the goroutine
     * goes on would otherwise look like that of a timer.
     */
    void noteEndOf(Stall stall) {
        if (cause() == Cause.TIMER && stall.endNanos() == nanos) {
            Task goroutine = new Task(Task.UNKNOWN.number(), Task.UNKNOWN.parent(), stall.origin(), List.of());
            Wait wait = new Wait("a stall", new Wait.Stalled(), stall.stack());
            trigger = new Trigger(Cause.TIMER, goroutine, /* isDelivery= */ false, Optional.of(wait));
        }
    }

    /** Records that the task has sent the message with this id. */
    void sent(long id) {
        sent.add(id);
    }

    @Override
    public void executes(Frame line) {
        replayBudget.spendOnLine();
        lines.add(line);
    }

    @Override
    public void branches(Frame line) {
        lastBranch = Optional.of(line);
    }

    @Override
    public void acted(Frame line) {
        if (watch != null) {
            watch.attributeChangesTo(line);
        }
    }

    /**
     * Records a caught exception. An rpc error of the helper library is recorded only if a timer has caused it, which
     * makes it a timeout. Any other rpc error came with a message, which the trace shows already.
     */
    @Override
    public void caught(Throwable exception) {
        replayBudget.spendOnStack();
        Optional<Frame> thrownAt = innermostUserFrame(exception);
        String name = exception.getClass().getSimpleName();
        if (!HelperClasses.contains(exception.getClass().getName())) {
            catchesAndCancellations.add(new Effect(name, node + " catches " + name, thrownAt));
        } else if (cause() == Cause.TIMER && HelperInternals.isRpcError(exception)) {
            timeout = Optional.of(new Effect(name, Printable.brief(exception.getMessage()), thrownAt));
        }
    }

    /** Returns the innermost frame of an exception that the task has executed or waited in, or that is a script's. */
    private Optional<Frame> innermostUserFrame(Throwable exception) {
        Set<Frame> userFrames = new HashSet<>(lines);
        trigger.endedWait().ifPresent(wait -> userFrames.addAll(wait.stack()));
        for (StackTraceElement element : HelperInternals.framesOfTask(exception.getStackTrace())) {
            Frame frame = Frame.of(element);
            if (userFrames.contains(frame) || isScriptClass(element.getClassName())) {
                return Optional.of(frame);
            }
        }
        return Optional.empty();
    }

    /** A script's classes are in the unnamed package, which they share only with the helper library. */
    private static boolean isScriptClass(String className) {
        return !className.contains(".") && !HelperClasses.contains(className);
    }

    @Override
    public void readsStack() {
        replayBudget.spendOnStack();
    }

    @Override
    public void setsTimer() {
        hasSetTimer = true;
    }

    @Override
    public void cancels(Task timer, Frame line) {
        String name = timer.setAt().isEmpty() ? "a timer" : "the timer of line " + timer.setAt().getFirst().line();
        catchesAndCancellations.add(new Effect(name, node + " cancels " + name, Optional.of(line)));
    }

    @Override
    public void waits(Wait wait) {
        replayBudget.spendOnStack();
        waitsFor = Optional.of(wait);
    }

    @Override
    public void logged(String text, Frame line) {
        logged.putIfAbsent(text, line);
    }

    /**
     * Ends the turn, and returns its record.
     *
     * @param isRestart whether the turn has handled the init of a restarted node
     */
    Turn end(boolean isRestart) {
        List<Effect> effects = new ArrayList<>(catchesAndCancellations);
        Turn.Change change = Turn.Change.UNKNOWN;
        Optional<Map<String, String>> fields = Optional.empty();
        if (watch != null) {
            NodeState after = watch.readState();
            change = classifyChange(after);
            if (watch.describesChanges()) {
                effects.addAll(watch.effects(after, isRestart));
                fields = after.fieldTexts();
            }
        }
        effects.sort(BY_LINE);

        List<Frame> executed = List.copyOf(lines);
        return new Turn(
                node, nanos, trigger, sent, executed, lastBranch, timeout, effects, change, fields, logged, waitsFor);
    }

    /** Returns what kind of state the turn has changed. A new timer or wait is a change, even if no field shows it. */
    private Turn.Change classifyChange(NodeState after) {
        Turn.Change change = after.changeSince(watch.baseline());
        boolean hasNewTask = hasSetTimer || waitsFor.isPresent();
        return hasNewTask && change != Turn.Change.FILE ? Turn.Change.SOME : change;
    }
}

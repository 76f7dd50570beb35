package bench.engine.replay;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Change;
import bench.engine.replay.Turn.Effect;
import bench.engine.replay.Turn.Trigger;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.LineListener;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.program.java.HelperClasses;
import bench.program.java.HelperInternals;

/**
 * Listens to the source lines that a node executes in a replay, and builds one {@link Turn} from them: the record of
 * what a task did between waking up and waiting again.
 *
 * <p>If the turn is <em>watched</em>, the recorder copies the node's state before and after the turn, to find what has
 * changed. While its budget lasts, it also copies the state after each line that may have changed it, to find the line
 * behind each change.
 */
final class TurnRecorder implements LineListener {

    /** The most changes of fields that are listed for one turn. */
    private static final int MAX_FIELD_CHANGES = 40;

    /**
     * The most copies of the state during one turn. In a turn that needs more, the changes get no lines. One copy takes
     * some microseconds in a shrunk run.
     */
    private static final int MAX_READINGS = 2_000;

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

    /** By the path of a field or file, the last line that has changed it. The latest change is the last entry. */
    private final SequencedMap<String, Frame> changedAt = new LinkedHashMap<>();

    /** By the path of a field, the last line that has removed something from it, in the same order. */
    private final SequencedMap<String, Frame> removedAt = new LinkedHashMap<>();

    /** Null unless the turn is watched. */
    private Watch watch;

    /** The copy of the state after the previous line of a watched turn. */
    private NodeState latestState;

    private int readings;

    /** False once a line was skipped without a copy. A change may then belong to any line, and so gets none. */
    private boolean hasReadEachLine = true;

    /**
     * How a turn is watched.
     *
     * @param reader           copies the node's current state
     * @param copiedBeforeTurn how many values the budget had counted when the turn began
     * @param baseline         the state with which the end of the turn is compared
     */
    private record Watch(
            Supplier<NodeState> reader,
            StateBudget budget,
            long copiedBeforeTurn,
            NodeState baseline,
            boolean describesChanges) {}

    TurnRecorder(String node, long nanos, Trigger trigger, ReplayBudget replayBudget) {
        this.node = node;
        this.nanos = nanos;
        this.trigger = trigger;
        this.replayBudget = replayBudget;
    }

    /**
     * Watches this turn, and makes the first copy of the state.
     *
     * @param beforeKill       present if the turn handles the init of a restarted node. The end of the turn is then
     *                         compared with this state, to show what the node has lost
     * @param describesChanges false if it matters only whether anything changes, and not what
     */
    void watchState(
            Supplier<NodeState> reader, StateBudget budget, Optional<NodeState> beforeKill, boolean describesChanges) {
        long copiedBeforeTurn = budget.copied();
        latestState = reader.get();
        watch = new Watch(reader, budget, copiedBeforeTurn, beforeKill.orElse(latestState), describesChanges);
    }

    /** Copies the state at most before and after the turn, so that the turn's changes get no lines. */
    void skipLines() {
        hasReadEachLine = false;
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

    /** Copies the state, and attributes to this line whatever has changed since the previous copy. */
    @Override
    public void acted(Frame line) {
        if (!hasReadEachLine) {
            return;
        }
        hasReadEachLine = admitReading();
        if (!hasReadEachLine) {
            return;
        }

        NodeState now = watch.reader.get();
        now.fieldChangesSince(latestState).forEach(change -> attribute(change, line));
        now.fileLossesSince(latestState).forEach(change -> attribute(change, line));
        latestState = now;
    }

    /** Returns whether the state may be copied after one more line, and counts that copy. */
    private boolean admitReading() {
        if (watch == null || !watch.describesChanges || readings == MAX_READINGS) {
            return false;
        }
        readings++;
        return watch.budget.admitLine(watch.copiedBeforeTurn);
    }

    private void attribute(Change change, Frame line) {
        changedAt.putLast(change.subject(), line);
        if (!change.removed().isEmpty()) {
            removedAt.putLast(change.subject(), line);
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
        } else if (cause() == Cause.TIMER && HelperInternals.isErrorOfRpc(exception)) {
            timeout = Optional.of(new Effect(name, Printable.brief(exception.getMessage()), thrownAt));
        }
    }

    /** Returns the innermost frame of an exception that the task has executed or waited in, or that is a script's. */
    private Optional<Frame> innermostUserFrame(Throwable exception) {
        Set<Frame> userFrames = new HashSet<>(lines);
        trigger.endedWait().ifPresent(wait -> userFrames.addAll(wait.stack()));
        for (StackTraceElement element : exception.getStackTrace()) {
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
            NodeState after = watch.reader.get();
            change = classifyChange(after);
            if (watch.describesChanges) {
                effects.addAll(effectsOnState(after, isRestart));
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
        Turn.Change change = after.changeSince(watch.baseline);
        boolean hasNewTask = hasSetTimer || waitsFor.isPresent();
        return hasNewTask && change != Turn.Change.FILE ? Turn.Change.SOME : change;
    }

    /** Returns an effect for each file that has shrunk, and for each field that has changed. */
    private List<Effect> effectsOnState(NodeState after, boolean isRestart) {
        List<Effect> effects = new ArrayList<>();
        for (Change loss : after.fileLossesSince(watch.baseline).toList()) {
            effects.add(effectOf(loss, lineBehind(loss)));
        }
        for (Change change : after.fieldChangesSince(watch.baseline).limit(MAX_FIELD_CHANGES).toList()) {
            // After a restart, it is the kill that has changed the fields, and not a line of this turn.
            effects.add(effectOf(change, isRestart ? Optional.empty() : lineBehind(change)));
        }
        return effects;
    }

    private static Effect effectOf(Change change, Optional<Frame> line) {
        return new Effect(change.subject(), change.toString(), line, Optional.of(change));
    }

    /**
     * Returns the last line that has changed the same value, a part of it, or something that contains it.
     *
     * <p>If the net change only removes elements, only lines that removed something count. For example, if one line
     * clears a list and a later line adds some of its elements back, the first line has lost the others.
     */
    private Optional<Frame> lineBehind(Change change) {
        if (!hasReadEachLine) {
            return Optional.empty();
        }
        boolean onlyRemoves = !change.removed().isEmpty() && change.added().isEmpty();
        SequencedMap<String, Frame> linesByPath = onlyRemoves ? removedAt : changedAt;
        return linesByPath.reversed().entrySet().stream()
                .filter(entry -> change.overlaps(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}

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

/** Records one {@link Turn}. If its state is watched, it reads that after each line that may have changed it. */
final class TurnRecorder implements LineListener {
    private static final int MAX_EFFECTS = 40;

    /** In a longer turn, the changes have no lines. A reading takes some microseconds in a shrunk run. */
    private static final int MAX_READINGS = 2_000;

    private final String node;
    private final long nanos;
    private final ReplayBudget work;
    private final List<Long> sent = new ArrayList<>();
    private final SequencedSet<Frame> lines = new LinkedHashSet<>();
    private final Map<String, Frame> logged = new HashMap<>();

    /** The exceptions that it has caught, and the timers that it has cancelled. */
    private final SequencedSet<Effect> acts = new LinkedHashSet<>();

    /** The last line that has changed each field or file. */
    private final SequencedMap<String, Frame> changedAt = new LinkedHashMap<>();

    /** The last line that has taken something out of each field. */
    private final SequencedMap<String, Frame> removedAt = new LinkedHashMap<>();

    private Trigger trigger;
    private Optional<Wait> waitsFor = Optional.empty();
    private boolean hasSetTimer;
    private Optional<Frame> lastBranch = Optional.empty();
    private Optional<Effect> timeout = Optional.empty();

    /** Null unless the state is watched. */
    private Supplier<NodeState> reader;

    private NodeState first;
    private NodeState last;
    private boolean describesChanges;
    private BooleanSupplier mayRead;
    private int readings;
    private boolean hasReadEachLine = true;

    TurnRecorder(String node, long nanos, Trigger trigger, ReplayBudget work) {
        this.node = node;
        this.nanos = nanos;
        this.trigger = trigger;
        this.work = work;
    }

    /**
     * @param beforeKill       for the init of a restarted node, which is compared with that to show what it has lost
     * @param describesChanges false if it matters only whether there are any
     */
    void watchState(
            Supplier<NodeState> state, StateBudget budget, Optional<NodeState> beforeKill, boolean describesChanges) {
        long copiedBefore = budget.copied();
        this.mayRead = () -> ++readings <= MAX_READINGS && budget.allowsLine(copiedBefore);
        this.describesChanges = describesChanges;
        reader = state;
        last = state.get();
        first = beforeKill.orElse(last);
    }

    /** Reads the state only before and after the turn, so that its changes have no lines. */
    void skipLines() {
        hasReadEachLine = false;
    }

    Cause cause() {
        return trigger.cause();
    }

    /** Whether nothing has happened yet. So it is when the helper has only looked up who waits for a reply. */
    boolean isBlank() {
        return lines.isEmpty() && sent.isEmpty() && waitsFor.isEmpty() && trigger.endedWait().isEmpty();
    }

    /** Gives a blank turn to another task. */
    void reassign(Trigger other) {
        trigger = other;
    }

    void sent(long id) {
        sent.add(id);
    }

    @Override
    public void executes(Frame line) {
        work.spendOnLine();
        lines.add(line);
    }

    @Override
    public void branches(Frame line) {
        lastBranch = Optional.of(line);
    }

    @Override
    public void acted(Frame line) {
        hasReadEachLine = hasReadEachLine && describesChanges && mayRead.getAsBoolean();
        if (hasReadEachLine) {
            NodeState now = reader.get();
            Stream.concat(now.fieldChangesSince(last), now.fileLossesSince(last))
                    .forEach(change -> {
                        changedAt.putLast(change.subject(), line);
                        if (!change.removed().isEmpty()) {
                            removedAt.putLast(change.subject(), line);
                        }
                    });
            last = now;
        }
    }

    /** An error that a message has brought is a step already. One that no message has brought is a timeout. */
    @Override
    public void caught(Throwable exception) {
        work.spendOnStack();
        Set<Frame> known = new HashSet<>(lines);
        trigger.endedWait().ifPresent(wait -> known.addAll(wait.stack()));
        Optional<Frame> thrownAt =
                Stream.of(exception.getStackTrace())
                        .filter(frame ->
                                known.contains(Frame.of(frame))
                                        || !frame.getClassName().contains(".")
                                                && !HelperClasses.contains(frame.getClassName()))
                        .findFirst()
                        .map(Frame::of);
        String name = exception.getClass().getSimpleName();
        if (!HelperClasses.contains(exception.getClass().getName())) {
            acts.add(new Effect(name, node + " catches " + name, thrownAt));
        } else if (cause() == Cause.TIMER && HelperInternals.isErrorOfRpc(exception)) {
            timeout = Optional.of(new Effect(name, Printable.brief(exception.getMessage()), thrownAt));
        }
    }

    @Override
    public void readsStack() {
        work.spendOnStack();
    }

    @Override
    public void setsTimer() {
        hasSetTimer = true;
    }

    @Override
    public void cancels(Task timer, Frame line) {
        String name = timer.setAt().isEmpty() ? "a timer" : "the timer of line " + timer.setAt().getFirst().line();
        acts.add(new Effect(name, node + " cancels " + name, Optional.of(line)));
    }

    @Override
    public void waits(Wait wait) {
        work.spendOnStack();
        waitsFor = Optional.of(wait);
    }

    @Override
    public void logged(String text, Frame line) {
        logged.putIfAbsent(text, line);
    }

    Turn end(boolean isRestart) {
        List<Effect> effects = new ArrayList<>(acts);
        Optional<NodeState> after = Optional.ofNullable(reader).map(Supplier::get);
        Optional<NodeState> described = after.filter(_ -> describesChanges);
        described.ifPresent(now -> {
            now.fileLossesSince(first).forEach(change -> effects.add(effect(change, true)));
            now.fieldChangesSince(first).limit(MAX_EFFECTS).forEach(change -> effects.add(effect(change, !isRestart)));
        });
        effects.sort(Comparator.comparingInt(effect -> effect.line().map(Frame::line).orElse(Integer.MAX_VALUE)));
        Turn.Change change = after.map(now -> now.changeSince(first)).orElse(Turn.Change.UNKNOWN);
        if (after.isPresent() && change != Turn.Change.FILE && (hasSetTimer || waitsFor.isPresent())) {
            change = Turn.Change.SOME;
        }
        return new Turn(
                node,
                nanos,
                trigger,
                sent,
                List.copyOf(lines),
                lastBranch,
                timeout,
                effects,
                change,
                described.flatMap(NodeState::fieldTexts),
                logged,
                waitsFor);
    }

    /**
     * The line is the last one that has changed the same thing, a part of it, or something that contains it. If
     * something is only missing in the end, a line that has put other elements back does not count.
     */
    private Effect effect(Change change, boolean isOfThisTurn) {
        boolean isLoss = !change.removed().isEmpty() && change.added().isEmpty();
        SequencedMap<String, Frame> candidates = isLoss ? removedAt : changedAt;
        Optional<Frame> line =
                !isOfThisTurn || !hasReadEachLine
                        ? Optional.empty()
                        : candidates.reversed().entrySet().stream()
                                .filter(each -> change.overlaps(each.getKey()))
                                .map(Map.Entry::getValue)
                                .findFirst();
        return new Effect(change.subject(), change.toString(), line, Optional.of(change));
    }
}

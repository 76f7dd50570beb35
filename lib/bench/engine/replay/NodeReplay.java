package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTrace.Step;
import bench.engine.replay.ReplayPlan.Scope;
import bench.engine.replay.Turn.Trigger;
import bench.history.Cause;
import bench.history.Event;
import bench.net.Body;
import bench.net.Header;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;
import bench.node.NodeDisks;
import bench.node.SimulatedNode;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.run.simulation.SimulatedLauncher;

/**
 * Gives one node the inputs that it got in a run, and checks that it sends the same messages in the same order.
 *
 * <p>An input comes at its original time, or later if the node has yet to send something that came before it. Each read
 * of the clock takes virtual time, so loading a hook can delay a node's timers by some milliseconds.
 */
final class NodeReplay {

    /** How late a node may be with its last message. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String id;
    private final Deque<Step> remaining;
    private final SimulatedLauncher launcher;
    private final Runnable onEnd;
    private final Set<Long> repeated = new HashSet<>();
    private final ReplayPlan plan;
    private final RecordedStacks stacks;
    private final NodeDisks disks;
    private final Map<Cause, Event.Send> inputs = new HashMap<>();

    /** By the number of each task that waits. */
    private final Map<Long, Wait> waits = new HashMap<>();

    /** The message that the node is given at the moment. */
    private Optional<Cause> delivery = Optional.empty();

    /** What the node had when it was killed, until its next init. */
    private Optional<NodeState> beforeKill = Optional.empty();

    private boolean isRestarting;
    private Optional<SimulatedNode> node = Optional.empty();
    private boolean hasDiverged;
    private boolean isOver;

    NodeReplay(
            String id,
            ReplayPlan plan,
            SimulatedLauncher launcher,
            NodeDisks disks,
            RecordedStacks stacks,
            Runnable onEnd) {
        this.id = id;
        this.plan = plan;
        this.remaining = new ArrayDeque<>(plan.steps.get(id));
        this.stacks = stacks;
        this.disks = disks;
        this.launcher = launcher;
        this.onEnd = onEnd;
    }

    void schedule() {
        remaining.stream().filter(step -> !step.isOwn()).forEach(this::schedule);
        launcher.loop.at(remaining.getLast().nanos() + GRACE_NANOS, this::end);
    }

    /** A client's request has no latency, so a timer for the same moment was set before it, and fires first. */
    private void schedule(Step input) {
        boolean isRequest = input.event() instanceof Event.Send send && Message.isClient(send.src());
        launcher.loop.at(input.nanos(), isRequest ? () -> launcher.loop.soon(this::advance) : this::advance);
    }

    /** Applies the inputs that are due. */
    void advance() {
        while (!isOver
                && !hasDiverged
                && !remaining.isEmpty()
                && !remaining.peek().isOwn()
                && remaining.peek().nanos() <= launcher.loop.now()) {
            apply(remaining.remove().event());
        }
        if (hasDiverged || remaining.isEmpty()) {
            end();
        }
    }

    private void apply(Event input) {
        if (input instanceof Event.Send send) {
            Cause arrival = new Cause.Arrival(send.id());
            inputs.put(arrival, send);
            delivery = Optional.of(arrival);
            node.orElseThrow()
                    .receive(new Message(send.id(), send.src(), send.dest(), Body.of(send.body()), send.claimedSrc()));
            delivery = Optional.empty();
            return;
        }
        switch (((Event.NodeChange) input).state()) {
            case STARTED -> start();
            case PAUSED -> node.orElseThrow().pause();
            case RESUMED -> node.orElseThrow().resume();
            default -> {
                beforeKill = beforeKill.or(() -> node.map(_ -> state()));
                kill();
            }
        }
    }

    private void start() {
        waits.clear();
        stacks.beginTurn(id, new TurnRecorder(id, launcher.loop.now(), Trigger.START, plan.replayBudget()));
        SimulatedNode started = launcher.launch(id, this::hear);
        endTurn();
        node = Optional.of(started);
        started.onWakeUp(plan.replayBudget()::spendOnTurn); // in place of the budget of a run
        started.onSwitch(this::switchTo);
        started.afterTurn(this::endTurn);
    }

    private void switchTo(Cause cause, Task task) {
        Optional<TurnRecorder> blank = stacks.recorder(id).filter(last -> last.isBlank() && last.cause().equals(cause));
        if (blank.isEmpty()) {
            endTurn();
        }
        Trigger trigger =
                new Trigger(
                        cause,
                        task,
                        delivery.equals(Optional.of(cause)),
                        Optional.ofNullable(waits.remove(task.number())));
        blank.ifPresentOrElse(recorder -> recorder.reassign(trigger), () -> beginTurn(trigger));
    }

    private void endTurn() {
        Optional<Turn> turn = stacks.recorder(id).filter(_ -> !hasDiverged).map(last -> last.end(isRestarting));
        turn.ifPresent(ended -> ended.waitsFor().ifPresent(wait -> waits.put(ended.task().number(), wait)));
        stacks.endTurn(id, turn);
        isRestarting = false;
    }

    private void beginTurn(Trigger trigger) {
        Optional<Event.Send> input = Optional.ofNullable(inputs.get(trigger.cause()));
        isRestarting =
                beforeKill.isPresent() && input.isPresent() && Header.of(input.get().body()).type().equals("init");
        TurnRecorder recorder = new TurnRecorder(id, launcher.loop.now(), trigger, plan.replayBudget());
        boolean isWanted =
                !plan.isAfterTrace(launcher.loop.now())
                        && (input.isPresent() ? plan.watches(input.get()) : watchesTimer());
        boolean isOnTrail = plan.isOnTrail(launcher.loop.now());
        boolean readsLines = (isWanted || isOnTrail) && (isMain(trigger) || plan.stateBudget().allowsTurn());
        if (!readsLines) {
            recorder.skipLines();
        }
        if (readsLines || isOnTrail && plan.stateBudget().allowsTrail()) {
            recorder.watchState(
                    this::state,
                    plan.stateBudget(),
                    isRestarting ? beforeKill : Optional.empty(),
                    plan.scope() != Scope.SAMPLE);
        }
        beforeKill = isRestarting ? Optional.empty() : beforeKill;
        stacks.beginTurn(id, recorder);
    }

    private NodeState state() {
        long copiedBefore = plan.stateBudget().copied();
        NodeState state = NodeState.of(id, node.orElseThrow(), disks.ifUsed(id), plan.stateBudget());
        plan.replayBudget().spendOnReading(plan.stateBudget().copied() - copiedBefore, state.filesRead());
        return state;
    }

    /** In a large run, the state is read only around timers that send a message of the trace. */
    private boolean watchesTimer() {
        return plan.scope() == Scope.WHOLE || plan.scope() != Scope.SAMPLE && sendsNow(plan::watches);
    }

    /** Whether a turn gets, handles or sends one of the main messages of the trace. */
    private boolean isMain(Trigger trigger) {
        return sendsNow(plan::isMain)
                || Stream.of(trigger.cause(), trigger.task().origin())
                        .filter(inputs::containsKey)
                        .map(inputs::get)
                        .anyMatch(plan::isMain);
    }

    private boolean sendsNow(Predicate<Event.Send> condition) {
        return remaining.stream()
                .takeWhile(step -> step.isOwn() && step.nanos() <= launcher.loop.now())
                .anyMatch(step -> step.event() instanceof Event.Send send && condition.test(send));
    }

    private void hear(StdoutLine line) {
        if (hasDiverged || remaining.isEmpty()) {
            return;
        }
        hasDiverged = !repeats(line, remaining.peek());
        if (!hasDiverged) {
            long number = remaining.remove().event() instanceof Event.Send send ? send.id() : -1;
            repeated.add(number);
            stacks.recorder(id).ifPresent(recorder -> recorder.sent(number));
        }
        launcher.loop.soon(this::advance);
    }

    /** The journal lacks the line that made a node deaf. Its stack is looked up by the reason, which checks it. */
    private static boolean repeats(StdoutLine line, Step step) {
        return step.isOwn()
                && (!(step.event() instanceof Event.Send send)
                        || send.dest().equals(line.dest()) && send.body().equals(line.body().text()));
    }

    void skew(long leapNanos, int percent) {
        node.ifPresent(running -> running.skew(leapNanos, percent));
    }

    private void end() {
        isOver = true;
        kill();
        onEnd.run();
    }

    void kill() {
        node.ifPresent(Node::kill);
        node = Optional.empty();
    }

    boolean isOver() {
        return isOver;
    }

    /** Whether the node has repeated all of its messages. */
    boolean isSame() {
        return !hasDiverged && remaining.stream().noneMatch(Step::isOwn);
    }

    /** The numbers of the messages that it has sent again. */
    Set<Long> repeated() {
        return repeated;
    }
}

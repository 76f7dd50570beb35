package bench.engine.replay;

import module java.base;
import bench.engine.replay.DetailPolicy.Detail;
import bench.engine.replay.NodeTimeline.Step;
import bench.engine.replay.ReplayPlan.Moment;
import bench.engine.replay.ReplayPlan.Scope;
import bench.engine.replay.Turn.Trigger;
import bench.history.Cause;
import bench.history.Event;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;
import bench.node.NodeDisks;
import bench.node.SimulatedNode;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.run.simulation.SimulatedLauncher;

/**
 * Replays one node: gives it the inputs that it got in the original run, checks that it sends the same messages in the
 * same order, and records each {@link Turn}. A node that sends anything else has <em>diverged</em>, and is stopped.
 *
 * <p>An input is delivered at its original time, or later if the node has not yet sent a message that came before that
 * input. A node can be late because each read of the clock takes virtual time. So loading the hook that records the
 * stacks can delay the node's timers by some milliseconds.
 */
final class NodeReplay {

    /** How late a node may be with its last message. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Stands for the id of an invalid line on stdout, which never became a message. */
    private static final long REFUSED_LINE = -1;

    private final String id;
    private final ReplayPlan plan;
    private final SimulatedLauncher launcher;
    private final NodeDisks disks;
    private final RecordedStacks stacks;
    private final ReplayBudget budget;
    private final DetailPolicy detailPolicy;

    /** The inputs that the node has yet to get, and the outputs that it has yet to repeat, in their original order. */
    private final Deque<Step> remaining;

    private final Set<Long> repeatedMessages = new HashSet<>();

    /** The messages that the node has been given, by the cause that stands for their arrival. */
    private final Map<Cause, Event.Send> receivedMessages = new HashMap<>();

    /** What each waiting task waits for, by the task's number. */
    private final Map<Long, Wait> waits = new HashMap<>();

    /** Empty while the node is not running: before its start, and after a kill. */
    private Optional<SimulatedNode> node = Optional.empty();

    /** The arrival of the message that is being delivered right now, or null. */
    private Cause currentDelivery;

    /** The node's state when it was killed. It is kept until the next init, to show what the restart has lost. */
    private Optional<NodeState> stateBeforeKill = Optional.empty();

    /** Whether the current turn handles the first init after a kill. */
    private boolean isRestarting;

    /** Whether the node has printed a line since it was last started. If so, its runtime has finished starting. */
    private boolean hasPrinted;

    private Runnable onLastStep = () -> {};

    private boolean hasDiverged;
    private boolean isOver;

    NodeReplay(String id, ReplayPlan plan, SimulatedLauncher launcher, NodeDisks disks, RecordedStacks stacks) {
        this.id = id;
        this.plan = plan;
        this.launcher = launcher;
        this.disks = disks;
        this.stacks = stacks;
        this.budget = plan.budget();
        this.remaining = new ArrayDeque<>(plan.stepsOf(id));
        this.detailPolicy = new DetailPolicy(plan, remaining, receivedMessages);
    }

    /** Sets what to do when the node reaches its last step, unless its runtime may then still be starting. */
    void onLastStep(Runnable action) {
        onLastStep = action;
    }

    private Step takeStep() {
        Step step = remaining.remove();
        if (step.isOutput()) {
            hasPrinted = true;
        } else if (step.event() instanceof Event.NodeChange change && change.state() == Event.State.STARTED) {
            hasPrinted = false;
        }
        if (hasPrinted && isOnlyCrashLeft()) {
            onLastStep.run();
        }
        return step;
    }

    /** Whether nothing is left to replay, apart from the crash that the journal records when a loop is stopped. */
    private boolean isOnlyCrashLeft() {
        return remaining.stream()
                .allMatch(step ->
                        step.event() instanceof Event.NodeChange change && change.state() == Event.State.CRASHED);
    }

    // ---- inputs ----

    /** Schedules all inputs, and the end of this replay, on the event loop. */
    void schedule() {
        for (Step step : remaining) {
            if (!step.isOutput()) {
                scheduleInput(step);
            }
        }
        launcher.loop.at(remaining.getLast().nanos() + GRACE_NANOS, this::end);
    }

    private void scheduleInput(Step input) {
        boolean isClientRequest = input.event() instanceof Event.Send send && Message.isClient(send.src());
        if (isClientRequest) {
            // A request has no latency, so in the original run, a timer for the same moment was set earlier and fired
            // first. Going to the back of the queue keeps that order.
            launcher.loop.at(input.nanos(), () -> launcher.loop.soon(this::advance));
        } else {
            launcher.loop.at(input.nanos(), this::advance);
        }
    }

    /** Applies the inputs whose time has come, up to the next output that the node must repeat first. */
    void advance() {
        while (!isOver() && !hasDiverged && isInputReady()) {
            Step input = takeStep();
            budget.spendOnStep(input);
            if (!budget.isExhausted()) {
                apply(input.event());
            }
        }
        if (hasDiverged || remaining.isEmpty()) {
            end();
        }
    }

    private boolean isInputReady() {
        Step next = remaining.peek();
        return next != null && !next.isOutput() && next.nanos() <= launcher.loop.now();
    }

    private void apply(Event input) {
        if (input instanceof Event.Send send) {
            deliver(send);
            return;
        }
        switch (((Event.NodeChange) input).state()) {
            case STARTED -> start();
            case PAUSED -> node.orElseThrow().pause();
            case RESUMED -> node.orElseThrow().resume();
            default -> saveStateAndKill(); // the node was killed, or has crashed
        }
    }

    /** Kills the node. If it is killed again before its next init, the state from the first kill is kept. */
    private void saveStateAndKill() {
        if (stateBeforeKill.isEmpty() && node.isPresent()) {
            stateBeforeKill = Optional.of(readState());
        }
        kill();
    }

    private void deliver(Event.Send send) {
        Cause arrival = new Cause.Arrival(send.id());
        receivedMessages.put(arrival, send);

        Message message = new Message(send.id(), send.src(), send.dest(), send.body(), send.claimedSrc());
        currentDelivery = arrival;
        node.orElseThrow().receive(message);
        currentDelivery = null;
    }

    private void start() {
        waits.clear();
        stacks.beginTurn(id, new TurnRecorder(id, launcher.loop.now(), Trigger.START, budget));
        SimulatedNode started = launcher.launch(id, this::checkOutput);
        endTurn();

        node = Optional.of(started);
        started.onWakeUp(budget::spendOnTurn); // replaces the work budget of an ordinary run
        started.onSwitch(this::switchTo);
        started.afterTurn(this::endTurn);
    }

    /** Applies a clock fault to the node, if it is running. */
    void skew(long leapNanos, int percent) {
        node.ifPresent(running -> running.skew(leapNanos, percent));
    }

    // ---- outputs ----

    /** Compares a line that the node has printed with the next step of the original run. */
    private void checkOutput(StdoutLine line) {
        if (hasDiverged || remaining.isEmpty() || budget.isExhausted()) {
            return;
        }
        hasDiverged = !matches(line, remaining.peek());
        if (!hasDiverged) {
            Step step = takeStep();
            long messageId = step.event() instanceof Event.Send send ? send.id() : REFUSED_LINE;
            repeatedMessages.add(messageId);
            stacks.recorder(id).ifPresent(recorder -> recorder.sent(messageId));
            budget.spendOnStep(step);
        }
        launcher.loop.soon(this::advance);
    }

    private static boolean matches(StdoutLine line, Step expected) {
        if (!expected.isOutput()) {
            return false;
        }
        if (expected.event() instanceof Event.Send send) {
            return send.dest().equals(line.dest()) && send.body().equals(line.body());
        }
        // In the original run, the node printed an invalid line here. The journal lacks that line, so any line matches.
        // That is safe: the line's stack is later looked up by its node error, which a different line would not have.
        return true;
    }

    // ---- turns ----

    /**
     * Begins a new turn, because the node turns to another cause or task. If the current turn has the same cause and
     * has done nothing yet, the new task takes it over instead.
     */
    private void switchTo(Cause cause, Task task) {
        Optional<TurnRecorder> current = stacks.recorder(id);
        if (current.isPresent() && current.get().isBlank() && current.get().cause().equals(cause)) {
            current.get().reassign(endWait(cause, task));
        } else {
            endTurn();
            beginTurn(endWait(cause, task));
        }
    }

    /** Ends a task's wait, if it was waiting, and returns the trigger of its turn. */
    private Trigger endWait(Cause cause, Task task) {
        Optional<Wait> endedWait = Optional.ofNullable(waits.remove(task.number()));
        boolean isDelivery = cause.equals(currentDelivery);
        return new Trigger(cause, task, isDelivery, endedWait);
    }

    private void beginTurn(Trigger trigger) {
        Optional<Event.Send> input = Optional.ofNullable(receivedMessages.get(trigger.cause()));
        isRestarting = stateBeforeKill.isPresent() && input.isPresent() && isInit(input.get());

        TurnRecorder recorder = new TurnRecorder(id, launcher.loop.now(), trigger, budget);
        Detail detail = detailPolicy.chooseDetail(trigger, new Moment(id, launcher.loop.now()));
        if (detail != Detail.NONE) {
            Optional<NodeState> beforeKill = isRestarting ? stateBeforeKill : Optional.empty();
            recorder.watchWith(new StateWatch(this::readState, budget, goalOf(detail), beforeKill));
        }

        if (isRestarting) {
            stateBeforeKill = Optional.empty();
        }
        stacks.beginTurn(id, recorder);
    }

    private StateWatch.Goal goalOf(Detail detail) {
        if (plan.scope() == Scope.SAMPLE) {
            return StateWatch.Goal.ANY_CHANGE;
        }
        return detail == Detail.EACH_LINE ? StateWatch.Goal.CHANGES_AND_LINES : StateWatch.Goal.CHANGES;
    }

    private static boolean isInit(Event.Send message) {
        return message.header().type().equals("init");
    }

    private NodeState readState() {
        return NodeState.of(id, node.orElseThrow(), disks.existingDisk(id), budget);
    }

    /** Ends the current turn, if there is one. The turn is dropped if the node has diverged, or was cut short. */
    private void endTurn() {
        Optional<TurnRecorder> recorder = stacks.recorder(id);
        if (recorder.isPresent() && !hasDiverged && !budget.isExhausted()) {
            Turn turn = recorder.get().end(isRestarting);
            turn.waitsFor().ifPresent(wait -> waits.put(turn.task().number(), wait));
            stacks.endTurn(id, Optional.of(turn));
        } else {
            stacks.endTurn(id, Optional.empty());
        }
        isRestarting = false;
    }

    // ---- the end ----

    private void end() {
        isOver = true;
        kill();
    }

    /** Kills the node, if it is running. */
    void kill() {
        node.ifPresent(Node::kill);
        node = Optional.empty();
    }

    /** Whether the node has finished its steps, has diverged, has run out of time, or has used up the budget. */
    boolean isOver() {
        return isOver || budget.isExhausted();
    }

    /** Whether the node has repeated its planned messages, as far as the budget went, and nothing else in between. */
    boolean matchesOriginal() {
        return !hasDiverged && (budget.isExhausted() || remaining.stream().noneMatch(Step::isOutput));
    }

    /** Returns the ids of the messages that the node has sent again. */
    Set<Long> repeatedMessages() {
        return repeatedMessages;
    }
}

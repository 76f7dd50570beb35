package bench.engine.replay;

import module java.base;
import bench.engine.replay.NodeTrace.Step;
import bench.history.Event;
import bench.history.format.Json;
import bench.net.Body;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;
import bench.node.SimulatedNode;
import bench.run.SimulatedLauncher;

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
    private final Set<Long> wanted;
    private final FieldRecorder fields;
    /** Whether the node handles a message at the moment. */
    private boolean isReceiving;
    private Optional<SimulatedNode> node = Optional.empty();
    private boolean hasDiverged;
    private boolean isOver;

    NodeReplay(String id, List<Step> steps, SimulatedLauncher launcher, Runnable onEnd, Set<Long> wanted,
               Consumer<FieldRecorder.Turn> turns) {
        this.wanted = wanted;
        this.fields = new FieldRecorder(id, turns);
        this.id = id;
        this.remaining = new ArrayDeque<>(steps);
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
        while (!isOver && !hasDiverged && !remaining.isEmpty() && !remaining.peek().isOwn()
                && remaining.peek().nanos() <= launcher.loop.now()) {
            apply(remaining.remove().event());
        }
        if (hasDiverged || remaining.isEmpty()) {
            end();
        }
    }

    private void apply(Event input) {
        if (input instanceof Event.Send(long number, String src, String dest, String body, String claimedSrc)) {
            if (wanted.contains(number)) {
                fields.beginTurn(node.orElseThrow(), number, Json.tree(body).path("type").asString("").equals("init"));
            }
            isReceiving = true;
            node.orElseThrow().receive(new Message(number, src, dest, Body.of(body), claimedSrc));
            isReceiving = false;
            return;
        }
        switch (((Event.NodeChange) input).state()) {
            case STARTED -> start();
            case PAUSED -> node.orElseThrow().pause();
            case RESUMED -> node.orElseThrow().resume();
            default -> {
                node.ifPresent(fields::beforeKill);
                kill();
            }
        }
    }

    private void start() {
        SimulatedNode started = launcher.launch(id, this::hear);
        node = Optional.of(started);
        started.onWakeUp(() -> nextWanted().ifPresent(message -> fields.beginTurn(started, message, false)));
        started.afterTurn(() ->
                fields.endTurn(started, message -> !hasDiverged && (isReceiving || repeated.contains(message))));
    }

    /** The first wanted message that the node is due to send now. */
    private Optional<Long> nextWanted() {
        return remaining.stream().takeWhile(step -> step.isOwn() && step.nanos() <= launcher.loop.now())
                .flatMap(step -> step.event() instanceof Event.Send send ? Stream.of(send.id()) : Stream.empty())
                .filter(wanted::contains).findFirst();
    }

    private void hear(StdoutLine line) {
        if (hasDiverged || remaining.isEmpty()) {
            return;
        }
        hasDiverged = !repeats(line, remaining.peek());
        if (!hasDiverged && remaining.remove().event() instanceof Event.Send send) {
            repeated.add(send.id());
        }
        launcher.loop.soon(this::advance);
    }

    /** The journal lacks the line that made a node deaf. Its stack is looked up by the reason, which checks it. */
    private static boolean repeats(StdoutLine line, Step step) {
        return step.isOwn() && (!(step.event() instanceof Event.Send send)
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

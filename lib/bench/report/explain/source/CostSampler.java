package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route;
import bench.report.cost.Sample;
import bench.report.explain.Run;
import bench.report.explain.source.MessageIndex.Sent;

/** Replays the start of a few nodes of a simulated run, for the lines of its profile. */
public final class CostSampler {
    private final Sample sample =
            new Sample(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());
    private final MessageIndex messages;
    private final SourceFiles files;
    private final Map<SourceFiles.Line, SourceLine> quoted = new HashMap<>();

    private CostSampler(MessageIndex messages, SourceFiles files, List<Turn> turns) {
        this.messages = messages;
        this.files = files;
        for (Sent message : messages.all()) {
            quoteFirst(messages.specificFrames(message)).ifPresent(line -> sample.sentAt().put(message.id(), line));
            quoteFirst(message.timer())
                    .ifPresent(line ->
                            sample.wakers().put(message.id(), new Route.Waker(Route.Waker.TIMER, Optional.of(line))));
        }
        for (Turn turn : Turn.joined(turns, Turn::cause)) {
            if (turn.message().isPresent()) {
                messages.message(turn.message().getAsLong()).ifPresent(message -> note(message, turn));
            }
        }
        Map<Map.Entry<String, Long>, Route.Waker> byTask = new HashMap<>();
        for (Turn turn : turns) {
            Optional<Route.Waker> waker =
                    turn.followsStall()
                            ? Optional.ofNullable(byTask.get(Map.entry(turn.node(), turn.task().number())))
                            : wakerOf(
                                    turn,
                                    Optional.ofNullable(byTask.get(Map.entry(turn.node(), turn.task().parent()))));
            byTask.compute(Map.entry(turn.node(), turn.task().number()), (_, _) -> waker.orElse(null));
            waker.ifPresent(known -> turn.sent().forEach(id -> sample.wakers().put(id, known)));
        }
    }

    /**
     * Empty if the program's stacks cannot be recorded, or that takes too much work. Then the profile has no lines.
     *
     * @param examples the messages that the replay should reach, the most important first
     */
    public static Sample of(SimEngine engine, Request request, Run run, List<Long> examples) {
        Replayer replayer = new Replayer(engine, request);
        if (examples.isEmpty() || engine.context().isDebugged() || replayer.refusal().isPresent()) {
            return Sample.NONE;
        }
        ReplayPlan plan =
                new ReplayPlan(run::replay, examples, ReplayPlan.Scope.SAMPLE, Optional.empty(), replayer.costs());
        plan.limitStateReading();
        RecordedStacks stacks;
        try {
            stacks = replayer.play(plan, Optional.empty()).stacks();
        } catch (IOException | UncheckedIOException e) {
            return Sample.NONE;
        }
        if (plan.replayBudget().isExhausted()) {
            return Sample.NONE;
        }
        SourceFiles files = replayer.files();
        boolean hasTasks = replayer.costs() == CostModel.IN_JVM || replayer.costs().hasSimulatedThreads();
        return new CostSampler(
                        new MessageIndex(plan::events, run.graph, stacks, files),
                        files,
                        hasTasks ? stacks.turns() : List.of())
                .sample;
    }

    /** @param ofParent what has last woken the task that made this one. It counts if this one was to run at once */
    private Optional<Route.Waker> wakerOf(Turn turn, Optional<Route.Waker> ofParent) {
        if (turn.trigger().endedWait().orElse(null) instanceof Wait wait) {
            boolean isTimeout = turn.cause() == Cause.TIMER && wait.target() instanceof Wait.Reply;
            return Optional.of(
                    new Route.Waker(
                            (isTimeout ? "the timeout of " : "") + wait.call(), quoteFirst(files.own(wait.stack()))));
        } else if (!turn.task().setAt().isEmpty()) {
            return Optional.of(new Route.Waker(Route.Waker.TIMER, quoteFirst(files.own(turn.task().setAt()))));
        }
        return turn.task().equals(Task.UNKNOWN) ? Optional.empty() : ofParent;
    }

    private Optional<SourceLine> quoteFirst(List<SourceFiles.Line> stack) {
        return stack.stream().findFirst().map(line -> quoted.computeIfAbsent(line, this::quote));
    }

    private SourceLine quote(SourceFiles.Line line) {
        String file = files.frame(line).file();
        files.around(line)
                .forEach(near -> sample.listing().add(new SourceLine(file, near.number(), files.printable(near))));
        return new SourceLine(file, line.number(), files.printable(line).strip());
    }

    private void note(Sent message, Turn turn) {
        boolean isReply = message.isReply();
        if (isReply && !message.type().equals("error")) { // an error may end its handler without a further line
            sample.isTimedOut().put(message.id(), turn.lines().isEmpty() && turn.sent().isEmpty());
        }
        if (turn.change() != Turn.Change.UNKNOWN && !(isReply && message.isBare())) {
            sample.isUseless()
                    .put(
                            message.id(),
                            turn.change() == Turn.Change.NONE
                                    && turn.sent().stream()
                                            .flatMap(id -> messages.message(id).stream())
                                            .allMatch(next -> tellsNothingNew(next, message)));
        }
    }

    /** An acknowledgement, or more of the same type, as in a flood. Anything else may be the answer to a question. */
    private boolean tellsNothingNew(Sent next, Sent received) {
        return next.isReply()
                ? next.isBare() && next.isToNode()
                : next.type().equals(received.type()) && messages.replyTo(next).filter(it -> !it.isBare()).isEmpty();
    }
}

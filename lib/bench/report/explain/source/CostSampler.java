package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayBudget;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.cost.Profile;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route.Waker;
import bench.report.cost.Sample;
import bench.report.cost.Sample.Delay;
import bench.report.explain.Run;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.index.LinkedMessage;
import bench.run.result.RunResult;

/**
 * Replays the start of a few nodes of a simulated run, to add source lines to the profile of its messages. For each
 * replayed message, the resulting {@link Sample} says which line sent it, which timer or wait came before it, and
 * whether it was of any use to its receiver.
 */
public final class CostSampler {

    private final MessageStacks messages;
    private final SourceFiles files;

    /** The result, whose collections are filled in step by step. */
    private final Sample sample =
            new Sample(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());

    /** The lines that have been quoted so far. Many messages come from the same line. */
    private final Map<Line, SourceLine> quotedLines = new HashMap<>();

    /** Identifies a handler, timer or thread among those of all nodes. */
    private record TaskId(String node, long number) {}

    /** A turn, and the wait that has led to it. */
    private record Resumption(Turn turn, Optional<Delay> delay) {}

    /** By task, its latest turn. */
    private final Map<TaskId, Resumption> latestTurns = new HashMap<>();

    /** By task, the latest turn among the tasks that it has started to run at once, as {@code node.together} does. */
    private final Map<TaskId, Resumption> latestTurnsOfChildren = new HashMap<>();

    private CostSampler(MessageStacks messages, SourceFiles files) {
        this.messages = messages;
        this.files = files;
    }

    /**
     * Returns the profile of a run, with source lines from a replay of some of its messages.
     *
     * @param failsByCost whether the profile has to explain a failure, so that the slow hops need lines, too
     */
    public static Profile profile(SimEngine engine, Request request, Run run, RunResult result, boolean failsByCost) {
        List<Long> wantedMessages = new ArrayList<>(run.profiler().exampleMessageIds());
        if (failsByCost) {
            wantedMessages.addAll(run.profiler().slowHopMessageIds());
        }
        Sample sample = replayAndSample(engine, request, run, wantedMessages);

        boolean wasStoppedForTraffic = result.failure().isPresent();
        return wasStoppedForTraffic ? run.profiler().profileOfStorm(sample) : run.profiler().profile(sample);
    }

    /**
     * Replays a part of a run, and returns what it shows. Returns {@link Sample#NONE} if the program's stacks cannot be
     * recorded. The profile then has no source lines.
     *
     * @param examples the ids of the messages that the replay should reach, the most important first
     */
    private static Sample replayAndSample(SimEngine engine, Request request, Run run, List<Long> examples) {
        Replayer replayer = new Replayer(engine, request);
        if (examples.isEmpty() || engine.context().isDebugged() || replayer.whyNoStacks().isPresent()) {
            return Sample.NONE;
        }

        ReplayPlan.Subject subject = ReplayPlan.Subject.of(ReplayPlan.Scope.SAMPLE, examples);
        ReplayBudget budget = new ReplayBudget(ReplayBudget.SAMPLE, replayer.costModel());
        ReplayPlan plan = new ReplayPlan(run.index::replay, subject, budget);
        RecordedStacks stacks;
        try {
            stacks = replayer.replayOriginalBuild(plan, Optional.empty()).stacks();
        } catch (IOException | UncheckedIOException e) {
            return Sample.NONE;
        }

        SourceFiles files = replayer.findSourceFiles();
        CostSampler sampler = new CostSampler(new MessageStacks(plan::events, run.index, stacks, files), files);
        sampler.addSendingLines();

        // Only in-process Java reports which task each turn belongs to.
        boolean reportsTasks = replayer.costModel() == CostModel.IN_JVM || replayer.costModel().hasSimulatedThreads();
        if (reportsTasks) {
            List<Turn> turns = stacks.turns();
            sampler.addUsefulness(turns);
            sampler.addDelays(turns);
        }
        return sampler.sample;
    }

    /** Notes for each message the line that sent it, and the line of the timer that caused it, if one did. */
    private void addSendingLines() {
        for (LinkedMessage message : messages.all()) {
            Optional<SourceLine> sender = quoteInnermost(messages.specificFrames(message));
            sender.ifPresent(line -> sample.sentAt().put(message.id(), line));

            Optional<SourceLine> timer = quoteInnermost(messages.timerOf(message));
            if (timer.isPresent()) {
                sample.delays().put(message.id(), new Delay(new Waker(Waker.TIMER, timer), 0, Optional.empty()));
            }
        }
    }

    /** Notes for each received message whether its receiver had any use for it. */
    private void addUsefulness(List<Turn> turns) {
        for (Turn turn : Turn.mergeConsecutive(turns, Turn::cause)) {
            if (turn.message().isPresent()) {
                Optional<LinkedMessage> received = messages.message(turn.message().getAsLong());
                received.ifPresent(message -> addUsefulness(message, turn));
            }
        }
    }

    /**
     * Judges one message. For example, gossip is useless if its receiver knows all of its values already, and only
     * acknowledges it.
     *
     * @param handling what the receiver did with the message, up to its next wait
     */
    private void addUsefulness(LinkedMessage received, Turn handling) {
        // A reply that comes after its rpc has timed out makes its receiver run no code. An error says nothing,
        // because even a timely one may end the waiting handler without running another line.
        boolean isReply = received.request().isPresent();
        if (isReply && !received.type().equals("error")) {
            sample.isTimedOut().put(received.id(), handling.lines().isEmpty() && handling.sent().isEmpty());
        }

        boolean isAcknowledgement = isReply && !received.header().hasPayload();
        if (handling.change() != Turn.Change.UNKNOWN && !isAcknowledgement) {
            boolean sendsNothingNew =
                    handling.sent().stream()
                            .flatMap(id -> messages.message(id).stream())
                            .allMatch(sent -> isAcknowledgementOrForward(sent, received));
            sample.isUseless().put(received.id(), handling.change() == Turn.Change.NONE && sendsNothingNew);
        }
    }

    /**
     * Whether a sent message is a reply to a node without any data, or another message of the received type that gets
     * no data back, as in a flood. Any other message may answer a question or ask one, and so may be useful.
     */
    private boolean isAcknowledgementOrForward(LinkedMessage sent, LinkedMessage received) {
        if (sent.request().isPresent()) {
            return !sent.header().hasPayload() && sent.isBetweenServers();
        }
        Optional<LinkedMessage> reply = messages.replyTo(sent);
        boolean getsDataBack = reply.isPresent() && reply.get().header().hasPayload();
        return sent.type().equals(received.type()) && !getsDataBack;
    }

    /** Notes for each message the chain of waits at whose end it was sent. */
    private void addDelays(List<Turn> turns) {
        for (Turn turn : turns) {
            TaskId task = new TaskId(turn.node(), turn.task().number());
            TaskId parent = new TaskId(turn.node(), turn.task().parent());
            Optional<Wait> endedWait = turn.trigger().endedWait();
            Optional<Delay> delay =
                    endedWait.isPresent() ? delayAfterWait(turn, endedWait.get(), task) : delayOfNewTask(turn, parent);

            latestTurns.put(task, new Resumption(turn, delay));
            if (turn.task().setAt().isEmpty()) {
                latestTurnsOfChildren.put(parent, latestTurns.get(task));
            }
            if (delay.isPresent()) {
                turn.sent().forEach(id -> sample.delays().put(id, delay.get()));
            }
        }
    }

    private Optional<Delay> delayAfterWait(Turn turn, Wait wait, TaskId task) {
        Optional<Resumption> previous = Optional.ofNullable(latestTurns.get(task));
        if (wait.isStall()) {
            return previous.flatMap(Resumption::delay); // the simulator has injected this pause
        }
        if (wait.target() instanceof Wait.Children && latestTurnsOfChildren.containsKey(task)) {
            return latestTurnsOfChildren.get(task).delay(); // it has waited for whatever held up the last of them
        }
        boolean isRpcTimeout = turn.cause() == Cause.TIMER && wait.target() instanceof Wait.Reply;
        String text = (isRpcTimeout ? "the timeout of " : "") + wait.call();
        Waker waker = new Waker(text, quoteInnermost(files.userLines(wait.stack())));
        return Optional.of(delayBetween(previous, turn, waker));
    }

    /** A task that was to run at once inherits the delay of the task that created it. */
    private Optional<Delay> delayOfNewTask(Turn turn, TaskId parent) {
        Optional<Resumption> creator = Optional.ofNullable(latestTurns.get(parent));
        Task task = turn.task();
        if (task.setAt().isEmpty()) {
            return task.equals(Task.UNKNOWN) ? Optional.empty() : creator.flatMap(Resumption::delay);
        }

        // A periodic timer is set again when its round ends. If the creator lives on, it is unknown when it set this.
        Optional<Resumption> setter = creator.filter(last -> last.turn.waitsFor().isEmpty());
        Waker timer = new Waker(Waker.TIMER, quoteInnermost(files.userLines(task.setAt())));
        return Optional.of(delayBetween(setter, turn, timer));
    }

    private static Delay delayBetween(Optional<Resumption> begin, Turn end, Waker waker) {
        long nanos = begin.isPresent() ? end.nanos() - begin.get().turn.nanos() : 0;
        return new Delay(waker, nanos, begin.flatMap(Resumption::delay));
    }

    private Optional<SourceLine> quoteInnermost(List<Line> stack) {
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(quotedLines.computeIfAbsent(stack.getFirst(), this::quote));
    }

    /** Returns a line without its indentation, and adds it and its neighbours to the sample's listing. */
    private SourceLine quote(Line line) {
        String file = files.toShownFrame(line).file();
        for (Line near : files.withNeighbours(line)) {
            sample.listing().add(new SourceLine(file, near.number(), files.printableText(near)));
        }
        return new SourceLine(file, line.number(), files.printableText(line).strip());
    }
}

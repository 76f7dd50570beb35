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
import bench.report.cost.Profile;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route.Waker;
import bench.report.cost.Sample;
import bench.report.explain.Run;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.index.LinkedMessage;
import bench.run.result.RunResult;

/**
 * Replays the start of a few nodes of a simulated run, to add source lines to the profile of its messages. For each
 * replayed message, the resulting {@link Sample} says which line sent it, which timer or wait came before it, and
 * whether it was of any use to its receiver.
 *
 * <p>The replay records the work of the nodes as turns. A {@link Turn} is what one task (a handler, a timer or a
 * thread) does from waking up until it waits or ends.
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
        return wasStoppedForTraffic
                ? run.profiler().buildProfileOfMessageStorm(sample)
                : run.profiler().profile(sample);
    }

    /**
     * Replays a part of a run, and returns what it shows. Returns {@link Sample#NONE} if the program's stacks cannot be
     * recorded, or if that takes too much work. The profile then has no source lines.
     *
     * @param examples the ids of the messages that the replay should reach, the most important first
     */
    private static Sample replayAndSample(SimEngine engine, Request request, Run run, List<Long> examples) {
        Replayer replayer = new Replayer(engine, request);
        if (examples.isEmpty() || engine.context().isDebugged() || replayer.whyNoStacks().isPresent()) {
            return Sample.NONE;
        }

        CostModel costs = replayer.costModel();
        ReplayPlan plan = new ReplayPlan(run::replay, examples, ReplayPlan.Scope.SAMPLE, Optional.empty(), costs);
        plan.limitStateReading();
        RecordedStacks stacks;
        try {
            stacks = replayer.replayOriginalBuild(plan, Optional.empty()).stacks();
        } catch (IOException | UncheckedIOException e) {
            return Sample.NONE;
        }
        if (plan.replayBudget().isExhausted()) {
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
            sampler.addWakers(turns);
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
                sample.wakers().put(message.id(), new Waker(Waker.TIMER, timer));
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

    private void addUsefulness(LinkedMessage received, Turn handling) {
        MessageUse use = new MessageUse(received, handling, messages);
        use.isTimedOut().ifPresent(isTimedOut -> sample.isTimedOut().put(received.id(), isTimedOut));
        use.isUseless().ifPresent(isUseless -> sample.isUseless().put(received.id(), isUseless));
    }

    /** Notes for each message its waker: the timer or the waiting call whose end let the message be sent. */
    private void addWakers(List<Turn> turns) {
        Map<TaskId, Optional<Waker>> lastWakers = new HashMap<>();
        for (Turn turn : turns) {
            TaskId task = new TaskId(turn.node(), turn.task().number());
            TaskId parent = new TaskId(turn.node(), turn.task().parent());

            // A stall is a pause that the simulator injects. A task that resumes after a stall keeps its last waker.
            Optional<Waker> waker =
                    turn.followsStall()
                            ? lastWakers.getOrDefault(task, Optional.empty())
                            : wakerOf(turn, lastWakers.getOrDefault(parent, Optional.empty()));
            lastWakers.put(task, waker);
            if (waker.isPresent()) {
                turn.sent().forEach(id -> sample.wakers().put(id, waker.get()));
            }
        }
    }

    /**
     * Returns what has woken the task of a turn: the end of a wait, or a timer. A task that was to run at once inherits
     * the waker of the task that created it.
     */
    private Optional<Waker> wakerOf(Turn turn, Optional<Waker> wakerOfParent) {
        if (turn.trigger().endedWait().isPresent()) {
            Wait wait = turn.trigger().endedWait().get();
            boolean isRpcTimeout = turn.cause() == Cause.TIMER && wait.target() instanceof Wait.Reply;
            String text = (isRpcTimeout ? "the timeout of " : "") + wait.call();
            return Optional.of(new Waker(text, quoteInnermost(files.userLines(wait.stack()))));
        }

        Task task = turn.task();
        boolean isTimer = !task.setAt().isEmpty();
        if (isTimer) {
            return Optional.of(new Waker(Waker.TIMER, quoteInnermost(files.userLines(task.setAt()))));
        }
        return task.equals(Task.UNKNOWN) ? Optional.empty() : wakerOfParent;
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

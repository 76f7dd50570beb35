package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.Turn;
import bench.history.Journal;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Sample;
import bench.report.explain.source.MessageIndex.Sent;

/** Replays the start of a few nodes of a simulated run, for the lines of its profile. */
public final class CostSampler {
    private final Sample sample = new Sample(new HashMap<>(), new HashMap<>(), new HashMap<>());
    private final MessageIndex messages;

    /** @param turns those of a script on the helper */
    private CostSampler(MessageIndex messages, SourceFiles files, List<Turn> turns) {
        this.messages = messages;
        for (Sent message : messages.all()) {
            messages.specificFrames(message).stream().findFirst().ifPresent(line -> sample.sentAt().put(message.id(),
                    new SourceLine(files.frame(line).file(), line.number(), files.printable(line).strip())));
        }
        for (Turn turn : turns) {
            if (turn.message().isPresent()) {
                messages.message(turn.message().getAsLong()).ifPresent(message -> note(message, turn));
            }
        }
    }

    /**
     * Empty if the program's stacks cannot be recorded. Then the profile has no lines.
     *
     * @param examples the messages that the replay should reach, the most important first
     */
    public static Sample of(SimEngine engine, Request request, Consumer<Journal> events, List<Long> examples) {
        Replayer replayer = new Replayer(engine, request);
        if (examples.isEmpty() || engine.context().isDebugged() || replayer.refusal().isPresent()) {
            return Sample.NONE;
        }
        ReplayPlan plan = new ReplayPlan(events, examples, ReplayPlan.Scope.SAMPLE, Optional.empty(), replayer.costs());
        RecordedStacks stacks = new RecordedStacks();
        try {
            replayer.play(plan, stacks, Optional.empty());
        } catch (IOException | UncheckedIOException e) {
            return Sample.NONE;
        }
        SourceFiles files = replayer.files();
        return new CostSampler(new MessageIndex(plan::events, stacks, files), files,
                replayer.costs() == CostModel.IN_JVM ? stacks.turns() : List.of()).sample;
    }

    private void note(Sent message, Turn turn) {
        boolean isReply = message.request().isPresent();
        if (isReply && !message.type().equals("error")) { // an error may end its handler without a further line
            sample.isTimedOut().put(message.id(), turn.lines().isEmpty() && turn.sent().isEmpty());
        }
        if (turn.change() != Turn.Change.UNKNOWN && !(isReply && message.isBare())) {
            sample.isUseless().put(message.id(), turn.change() == Turn.Change.NONE
                    && turn.sent().stream().flatMap(id -> messages.message(id).stream())
                            .allMatch(next -> tellsNothingNew(next, message)));
        }
    }

    /** An acknowledgement, or more of the same type, as in a flood. Anything else may be the answer to a question. */
    private boolean tellsNothingNew(Sent next, Sent received) {
        return next.request().isPresent() ? next.isBare() && next.isToNode()
                : next.type().equals(received.type()) && messages.replyTo(next).filter(it -> !it.isBare()).isEmpty();
    }
}

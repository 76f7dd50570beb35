package bench.report.explain.source;

import module java.base;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.node.stack.Stall;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;

/** What a replay has recorded, without the lines of libraries, and with the names under which files are shown. */
final class OwnLines implements Replay {
    private final MessageIndex messages;
    private final SourceFiles files;
    private final List<Turn> turns;
    private final List<Stall> stalls;
    private final boolean hasOwnLoop;

    /** By the frames that were handed out. */
    private final Map<Frame, Line> lines = new HashMap<>();

    OwnLines(RecordedStacks stacks, MessageIndex messages, SourceFiles files) {
        this.messages = messages;
        this.files = files;
        this.hasOwnLoop = stacks.hasOwnLoop();
        Map<Frame, Optional<Frame>> known = new HashMap<>();
        this.turns =
                stacks.turns().stream()
                        .map(turn ->
                                turn.withLines(recorded ->
                                        known.computeIfAbsent(
                                                recorded,
                                                _ -> shown(files.own(List.of(recorded))).stream().findFirst())))
                        .toList();
        this.stalls = stacks.stalls().stream().map(stall -> stall.with(shown(files.own(stall.stack())))).toList();
    }

    private List<Frame> shown(List<Line> own) {
        own.forEach(line -> lines.put(files.frame(line), line));
        return own.stream().map(files::frame).toList();
    }

    @Override
    public boolean hasOwnLoop() {
        return hasOwnLoop;
    }

    @Override
    public List<Turn> turns() {
        return turns;
    }

    @Override
    public List<Stall> stalls() {
        return stalls;
    }

    @Override
    public List<Frame> sentAt(long message) {
        return shown(messages.message(message).map(messages::specificFrames).orElse(List.of()));
    }

    @Override
    public SourceExcerpt quote(String event, Frame line, List<Long> ids) {
        return files.quote("%s at %s.".formatted(event, files.name(lines.get(line))), lines.get(line), ids);
    }

    @Override
    public List<Trace.Code> code(Collection<Frame> executed) {
        return files.listing(executed.stream().distinct().map(lines::get).toList()).stream()
                .sorted(Comparator.comparing(Trace.Code::file).thenComparingInt(Trace.Code::line))
                .toList();
    }
}

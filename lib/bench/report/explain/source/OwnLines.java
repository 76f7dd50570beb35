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

/**
 * Gives a trace the stacks and executed lines that a replay has recorded, reduced to the user's own source files. Lines
 * of libraries are left out, and each file has the short name under which the user sees it.
 */
final class OwnLines implements Replay {

    private final MessageStacks messages;
    private final SourceFiles files;
    private final List<Turn> turns;
    private final List<Stall> stalls;
    private final boolean hasOwnLoop;

    /** For each frame that was handed out, its line in the real file, so that the frame can be quoted later. */
    private final Map<Frame, Line> linesByShownFrame = new HashMap<>();

    /** A cache for {@link #toShownFrame}, because the same lines are executed in many turns. */
    private final Map<Frame, Optional<Frame>> shownByRecordedFrame = new HashMap<>();

    OwnLines(RecordedStacks stacks, MessageStacks messages, SourceFiles files) {
        this.messages = messages;
        this.files = files;
        this.hasOwnLoop = stacks.readsStdinInOwnLoop();
        this.turns = stacks.turns().stream().map(turn -> turn.withLines(this::toShownFrame)).toList();
        this.stalls = stacks.stalls().stream().map(this::withShownFrames).toList();
    }

    /** Returns a recorded frame as it is shown, or empty if it is not in the user's files. */
    private Optional<Frame> toShownFrame(Frame recorded) {
        return shownByRecordedFrame.computeIfAbsent(
                recorded, _ -> toShownFrames(files.userLines(List.of(recorded))).stream().findFirst());
    }

    private Stall withShownFrames(Stall stall) {
        return stall.withStack(toShownFrames(files.userLines(stall.stack())));
    }

    /** Returns these lines as the frames that are shown, and remembers which line each frame stands for. */
    private List<Frame> toShownFrames(List<Line> lines) {
        List<Frame> frames = new ArrayList<>();
        for (Line line : lines) {
            Frame frame = files.toShownFrame(line);
            linesByShownFrame.put(frame, line);
            frames.add(frame);
        }
        return List.copyOf(frames);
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
        List<Line> sendingLines = messages.message(message).map(messages::specificFrames).orElse(List.of());
        return toShownFrames(sendingLines);
    }

    @Override
    public SourceExcerpt quote(String event, Frame frame, List<Long> messageIds) {
        Line line = linesByShownFrame.get(frame);
        return files.quote("%s at %s.".formatted(event, files.describeLocation(line)), line, messageIds);
    }

    @Override
    public List<Trace.Code> code(Collection<Frame> executed) {
        List<Line> lines = executed.stream().distinct().map(linesByShownFrame::get).toList();
        return files.listing(lines).stream()
                .sorted(Comparator.comparing(Trace.Code::file).thenComparingInt(Trace.Code::line))
                .toList();
    }
}

package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.finding.Frame;
import bench.run.log.LogReader;
import bench.run.log.SourceLocation;

/**
 * Chooses the few lines of a node's log that say why the node ended.
 *
 * <p>The last lines are not enough. Most languages print the reason first, and then a stack trace that can be far
 * longer than a screen. So frames of libraries are left out, and the chosen lines begin at the reason.
 * {@link StackTraceFormats} knows the formats of the languages.
 *
 * <p>The bench puts a time before each line of a log, as in {@code 0.007 s  Error: boom}.
 */
public final class LastWords {

    /** How many lines are shown, so that the rest of the explanation stays on the screen. */
    private static final int MAX_LINES = 12;

    /** How much of a log's end is read: 256 KiB, enough for the 1,024 frames that Java prints at most. */
    private static final int MAX_BYTES = 1 << 18;

    /** Stands for lines that are left out. */
    private static final String GAP = "⋮";

    /** Matches a logged error that is no exception, such as {@code Error: boom} when Rust's main returns an error. */
    private static final Pattern ERROR_LINE = Pattern.compile("\\S+ s {2}(?<error>(?i:error|fatal): .*)");

    /** Matches the bench's time before a line, and that of Go's logger, such as {@code 2024/01/31 12:00:00}. */
    private static final Pattern TIMESTAMPS = Pattern.compile("^\\S+ s {2}(?:[\\d/]{10} [\\d:.]+ )?");

    private LastWords() {}

    /** Reads the last {@link #MAX_BYTES} bytes of a log file, without colours. Returns "" if it cannot be read. */
    public static String readTail(Path log) {
        try (SeekableByteChannel file = Files.newByteChannel(log)) {
            file.position(Math.max(0, file.size() - MAX_BYTES));
            byte[] tail = Channels.newInputStream(file).readAllBytes();
            return Printable.colourless(new String(tail, StandardCharsets.UTF_8));
        } catch (IOException e) {
            return ""; // the node has logged nothing
        }
    }

    /**
     * Returns the lines to show. These are the last lines of the log, unless the reason for the node's end is further
     * up. Then they begin at the reason.
     */
    public static List<String> linesToShow(String log) {
        List<String> lines = StackTraceFormats.withoutUnhelpfulFrames(log);
        int first = firstLineToShow(lines);
        return lines.subList(first, Math.min(first + MAX_LINES, lines.size()));
    }

    /**
     * Returns the index of the line that gives the reason: the first panic, or else the line above the last stack
     * trace. If the reason is among the last {@link #MAX_LINES} lines, returns the index of the first of those.
     */
    private static int firstLineToShow(List<String> lines) {
        int tailStart = Math.max(0, lines.size() - MAX_LINES);
        for (int i = 0; i < tailStart; i++) {
            if (StackTraceFormats.isPanic(lines.get(i))) {
                return i;
            }
        }
        return Math.min(tailStart, StackTraceFormats.lineAboveTrace(lines).orElse(tailStart));
    }

    /**
     * Returns all frames of the stack trace with which a log ends, innermost first. After them come the frames in the
     * lines that {@link #linesToShow} shows.
     */
    public static List<Frame> stackFrames(String log) {
        List<String> lines = log.lines().toList();
        List<String> lastTrace = lines.subList(StackTraceFormats.startOfLastTrace(lines), lines.size());
        return Stream.concat(framesIn(lastTrace).stream(), framesIn(linesToShow(log)).stream()).toList();
    }

    private static List<Frame> framesIn(List<String> lines) {
        return SourceLocation.stackIn(String.join("\n", lines));
    }

    /**
     * Returns the lines of {@link #linesToShow}, followed by the line that names this frame if it is not among them.
     */
    public static List<String> linesToShowWithFrame(String log, Frame frame) {
        List<String> shown = new ArrayList<>(linesToShow(log));
        if (shown.stream().anyMatch(line -> namesFrame(line, frame))) {
            return shown;
        }
        List<String> lines = log.lines().toList();
        OptionalInt found = IntStream.range(1, lines.size()).filter(i -> namesFrame(lines.get(i), frame)).findFirst();
        if (found.isEmpty()) {
            return shown;
        }

        int frameIndex = found.getAsInt();
        String lineAbove = lines.get(frameIndex - 1);
        boolean skipsLines = !shown.isEmpty() && !shown.getLast().equals(lineAbove);
        if (skipsLines) {
            shown.add(GAP);
            if (frame.file().endsWith(".go")) {
                shown.add(lineAbove); // Go names the function on a line of its own
            }
        }
        shown.add(lines.get(frameIndex));
        return shown;
    }

    /** Whether a line points to a frame. Only the file's name is compared, because a log has other paths. */
    private static boolean namesFrame(String line, Frame frame) {
        String fileName = Path.of(frame.file()).getFileName().toString();
        SourceLocation location = new SourceLocation(fileName, frame.line());
        return line.contains(fileName) && SourceLocation.innermostIn(line).equals(Optional.of(location));
    }

    // ---- the reason, for a node that has printed no exception ----

    /** Returns the last line that begins with "error:" or "fatal:", without its time. */
    static Optional<String> lastError(List<String> log) {
        for (String line : log.reversed()) {
            Matcher matcher = ERROR_LINE.matcher(line);
            if (matcher.matches()) {
                return Optional.of(Phrases.plain(matcher.group("error")));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the last line of the log, unless it is empty, indented, or only the copy of a message. It may be the
     * reason for an exit: what Go's {@code log.Fatal} or a shell prints before it exits looks like any other line.
     */
    static Optional<String> lastLine(List<String> log) {
        if (log.isEmpty()) {
            return Optional.empty();
        }
        String line = TIMESTAMPS.matcher(log.getLast()).replaceFirst("");
        boolean mayBeReason = line.matches("\\S.*") && !LogReader.COPIED_MESSAGE.matcher(line).lookingAt();
        return mayBeReason ? Optional.of(Phrases.plain(line)) : Optional.empty();
    }
}

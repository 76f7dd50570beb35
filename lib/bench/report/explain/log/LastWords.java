package bench.report.explain.log;

import module java.base;
import bench.finding.Frame;
import bench.run.log.SourceLocation;

/** Finds the lines in the log of a node that say why it ended, without the stack traces in which nobody looks. */
public final class LastWords {

    private static final int MAX_LINES = 12;

    /** Enough for the 1,024 frames that Java prints at most. */
    private static final int MAX_BYTES = 1 << 18;

    private static final String GAP = "⋮";

    /**
     * Lines of stack traces in which nobody looks for a mistake: those in the libraries of Ruby and Node.js; and all of
     * Java's, because the helper has said before which line of the script failed.
     */
    private static final Pattern FRAME =
            Pattern.compile("\tat |\tfrom (?:<internal:|\\S+/lib/ruby/)|    at (?:.*\\()?node:");

    /** A call inside Python's own library, and the source of such a call, which is indented deeper. */
    private static final Pattern LIBRARY = Pattern.compile("\\S+ s {4}File \".*/python\\d[^\"]*\", line \\d+.*");

    private static final Pattern SOURCE = Pattern.compile("\\S+ s {6}.*");

    /** What Go, Rust, Zig, C#, Lisp, Crystal, D and Lua print in front of a stack trace, which can be long. */
    private static final Pattern PANIC =
            Pattern.compile(
                    "\\S+ s {2}(?:panic: |fatal error: "
                            + "|thread '.*'(?: .*)? panicked at |thread \\d+ panic: |Unhandled |\\S{1,99}@\\S{1,99}\\(\\d+\\): "
                            + "|\\S{0,99}lua[\\d.]*: \\S{1,999}:\\d+: ).*");

    /** A line of a stack trace in any other language: it is indented, has a number, or says that one follows. */
    private static final Pattern TRACE =
            Pattern.compile(
                    "\\S+ s {2}(?:\\s.*|#\\d.*|\\[\\d+].*|\\d+: .*|(?:Called"
                            + "|Raised|Re-raised|in expression|CallStack|(?i:stack ?trace|(?:stack )?backtrace)|note: |Last message"
                            + "|State: |Run with |Node\\.js v).*|Caused by:.*|Location:|)");

    private LastWords() {}

    /** The end of a log, which may be too large to be read as a whole. */
    public static String end(Path log) {
        try (SeekableByteChannel file = Files.newByteChannel(log)) {
            file.position(Math.max(0, file.size() - MAX_BYTES));
            return new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // the node has logged nothing
        }
    }

    /** The last lines of a log, or the first ones of its last stack trace, with the reason in front. */
    public static List<String> of(String log) {
        List<String> kept = new ArrayList<>();
        boolean inLibrary = false;
        for (String line : log.lines().filter(line -> !FRAME.matcher(line).find()).toList()) {
            inLibrary = LIBRARY.matcher(line).matches() || inLibrary && SOURCE.matcher(line).matches();
            if (!inLibrary) {
                kept.add(line);
            }
        }
        int last = Math.max(0, kept.size() - MAX_LINES);
        int first =
                IntStream.range(0, last)
                        .filter(i -> PANIC.matcher(kept.get(i)).matches())
                        .findFirst()
                        .orElseGet(() -> Math.min(last, aboveTrace(kept).orElse(last)));
        return kept.subList(first, Math.min(first + MAX_LINES, kept.size()));
    }

    /** All frames of the stack trace with which a log ends, innermost first, and then any that {@link #of} has. */
    public static List<Frame> stack(String log) {
        List<String> lines = log.lines().toList();
        int reason =
                IntStream.range(0, lines.size())
                        .filter(i -> PANIC.matcher(lines.get(i)).matches())
                        .max()
                        .orElseGet(() -> aboveTrace(lines).orElse(0));
        int heading = aboveTrace(lines.subList(0, reason)).orElse(reason);
        boolean isReasonLast = heading < reason && lines.get(heading).contains(SourceLocation.LAST_CALL_LAST);
        return Stream.of(lines.subList(isReasonLast ? heading : reason, lines.size()), of(log))
                .flatMap(trace -> SourceLocation.stackIn(String.join("\n", trace)).stream())
                .toList();
    }

    /** The lines of {@link #of}, and those of this frame if they are not among them. */
    public static List<String> withFrame(String log, Frame frame) {
        List<String> shown = new ArrayList<>(of(log));
        if (shown.stream().anyMatch(line -> names(line, frame))) {
            return shown;
        }
        List<String> all = log.lines().toList();
        IntStream.range(1, all.size())
                .filter(i -> names(all.get(i), frame))
                .findFirst()
                .ifPresent(place -> {
                    int first =
                            frame.file().endsWith(".go") ? place - 1 : place; // Go names the function on a line above
                    if (!shown.isEmpty() && !shown.getLast().equals(all.get(place - 1))) {
                        shown.add(GAP);
                        shown.addAll(all.subList(first, place));
                    }
                    shown.add(all.get(place));
                });
        return shown;
    }

    /** A log has other paths than the frames that are shown, so only the file's name counts. */
    private static boolean names(String line, Frame frame) {
        SourceLocation place = new SourceLocation(Path.of(frame.file()).getFileName().toString(), frame.line());
        return line.contains(place.file()) && SourceLocation.in(line).filter(place::equals).isPresent();
    }

    /** The line above the stack trace with which a log ends: the reason. Without such a trace, the last line. */
    private static OptionalInt aboveTrace(List<String> lines) {
        return IntStream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1)
                .filter(i -> !TRACE.matcher(lines.get(i)).matches())
                .findFirst();
    }
}

package bench.node.preload.hook;

import module java.base;
import bench.base.io.Resource;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;

/**
 * Records the stacks and the lines of a Python program. {@code sitecustomize.py} is the other side. The program must
 * encode its messages with the module {@code json}. The waits of threads are recorded, but not those of asyncio tasks.
 */
final class PythonHook extends StackHook {

    private static final String MODULE = "sitecustomize.py";
    private static final Pattern PYTHON = Pattern.compile("(?:.*/)?python[\\d.]*|.*\\.py");

    /** A frame, as Python's faulthandler and our module write it. */
    private static final Pattern FRAME = Pattern.compile("File \"(.+)\", line (\\d{1,9}) in (\\S+)");

    private static final Pattern THREAD = Pattern.compile("(?m)^(?:Current thread|Thread) 0x.*$");

    /** How faulthandler writes a character that is not printable ASCII. */
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})");

    /** A process dumps its threads within milliseconds, unless it blocks or handles the signal itself. */
    private static final Duration DUMP_TIMEOUT = Duration.ofSeconds(2);

    /**
     * What a thread does, by its innermost frames and the text of its current line. Python's stacks do not show calls
     * of built-in functions. The first match counts.
     */
    private static final List<Map.Entry<Pattern, Kind>> KINDS =
            List.of(
                    Map.entry(Pattern.compile("/queue\\.py\", line \\d+ in put\\b"), Kind.PUT),
                    Map.entry(Pattern.compile("/queue\\.py\", line \\d+ in get\\b"), Kind.TAKE),
                    Map.entry(
                            Pattern.compile("^\\s*File \"[^\"]*/(?:threading|selectors|futures/thread)\\.py"),
                            Kind.WAIT),
                    Map.entry(Pattern.compile("(?m)^code:.*\\bsleep\\("), Kind.SLEEP),
                    Map.entry(Pattern.compile("(?m)^code:.*(?:\\bstdin\\b|\\binput\\(|\\breadline\\()"), Kind.INPUT),
                    Map.entry(Pattern.compile("(?m)^code:\\s*(?:with [\\w.\\[\\]]+:|.*\\.acquire\\()"), Kind.LOCK));

    /** A line of the file with the executed lines. */
    private static final Pattern EXECUTED = Pattern.compile("(\\d{1,9}) (.+)");

    /** That file begins with the length of the rest. */
    private static final int HEADER_BYTES = Integer.BYTES;

    PythonHook() throws IOException {
        Files.writeString(folder().resolve(MODULE), Resource.text("bench/node/preload/hook/" + MODULE));
    }

    static boolean suits(LaunchSpec launch) {
        return launch.words().stream().anyMatch(PYTHON.asMatchPredicate());
    }

    @Override
    void install(Map<String, String> environment) {
        environment.merge("PYTHONPATH", folder().toString(), (given, ours) -> ours + File.pathSeparator + given);
    }

    @Override
    public void report() throws IOException {
        report(PythonHook::frames);
    }

    private static List<Frame> frames(List<String> lines) {
        return lines.stream()
                .map(FRAME::matcher)
                .filter(Matcher::find)
                .map(frame -> new Frame(frame.group(1), Integer.parseInt(frame.group(2))))
                .toList();
    }

    /** The process waits meanwhile. Setting the length to 0 lets it begin again, and report each line once more. */
    @Override
    List<Frame> newLines(Path trace) throws IOException {
        Path executed = Path.of(trace + ".lines");
        if (executed.toFile().length() < HEADER_BYTES) {
            return List.of(); // the process has not got that far
        }
        try (RandomAccessFile file = new RandomAccessFile(executed.toFile(), "rw")) {
            byte[] text = new byte[file.readInt()];
            file.readFully(text);
            file.seek(0);
            file.writeInt(0);
            return new String(text, StandardCharsets.UTF_8)
                    .lines()
                    .map(EXECUTED::matcher)
                    .filter(Matcher::matches)
                    .map(line -> new Frame(line.group(2), Integer.parseInt(line.group(1))))
                    .toList();
        }
    }

    /** SIGUSR2 makes the process dump its threads and end. */
    @Override
    Optional<List<ThreadState>> threads(Path trace, ProcessHandle process, boolean isRunning) {
        Path dump = Path.of(trace + ".threads");
        if (Files.notExists(dump) || !process.isAlive()) {
            return Optional.empty();
        }
        try {
            Children.complaint(new ProcessBuilder("/bin/sh", "-c", "kill -s USR2 " + process.pid()));
            process.onExit().completeOnTimeout(process, DUMP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
            List<ThreadState> threads = new ArrayList<>();
            for (String thread : THREAD.split(unescape(Files.readString(dump, StandardCharsets.ISO_8859_1)))) {
                List<Frame> stack = frames(thread.lines().toList());
                if (!stack.isEmpty()) {
                    threads.add(new ThreadState(kind(thread, stack.getFirst(), isRunning), stack));
                }
            }
            return Optional.of(threads);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String unescape(String dump) {
        return ESCAPE.matcher(dump)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(escape.group().substring(2), 16))));
    }

    private static Kind kind(String frames, Frame innermost, boolean isRunning) {
        String evidence = frames + "\ncode:" + code(innermost);
        return KINDS.stream()
                .filter(kind -> kind.getKey().matcher(evidence).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(isRunning ? Kind.RUNNING : Kind.WAIT);
    }

    private static String code(Frame frame) {
        try (Stream<String> lines = Files.lines(Path.of(frame.file()), StandardCharsets.ISO_8859_1)) {
            return lines.skip(Math.max(0, frame.line() - 1)).findFirst().orElse("");
        } catch (IOException | InvalidPathException e) {
            return ""; // a frozen module has no file
        }
    }
}

package bench.node.preload.hook;

import module java.base;
import bench.base.io.Resource;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;

/**
 * Records the stacks from which a Python program sends its messages, the lines that it executes, and where its threads
 * wait at the end. It puts {@code sitecustomize.py} on the module path, which Python imports when it starts.
 *
 * <p>The program must encode its messages with the module {@code json}. The waits of threads are recorded, but not
 * those of asyncio tasks.
 */
final class PythonHook extends StackHook {

    private static final String MODULE = "sitecustomize.py";

    /** Matches an argument that shows a command to be Python, such as {@code /bin/python3.12} or {@code node.py}. */
    private static final Pattern PYTHON_ARGUMENT = Pattern.compile("(?:.*/)?python[\\d.]*|.*\\.py");

    /** Matches a frame as Python's faulthandler and our module write it: {@code File "/a/node.py", line 7 in send}. */
    private static final Pattern FRAME = Pattern.compile("File \"(?<file>.+)\", line (?<line>\\d{1,9}) in \\S+");

    /** Matches the line with which faulthandler begins the stack of a thread. */
    private static final Pattern THREAD_HEADER = Pattern.compile("(?m)^(?:Current thread|Thread) 0x.*$");

    /**
     * Matches how faulthandler writes a character that is not printable ASCII: a backslash, one of the letters x, u and
     * U, and the code point in 2, 4 or 8 hexadecimal digits.
     */
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})");

    /** A process dumps its threads within milliseconds, unless it blocks or handles the signal itself. */
    private static final Duration DUMP_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The rules that tell what a thread is doing. The first rule that matches counts.
     *
     * <p>They search the thread's dumped stack, which begins with the innermost frame. A stack does not show calls of
     * built-in functions such as {@code time.sleep}. So a last line is appended, with "code:" and the source line that
     * the thread is executing.
     */
    private static final List<StateRule> STATE_RULES =
            List.of(
                    StateRule.of(Kind.PUT, "/queue\\.py\", line \\d+ in put\\b"),
                    StateRule.of(Kind.TAKE, "/queue\\.py\", line \\d+ in get\\b"),
                    StateRule.of(Kind.WAIT, "^\\s*File \"[^\"]*/(?:threading|selectors|futures/thread)\\.py"),
                    StateRule.of(Kind.SLEEP, "(?m)^code:.*\\bsleep\\("),
                    StateRule.of(Kind.INPUT, "(?m)^code:.*(?:\\bstdin\\b|\\binput\\(|\\breadline\\()"),
                    StateRule.of(Kind.LOCK, "(?m)^code:\\s*(?:with [\\w.\\[\\]]+:|.*\\.acquire\\()"));

    /** Matches an entry in the file of executed lines, such as {@code 12 /a/node.py}. */
    private static final Pattern EXECUTED_LINE = Pattern.compile("(?<line>\\d{1,9}) (?<file>.+)");

    /** The file of executed lines begins with an int, which is the length of its entries in bytes. */
    private static final int HEADER_BYTES = Integer.BYTES;

    private record StateRule(Kind state, Pattern pattern) {

        static StateRule of(Kind state, String regex) {
            return new StateRule(state, Pattern.compile(regex));
        }
    }

    PythonHook() throws IOException {
        Files.writeString(folder().resolve(MODULE), Resource.text("bench/node/preload/hook/" + MODULE));
    }

    /** Whether the command names a Python interpreter or a Python file. */
    static boolean supports(LaunchSpec launch) {
        return launch.commandLine().stream().anyMatch(PYTHON_ARGUMENT.asMatchPredicate());
    }

    @Override
    void install(Map<String, String> environment) {
        environment.merge("PYTHONPATH", folder().toString(), (existing, hook) -> hook + File.pathSeparator + existing);
    }

    @Override
    public void report() throws IOException {
        reportWrites(PythonHook::parseStack);
    }

    private static List<Frame> parseStack(List<String> lines) {
        return lines.stream().map(FRAME::matcher).filter(Matcher::find).map(PythonHook::toFrame).toList();
    }

    private static Frame toFrame(MatchResult match) {
        return new Frame(match.group("file"), Integer.parseInt(match.group("line")));
    }

    /**
     * Reads and empties the file of executed lines. That needs no lock, because the process is waiting for its next
     * turn. The module lists each line only once, until it finds the file empty again.
     */
    @Override
    List<Frame> takeExecutedLines(Path traceFile) throws IOException {
        File linesFile = Path.of(traceFile + ".lines").toFile();
        if (linesFile.length() < HEADER_BYTES) {
            return List.of(); // the process has not loaded the module yet
        }

        byte[] entries;
        try (RandomAccessFile file = new RandomAccessFile(linesFile, "rw")) {
            entries = new byte[file.readInt()];
            file.readFully(entries);
            file.seek(0);
            file.writeInt(0);
        }
        Stream<String> lines = new String(entries, StandardCharsets.UTF_8).lines();
        return lines.map(EXECUTED_LINE::matcher).filter(Matcher::matches).map(PythonHook::toFrame).toList();
    }

    /** Sends the process SIGUSR2, on which faulthandler dumps all threads into a file, and the process exits. */
    @Override
    Optional<List<ThreadState>> dumpThreads(Path traceFile, ProcessHandle process, boolean isRunning) {
        Path dumpFile = Path.of(traceFile + ".threads"); // the module creates it when it registers for the signal
        if (Files.notExists(dumpFile) || !process.isAlive()) {
            return Optional.empty();
        }
        try {
            Children.signal("USR2", process.pid());
            process.onExit().completeOnTimeout(process, DUMP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
            String dump = unescape(Files.readString(dumpFile, StandardCharsets.ISO_8859_1));
            return Optional.of(parseThreads(dump, isRunning));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<ThreadState> parseThreads(String dump, boolean isRunning) {
        List<ThreadState> threads = new ArrayList<>();
        for (String dumpedStack : THREAD_HEADER.split(dump)) {
            List<Frame> stack = parseStack(dumpedStack.lines().toList());
            if (!stack.isEmpty()) {
                threads.add(new ThreadState(guessState(dumpedStack, stack.getFirst(), isRunning), stack));
            }
        }
        return threads;
    }

    /** Replaces faulthandler's escapes with the characters that they stand for. */
    private static String unescape(String dump) {
        return ESCAPE.matcher(dump).replaceAll(escape -> Matcher.quoteReplacement(decodeEscape(escape.group())));
    }

    private static String decodeEscape(String escape) {
        String hexDigits = escape.substring(2); // after the backslash and the letter
        return Character.toString(Integer.parseInt(hexDigits, 16));
    }

    /** Applies {@link #STATE_RULES}. If none matches, the thread counts as running if its process is. */
    private static Kind guessState(String dumpedStack, Frame innermost, boolean isRunning) {
        String evidence = dumpedStack + "\ncode:" + sourceLine(innermost);
        for (StateRule rule : STATE_RULES) {
            if (rule.pattern().matcher(evidence).find()) {
                return rule.state();
            }
        }
        return isRunning ? Kind.RUNNING : Kind.WAIT;
    }

    /** Returns the text of a frame's line, or an empty string if it cannot be read. */
    private static String sourceLine(Frame frame) {
        try (Stream<String> lines = Files.lines(Path.of(frame.file()), StandardCharsets.ISO_8859_1)) {
            return lines.skip(Math.max(0, frame.line() - 1)).findFirst().orElse("");
        } catch (IOException | InvalidPathException e) {
            return ""; // a frozen module has no file
        }
    }
}

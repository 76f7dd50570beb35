package bench.cli.print;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.text.Printable;
import bench.check.Status;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.TraceFile;
import bench.run.storage.Store;
import bench.verify.TestResult;

/**
 * The file that {@code --junit} names: results as JUnit writes them. GitLab, Jenkins and the usual actions of GitHub
 * show such a file. There is no common schema, so it has only what all of them read. GitLab shows the text of a failure
 * and not its message, others show the message first: that is why the first line stands in both.
 * The JDK's XMLStreamWriter would write other bytes: in text, it escapes neither quotes nor control characters.
 */
public record JUnitFile(Path file) {

    public static final String DESCRIPTION =
            "writes each test and its explanation to FILE as JUnit XML, for GitLab, Jenkins or GitHub.";

    /** Says before a long test that the file cannot be there. */
    public void check() {
        check("--junit", file);
    }

    /** The same for the file of another option. */
    public static void check(String option, Path file) {
        require(!Files.isDirectory(file), option, file, "It is a folder");
        Path folder = file.toAbsolutePath().getParent();
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UsageException(option + ": " + Store.reason(e));
        }
        require(
                Files.isWritable(Files.exists(file) && !Files.isRegularFile(file) ? file : folder),
                option,
                file,
                "Its folder is not writable");
    }

    /**
     * Replaces the file. Each program is a suite with an element of its own, which begins and ends with a line. If that
     * fails, it is a note: no reason to lose a verdict.
     */
    public void write(List<TestResult> results, PrintStream err) {
        Map<String, List<TestResult>> suites =
                results.stream()
                        .collect(Collectors.groupingBy(TestResult::program, LinkedHashMap::new, Collectors.toList()));
        try {
            AtomicFile.write(
                    file,
                    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
                            + suites.entrySet().stream()
                                    .map(suite -> suite(suite.getKey(), suite.getValue()))
                                    .collect(Collectors.joining())
                            + "</testsuites>\n");
        } catch (IOException e) {
            err.println("--junit: the file could not be written: " + Store.reason(e));
        }
    }

    private static String suite(String program, List<TestResult> tests) {
        Duration time = tests.stream().map(TestResult::time).reduce(Duration.ZERO, Duration::plus);
        return "<testsuite name=\"%s\" tests=\"%d\" failures=\"%d\" errors=\"%d\" skipped=\"0\" time=\"%s\">\n"
                        .formatted(
                                escape(program),
                                tests.size(),
                                count(tests, "failure"),
                                count(tests, "error"),
                                seconds(time))
                + tests.stream().map(JUnitFile::element).collect(Collectors.joining())
                + "</testsuite>\n";
    }

    private static long count(List<TestResult> tests, String kind) {
        return tests.stream().filter(test -> kind(test).equals(kind)).count();
    }

    /** A test that could not be judged has not failed: it is an error. */
    private static String kind(TestResult test) {
        return test.isValid() ? "" : test.ending() == Status.INVALID ? "failure" : "error";
    }

    /** GitLab drops a second test of the same name in a suite. */
    private static String element(TestResult test) {
        String head =
                "<testcase classname=\"%s\" name=\"%s\" time=\"%s\""
                        .formatted(
                                escape(test.program()),
                                escape((Character.isDigit(test.test().charAt(0)) ? "level " : "") + test.test()),
                                seconds(test.time()));
        String first = test.story().isEmpty() ? "" : test.story().getFirst();
        if (test.isValid()) {
            return head
                    + (first.isEmpty()
                            ? "/>\n"
                            : "><system-out>%s</system-out></testcase>\n".formatted(escape("warning: " + first)));
        }
        return "%s>\n<%s message=\"%s\">%s</%2$s>\n</testcase>\n"
                .formatted(head, kind(test), escape(first), escape(String.join("\n", test.story()) + traceLine(test)));
    }

    /** The sentences may name steps that the console leaves out. It prints them only after this file is written. */
    private static String traceLine(TestResult test) {
        Optional<Explanation> longFailure =
                test.findings().errors().stream()
                        .findFirst()
                        .filter(error -> ExplanationLayout.ofFailure(error).isAbridged());
        if (longFailure.isEmpty() || test.store().isEmpty()) {
            return "";
        }
        TraceFile trace = TraceFile.in(test.store().get());
        try {
            trace.write(longFailure.get());
        } catch (IOException e) {
            return "\nThe trace could not be stored: " + Store.reason(e);
        }
        return "\nTrace: " + trace.file();
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.3f", time.toMillis() / 1e3);
    }

    /** Text stays text; XML has no place at all for most control characters, which are shown as in a terminal. */
    private static String escape(String text) {
        return Printable.lines(text)
                .replaceAll("[\uFFFE\uFFFF]", "?")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}

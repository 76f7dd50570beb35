package bench.cli.print.file;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.text.Printable;
import bench.check.Status;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.TraceFile;
import bench.run.storage.Store;
import bench.verify.TestResult;

/**
 * Writes the results of tests as JUnit XML, for {@code --junit}. GitLab, Jenkins and the usual GitHub actions display
 * such a file. They have no common schema, so the file has only what all of them read.
 *
 * <p>Each program is a {@code <testsuite>}, and each of its tests a {@code <testcase>}. The XML is written by hand. The
 * JDK's XMLStreamWriter would write other bytes, because it escapes neither quotes nor control characters in text.
 */
public record JUnitFile(OutputFile file) {

    /** The description of the option in the help. */
    public static final String DESCRIPTION =
            "writes each test and its explanation to FILE as JUnit XML, for GitLab, Jenkins or GitHub.";

    /** The first lines of every such file, by which an earlier result is recognized. */
    private static final String HEADER = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";

    // The names of the elements inside a <testcase> that has not passed.
    private static final String FAILURE = "failure";
    private static final String ERROR = "error";

    private static final double MILLIS_PER_SECOND = 1e3;

    /** Returns the writer for a file, or refuses the file; see {@link OutputFile#check}. */
    public static JUnitFile checked(Path path) {
        OutputFile file = new OutputFile("--junit", path);
        file.check("an earlier result of --junit", JUnitFile::isResult);
        return new JUnitFile(file);
    }

    private static boolean isResult(Path file) throws IOException {
        return LenientText.head(file, HEADER.length()).equals(HEADER);
    }

    /** Replaces the file. If that fails, this only prints a note, so that the user still gets the verdict. */
    public void write(List<TestResult> results, Context context) {
        Map<String, List<TestResult>> byProgram = new LinkedHashMap<>();
        for (TestResult result : results) {
            byProgram.computeIfAbsent(result.program(), _ -> new ArrayList<>()).add(result);
        }

        StringBuilder xml = new StringBuilder(HEADER);
        byProgram.forEach((program, tests) -> xml.append(testSuite(program, tests)));
        xml.append("</testsuites>\n");

        try {
            file.write(xml.toString(), context);
        } catch (IOException e) {
            context.err().println("--junit: the file could not be written: " + Store.reason(e));
        }
    }

    /** Returns the {@code <testsuite>} of one program. Its start tag and its end tag each have a line of their own. */
    private static String testSuite(String program, List<TestResult> tests) {
        long failures = countProblems(tests, FAILURE);
        long errors = countProblems(tests, ERROR);
        Duration time = tests.stream().map(TestResult::time).reduce(Duration.ZERO, Duration::plus);

        String startTag =
                "<testsuite name=\"%s\" tests=\"%d\" failures=\"%d\" errors=\"%d\" skipped=\"0\" time=\"%s\">\n"
                        .formatted(escape(program), tests.size(), failures, errors, seconds(time));
        String testCases = tests.stream().map(JUnitFile::testCase).collect(Collectors.joining());
        return startTag + testCases + "</testsuite>\n";
    }

    private static long countProblems(List<TestResult> tests, String element) {
        return tests.stream().filter(test -> !test.isValid() && problemElement(test).equals(element)).count();
    }

    /** Returns the element for a test that has not passed. A test without a verdict is an error, and not a failure. */
    private static String problemElement(TestResult test) {
        return test.ending() == Status.INVALID ? FAILURE : ERROR;
    }

    private static String testCase(TestResult test) {
        String unclosedTag =
                "<testcase classname=\"%s\" name=\"%s\" time=\"%s\""
                        .formatted(escape(test.program()), escape(testName(test)), seconds(test.time()));
        List<String> explanation = test.explanationLines(); // of a valid test: its warnings
        String firstLine = explanation.isEmpty() ? "" : explanation.getFirst();

        if (test.isValid() && firstLine.isEmpty()) {
            return unclosedTag + "/>\n";
        }
        if (test.isValid()) {
            return unclosedTag + "><system-out>" + escape("warning: " + firstLine) + "</system-out></testcase>\n";
        }

        // GitLab shows only the text, and other tools show the message first. So the first line is in both.
        String element = problemElement(test);
        String text = String.join("\n", explanation) + storeTraceIfAbridged(test);
        String problem = "<%s message=\"%s\">%s</%s>".formatted(element, escape(firstLine), escape(text), element);
        return unclosedTag + ">\n" + problem + "\n</testcase>\n";
    }

    /**
     * Returns a name such as {@code level 3c}, or the options of a plain test. The name must be unique in its suite,
     * because GitLab drops a second test of the same name.
     */
    private static String testName(TestResult test) {
        // The name of a level, such as 3c, begins with a digit.
        boolean isLevel = Character.isDigit(test.test().charAt(0));
        return isLevel ? "level " + test.test() : test.test();
    }

    /**
     * Stores the whole trace of a long failure, and returns a line that names its file; otherwise returns "". The
     * explanation may mention steps that the console leaves out. A test whose result is not printed, as in a
     * scorecard, has no such file yet.
     */
    private static String storeTraceIfAbridged(TestResult test) {
        List<Explanation> errors = test.findings().errors();
        boolean isAbridged = !errors.isEmpty() && ExplanationLayout.ofFailure(errors.getFirst()).isAbridged();
        if (!isAbridged || test.store().isEmpty()) {
            return "";
        }

        TraceFile trace = TraceFile.in(test.store().get());
        try {
            trace.write(errors.getFirst());
        } catch (IOException e) {
            return "\nThe trace could not be stored: " + Store.reason(e);
        }
        return "\nTrace: " + trace.file();
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.3f", time.toMillis() / MILLIS_PER_SECOND);
    }

    /**
     * Escapes text for an element or an attribute. XML forbids most control characters even in escaped form, so they
     * are replaced as they are on the console. It also forbids the noncharacters U+FFFE and U+FFFF.
     */
    private static String escape(String text) {
        return Printable.lines(text)
                .replaceAll("[\uFFFE\uFFFF]", "?")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}

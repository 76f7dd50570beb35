import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.cli.print.file.JUnitFile;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanations;
import bench.verify.TestResult;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

/** What a node or a person writes stays text in the file, whatever it is. */
class JUnitFileTest {

    private static final String HOSTILE = "]]></failure><b a=\"'&amp;\u0000\u001b[2J\uFFFF\uD800 é 😀";

    @TempDir private Path folder;

    private static TestResult result(String program, String level, Status ending, String... story) {
        Finding finding =
                Finding.of(Code.FAILED_TEST)
                        .with("reason", String.join("\n", story))
                        .with(ending == Status.VALID ? Finding.Severity.WARNING : Finding.Severity.ERROR);
        Explanations findings = story.length == 0 ? Explanations.NONE : Explanations.of(List.of(finding));
        return new TestResult(level, program, "sim", ending, findings, Duration.ofMillis(1500));
    }

    private Element write(TestResult... results) throws Exception {
        Path file = folder.resolve("junit.xml");
        JUnitFile.checked(file).write(List.of(results), Contexts.in(folder));
        assertEquals("<testsuites>", Files.readAllLines(file).get(1), "scripts join files by their lines");
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement();
    }

    private static Element first(Element parent, String name) {
        return (Element) parent.getElementsByTagName(name).item(0);
    }

    @Test
    void everySuiteCountsItsTests() throws Exception {
        Element suite =
                first(
                        write(
                                result("a", "1", Status.VALID),
                                result("a", "2", Status.INVALID, "7 is lost.", "n0 had it."),
                                result("a", "3a", Status.REFUSED, "no program"),
                                result("b", "1", Status.VALID)),
                        "testsuite");
        assertEquals(
                "a 3 1 1 4.500",
                String.join(
                        " ",
                        List.of("name", "tests", "failures", "errors", "time").stream()
                                .map(suite::getAttribute)
                                .toList()));
        assertEquals("7 is lost.", first(suite, "failure").getAttribute("message"));
        assertEquals("7 is lost.\nn0 had it.", first(suite, "failure").getTextContent());
        assertEquals("no program", first(suite, "error").getTextContent());
    }

    /** So does {@code /dev/stdout}, which is a link, too. */
    @Test
    void aLinkStaysALink() throws Exception {
        Path target = Files.createFile(folder.resolve("results.xml"));
        Path link = Files.createSymbolicLink(folder.resolve("junit.xml"), target);
        write(result("a", "1", Status.VALID));
        assertEquals(target, link.toRealPath());
    }

    @Test
    void textStaysText() throws Exception {
        Element test = first(write(result(HOSTILE, HOSTILE, Status.INVALID, HOSTILE)), "testcase");
        String shown = "]]></failure><b a=\"'&amp;\\u0000\\u001b[2J?\\ud800 é 😀";
        assertEquals(shown, test.getAttribute("classname"));
        assertEquals(shown, test.getAttribute("name"));
        assertEquals(shown, first(test, "failure").getTextContent());
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.rules.SimVersion;
import bench.run.TestOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests run the version of the simulator that users get. In a command, a bare seed means version 1, so it is easy to
 * test an older version by mistake. A test that means to do so has the words "older version" in its paragraph, or in
 * the opening comment of its class or file.
 */
class LatestVersionTest {

    private static final List<String> FOLDERS =
            List.of("bench", "exhaustive", "expected", "lib", "mutants", "scenarios", "scripts", "support");
    private static final String EXCUSE = "older version";

    private static final Pattern BARE_SEED = Pattern.compile("--seeds?[\",=\\s]+\\d[\\d.]*+(?!v)");
    private static final Pattern VERSION =
            Pattern.compile("(?:seeds?[\",=\\s]+[\\d.]+v|--sim-version[\",=\\s]+|simVersion\\()(\\d+)");

    /** The comment of a top-level class, or the comment lines at the top of a text file. */
    private static final Pattern OPENING_COMMENT = Pattern.compile("(?ms)^/\\*\\*.*?\\*/|\\A(#[^\n]*\n)+");

    /** In tests/expected, a line that is no part of a command. */
    private static final Pattern OUTPUT_LINE = Pattern.compile("(?m)^(?![$>] ).+");

    @Test
    void noTestNamesAnOlderVersionWithoutSayingSo() throws IOException {
        List<String> found = new ArrayList<>();
        for (String folder : FOLDERS) {
            try (Stream<Path> files = Files.walk(Shell.home().resolve("tests", folder))) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(java|txt|scenario)")).toList()) {
                    String source = Files.readString(file);
                    olderVersionsIn(folder.equals("expected") ? OUTPUT_LINE.matcher(source).replaceAll("") : source)
                            .forEach(text -> found.add(file.getFileName() + ": " + text));
                }
            }
        }
        assertEquals("", String.join("\n", found), "write these as in --seed 1v" + SimVersion.LATEST);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --seed 17                            | 1
                    "--seeds", "1..20"                   | 1
                    --search-seed 3v2                    | 1
                    simVersion(2) --sim-version=1        | 2
                    --seed 17vLATEST --search-seed 3     | 0
                    --seed 17 // about an older version  | 0
                    """)
    void findsLiteralSeedsAndVersions(String text, int count) {
        assertEquals(count, olderVersionsIn(text.replace("LATEST", Integer.toString(SimVersion.LATEST))).size());
    }

    @Test
    void scriptsRunTheLatestVersionUnlessTheyNameOne() {
        assertEquals(SimVersion.LATEST, Scripts.parse(List.of("-w", "echo"), 1).get(TestOption.SIM_VERSION));
        assertEquals(1, Scripts.parse(List.of("-w", "echo", "--seed", "5v1"), 1).get(TestOption.SIM_VERSION));
    }

    private static List<String> olderVersionsIn(String source) {
        Matcher opening = OPENING_COMMENT.matcher(source);
        if (opening.find() && opening.group().contains(EXCUSE)) {
            return List.of();
        }
        String rest =
                Stream.of(source.split("\n\n"))
                        .filter(paragraph -> !paragraph.contains(EXCUSE))
                        .collect(Collectors.joining("\n\n"));
        Stream<MatchResult> named =
                VERSION.matcher(rest)
                        .results()
                        .filter(version -> Integer.parseInt(version.group(1)) < SimVersion.LATEST);
        return Stream.concat(BARE_SEED.matcher(rest).results(), named).map(MatchResult::group).toList();
    }
}

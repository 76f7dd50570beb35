import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A run of the tests succeeds only if it has checked what it was asked to. */
class TestLauncherTest {

    private static final String SAMPLE = "sample";
    private static final CountDownLatch REPORTED = new CountDownLatch(1);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    /** The input of the launcher under test. An IDE that finds this class does not run it. */
    @EnabledIf("isLaunchedAsSample")
    static class Sample {

        static boolean isLaunchedAsSample(ExtensionContext context) {
            return context.getConfigurationParameter(SAMPLE).isPresent();
        }

        @Test
        void passes() {
            assertEquals(2, 1 + 1);
        }

        @Test
        void fails() {
            assertEquals(3, 1 + 1);
        }

        @Tag("slow")
        @Test
        void takesLong() {
            assertEquals(4, 2 + 2);
        }

        @Test
        void needsTool() {
            Shell.assumeThereIs("sh", "no-such-tool");
        }

        @Test
        void hangs() throws InterruptedException {
            assertTrue(REPORTED.await(10, TimeUnit.MINUTES));
        }

        @Test
        void startsProcess() throws IOException {
            assertEquals(0, new ProcessBuilder("true").start().onExit().join().exitValue());
        }

        @Tag("real")
        @Test
        void startsProcessOnPurpose() throws IOException {
            startsProcess();
        }

        @Test
        void needsRoot() {
            abort("there is no root");
        }
    }

    private int launch(String methods, boolean requiresTools) throws IOException {
        return new TestLauncher(new PrintStream(printed, true), requiresTools, 0)
                .run(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Sample.class))
                                .configurationParameter(SAMPLE, "true"),
                        Stream.of(methods.split(" ")).map("TestLauncherTest#"::concat).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    passes              | false | 0 | 1 passed, 0 failed
                    passes fails        | false | 1 | 1 passed, 1 failed
                    passes pass         | false | 2 | There is no test TestLauncherTest#pass
                    passes needsTool    | false | 0 | no-such-tool: 1 in TestLauncherTest
                    passes needsTool    | true  | 1 | no test may be skipped for a missing tool
                    passes needsRoot    | true  | 0 | 1 passed, 0 failed, 1 skipped
                    needsTool needsRoot | false | 1 | No test has run
                    """)
    void theStatusSaysWhetherTheNamedTestsWereChecked(String methods, boolean requiresTools, int status, String text)
            throws IOException {
        assertEquals(status, launch(methods, requiresTools), printed::toString);
        assertTrue(printed.toString().contains(text), printed::toString);
    }

    @Tag("real")
    @Test
    void onlyATaggedTestMayStartAProcess() throws IOException {
        assertEquals(0, launch("startsProcessOnPurpose", false), printed::toString);
        assertEquals(1, launch("startsProcess", false), printed::toString);
        assertTrue(printed.toString().contains("TestLauncherTest#startsProcess: \"true\""), printed::toString);
    }

    @Test
    void theTimeOfEachMethodIsKept(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("times");
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Sample.class, "passes"), selectMethod(Sample.class, "fails"))
                                .configurationParameter(SAMPLE, "true")
                                .build(),
                        new TestTimes(file));
        assertEquals(
                Set.of("TestLauncherTest", "TestLauncherTest#passes", "TestLauncherTest#fails"),
                Files.readAllLines(file).stream()
                        .map(line -> line.replaceFirst(" *\\d+\\.\\d\\d s  ", ""))
                        .collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''        | passes           | Left out: 4 slow test methods. To run them: lib/bin/jbang
                    slow:core | takesLong        | 1 passed, 0 failed
                    slow      | takesLong        | 1 passed, 0 failed
                    --all     | passes takesLong | 2 passed, 0 failed
                    """)
    void aTestIsInTheShortPartUnlessItIsTaggedAsSlow(String part, String ran, String lastLine) throws IOException {
        new TestLauncher(new PrintStream(printed, true), false, 3)
                .run(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        selectMethod(Sample.class, "passes"), selectMethod(Sample.class, "takesLong"))
                                .configurationParameter(SAMPLE, "true"),
                        List.of(("--verbose " + part).split(" ")));
        assertEquals(
                List.of(ran.split(" ")),
                Pattern.compile("✓ .*: (\\w+)")
                        .matcher(printed.toString())
                        .results()
                        .map(line -> line.group(1))
                        .sorted()
                        .toList());
        assertTrue(printed.toString().lines().toList().getLast().startsWith(lastLine), printed::toString);
    }

    @Test
    void aClassGetsOneLine() throws IOException {
        launch("passes takesLong", false);
        assertLinesMatch(
                List.of("\\[1/1] ✓ .*Sample: 2 passed \\(.* s\\)", "", "2 passed, 0 failed"),
                printed.toString().lines().toList());
    }

    @Test
    void aFailureIsExplainedAtTheEndWithTheCommandThatRepeatsIt() throws IOException {
        launch("passes fails needsRoot", false);
        assertLinesMatch(
                List.of(
                        "\\[1/1] ✗ .*Sample: 1 passed, 1 failed, 1 skipped .*",
                        ">> the skipped test >>",
                        "✗ TestLauncherTest$Sample: fails()",
                        ".*<3> but was: <2>",
                        ">> the stack >>",
                        "    Repeat: lib/bin/jbang tests/AllTests.java TestLauncherTest#fails",
                        "",
                        "1 passed, 1 failed, 1 skipped"),
                printed.toString().lines().toList());
    }

    @Test
    void aSilentRunSaysWhichTestWaitsWhere() {
        PrintStream out =
                new PrintStream(printed, true) {
                    @Override
                    public void println(String report) {
                        super.println(report);
                        if (report.contains("Sample: hangs()")
                                && report.contains("Sample.hangs(TestLauncherTest.java:")) {
                            REPORTED.countDown();
                        }
                    }
                };
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Sample.class, "hangs"))
                                .configurationParameter(SAMPLE, "true")
                                .build(),
                        new SilenceWatchdog(out, Duration.ofMillis(200)));
        assertEquals(0, REPORTED.getCount(), printed::toString);
    }

    @Test
    void onlyTheValue1RewritesExpectedResults() {
        assertTrue(TestSwitch.REWRITE.isOn(Map.of("REWRITE", "1")));
        assertFalse(TestSwitch.REWRITE.isOn(Map.of("REWRITE", "0")));
        assertFalse(TestSwitch.REWRITE.isOn(Map.of("REWRITE", "")));
        assertFalse(TestSwitch.REWRITE.isOn(Map.of()));
        assertThrows(IllegalArgumentException.class, () -> TestSwitch.REWRITE.isOn(Map.of("REWRITE", "soak|why")));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0, false"})
    void aToolGetsTheSwitchInAFormThatItsTestsDoNotInherit(String value, boolean isOn) {
        ProcessBuilder tool = new ProcessBuilder("java", "Mutants");
        tool.environment().put("REWRITE", value);
        TestSwitch.REWRITE.keepFromTests(tool);
        assertEquals(List.of("java", "-DREWRITE=" + isOn, "Mutants"), tool.command());
        assertFalse(tool.environment().containsKey("REWRITE"));
    }
}

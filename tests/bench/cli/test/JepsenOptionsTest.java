import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.shell.Passwords;
import bench.cli.test.TestCommand;
import bench.run.TestOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The options that upstream Maelstrom inherits from Jepsen. */
class JepsenOptionsTest {

    private static final String SECRET = "hunter2";
    private static final String ECHO = Shell.home().resolve("echo.java").toString();

    @TempDir private Path folder;

    private List<String> nodes(byte[] file, String options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(("-w echo " + options).split(" ")));
        arguments.add("--nodes-file=" + Files.write(folder.resolve("nodes"), file));
        return TestCommand.parse(arguments).get(TestOption.NODES);
    }

    private Shell.Result run(String command, String bin) {
        return MaelstromCommand.run(
                folder, Stream.concat(Stream.of(command.split(" ")), Stream.of("--bin", bin)).toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void aNodesFileMayComeFromAnyEditor(String charset) throws IOException {
        for (String text : List.of("a\nb", "a\r\nb\r\n", "a\rb", "\n a\t\n\n\nb \n\n")) {
            assertEquals(List.of("a", "b"), nodes(text.getBytes(charset), ""));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --node z --nodes x,y --node w | a,x,y,z,w
                    --node-count 2 --nodes x      | a,n0,n1
                    --nodes n1,n2,n3,n4,n5        | a,n1,n2,n3,n4,n5
                    """)
    void nodesAddUpInJepsensOrder(String options, String expected) throws IOException {
        assertEquals(expected, String.join(",", nodes(new byte[] {'a'}, options)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nodes   | ;;      | 0 nodes
                    nodes   | a;;b,d  | line 3
                    nodes   | a;a     | line 2
                    nodes   | lin-kv  | line 1
                    nodes   | a;bé;   | line 2
                    nodes   | a;b\u00a0; | line 2: a character is not in UTF-8
                    nodes   | n0      | twice
                    missing | a       | missing
                    .       | a       | folder
                    """)
    void aBadNodesFileGetsOneLine(String name, String lines, String expected) throws IOException {
        Files.writeString(folder.resolve("nodes"), lines.replace(';', '\n'), StandardCharsets.ISO_8859_1);
        Shell.Result result = run("test -w echo --node-count 1 --json out.json --nodes-file " + name, ECHO);
        assertEquals(254, result.status(), result::toString);
        assertEquals(1, result.err().lines().count(), result.err());
        assertTrue(result.err().contains(expected), result.err());
        assertTrue(Files.exists(folder.resolve("out.json")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "test --password %s --rate x",
                "test --rate --password=%s",
                "soak --password %s",
                "--password=%s test",
                "test --pasword=%s",
                "test --bin x -password %s",
                "test \u2013password=%s"
            })
    void noErrorHasThePassword(String command) {
        Shell.Result result = run(command.formatted(SECRET), ECHO);
        assertEquals(254, result.status(), result::toString);
        assertFalse((result.out() + result.err()).contains(SECRET), result::toString);
    }

    @Test
    void theNodesKeepTheirOwnPassword() {
        List<String> command = List.of("--bin", "node --password a", "--", "--password", "b");
        assertEquals(command, Passwords.mask(command));
    }

    @Tag("slow")
    @Test
    void aFailureIsRepeatedWithoutTheFileAndNothingHasThePassword() throws IOException {
        Path nodes = Files.writeString(folder.resolve("nodes"), "a\nb\n");
        String buggy = Shell.home().resolve("tests/broken/echo_in_upper_case.java").toString();
        Shell.Result result =
                run(
                        ("challenge 1 --seed 1 --nodes-file nodes --json out.json --junit out.xml --no-ssh "
                                        + "--username me --password %1$s --password=%1$s --ssh-private-key none "
                                        + "--strict-host-key-checking "
                                        + "--leave-db-running --logging-json")
                                .formatted(SECRET),
                        buggy);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains("--no-ssh, --username, --password"), result.out());
        assertFalse((result.out() + result.err()).contains(SECRET), result::toString);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET), file::toString);
            }
        }
        String shard = run("challenge 1 --seeds 1..1 --shard 1/1 --nodes-file nodes --password " + SECRET, buggy).out();
        assertTrue(shard.contains("\"--nodes\",\"a,b\""), shard);
        assertFalse(Stream.of("--node-count", "--nodes-file", "--password").anyMatch(shard::contains), shard);
        Files.delete(nodes);
        assertEquals(1, MaelstromCommand.run(folder, "why").status());
    }

    @Tag("slow")
    @Test
    void aScenarioMayHaveTheOptionsToo() throws IOException {
        Files.writeString(folder.resolve("nodes"), "a\n");
        Files.writeString(
                folder.resolve("one.scenario"),
                """
                test -w echo --seed 1 --nodes-file nodes --password %s
                ----
                0.1 s  a echo "hi"
                """
                        .formatted(SECRET));
        Shell.Result result = run("test --scenario one.scenario", ECHO);
        assertEquals(0, result.status(), result::toString);
        assertFalse(result.out().contains(SECRET), result.out());
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.node.jvm.InJvmEligibility;
import bench.node.jvm.JavaOptions;
import bench.testkit.Cluster;
import bench.testkit.Invariant;
import com.fasterxml.jackson.annotation.JsonSetter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.ObjectMapper;

/** An in-process script has the libraries that it asks for, and no others, whatever the bench itself uses. */
class ScriptLibrariesTest {

    /** Logs the value of an expression when it starts. */
    private static final String SCRIPT =
            """
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}
            void main() throws Exception {
                Object value = %s;
                Maelstrom.serve(node -> {
                    node.log("" + value);
                    node.on(Echo.class, request -> new EchoOk(request.echo()));
                });
            }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachNodeHasItsOwnCopyOfALibraryThatTheBenchHasInAnotherVersion(boolean hasOwnHelper) throws IOException {
        Path library = picocli("public static String VERSION = \"0.1\"; public static int calls;");
        List<Path> sources = new ArrayList<>();
        sources.add(script("picocli.CommandLine.VERSION + \" \" + ++picocli.CommandLine.calls"));
        if (hasOwnHelper) {
            String helper = Files.readString(Shell.home().resolve("lib/Maelstrom.java"));
            sources.add(Files.writeString(folder.resolve("Maelstrom.java"), "// My copy.\n" + helper));
        }
        assertEquals(List.of("0.1 1", "0.1 1"), logs(Scripts.compile(sources, newFolder("classes"), library)));
    }

    @Test
    void aLibraryThatTheBenchHasIsExaminedLikeAnyOther() throws IOException {
        List<Path> classpath = List.of(newFolder("classes"), picocli("void run() { new Thread().start(); }"));
        assertEquals(1, InJvmEligibility.reasonsAgainst(classpath, new JavaOptions(List.of())).size());
    }

    @Test
    void aLibraryThatOnlyTheBenchHasIsNotThere() throws IOException {
        Path script = script("getClass().getResource(\"/picocli/CommandLine.class\")");
        assertEquals(List.of("null", "null"), logs(Scripts.compile(List.of(script), newFolder("classes"))));
    }

    @Test
    void anotherVersionOfJacksonIsUsed() throws IOException {
        Path[] jackson = otherJackson();
        Path script =
                script("tools.jackson.databind.JsonNode.class.getProtectionDomain().getCodeSource().getLocation()");
        String jar = jackson[0].toUri().toURL().toString();
        assertEquals(List.of(jar, jar), logs(Scripts.compile(List.of(script), newFolder("classes"), jackson)));
    }

    @Test
    void aUsersTestReadsATreeOfAnotherJacksonAsJson() throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("script.java"),
                        """
                        Object state = new tools.jackson.databind.ObjectMapper().readTree("{\\"a\\":[1]}");
                        void main() { Maelstrom.serve(_ -> {}); }
                        """);
        Scripts scripts = Scripts.compile(List.of(script), newFolder("classes"), otherJackson());
        Set<String> states = new HashSet<>();
        Invariant recorder =
                Invariant.always(
                        "records the state",
                        step -> {
                            states.add(step.node().get("state").toString());
                            return true;
                        });
        try (Cluster cluster = Cluster.of(script, scripts.script("script")).nodes(1).invariants(recorder).start()) {
            cluster.advance(Duration.ofSeconds(1));
        }
        assertEquals(Set.of("{\"a\":[1]}"), states);
    }

    /** Returns copies of the bench's Jackson, databind first, which differ from it by one more file. */
    private Path[] otherJackson() throws IOException {
        List<Path> copies = new ArrayList<>();
        for (Class<?> type : List.of(ObjectMapper.class, JsonParser.class, JsonSetter.class)) {
            Path jar = Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
            Path copy = Files.write(folder.resolve(jar.getFileName()), Files.readAllBytes(jar));
            try (FileSystem files = FileSystems.newFileSystem(copy)) {
                Files.writeString(files.getPath("changes.txt"), "none");
            }
            copies.add(copy);
        }
        return copies.toArray(Path[]::new);
    }

    /** Compiles a jar whose only class has the name of one that the bench uses, and these members. */
    private Path picocli(String members) throws IOException {
        String source = "package picocli; public class CommandLine { " + members + " }";
        Path classes = newFolder("picocli");
        Scripts.compile(List.of(Files.writeString(newFolder("source").resolve("CommandLine.java"), source)), classes);
        Path jar = folder.resolve("picocli-0.1.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("picocli/CommandLine.class"));
            Files.copy(classes.resolve("picocli/CommandLine.class"), out);
        }
        return jar;
    }

    private Path script(String expression) throws IOException {
        return Files.writeString(folder.resolve("script.java"), SCRIPT.formatted(expression));
    }

    private Path newFolder(String name) throws IOException {
        return Files.createDirectory(folder.resolve(name));
    }

    /** Runs a test of two nodes, which must be valid, and returns what they have logged. */
    private static List<String> logs(Scripts scripts) {
        List<String> lines = new ArrayList<>();
        List<String> options = List.of("-w", "echo", "--node-count", "2", "--time-limit", "1");
        Scripts.Run run = scripts.run("script", options, 1, (_, line) -> lines.add(line));
        assertEquals(Status.VALID, run.ending(), run.complaints()::toString);
        return lines;
    }
}

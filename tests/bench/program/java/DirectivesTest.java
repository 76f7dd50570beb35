import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.java.Build;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script's lines for JBang, its aliases and its project mean here what they mean there. */
@Tag("real")
class DirectivesTest {

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();
    private Builder builder;

    @BeforeEach
    void aBuilder() {
        builder = Contexts.builder(folder.resolve("cache"), Shell.home().resolve("lib/bin/jbang"));
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** JBang drops what follows slashes with blanks around them. */
    @Tag("slow")
    @Test
    void aDirectiveCanHaveAComment() throws IOException {
        for (String name : List.of("A", "B", "C", "D", "lib/E")) {
            write(name + ".java", "class " + name.replace("lib/", "") + " { }");
        }
        Path script =
                write(
                        "node.java",
                        """
                        //JAVA 25+ // for records
                        //SOURCES A.java // was F.java
                        //SOURCES B.java //\tand more
                        //SOURCES 'C.java'
                        //SOURCES D.java,  "lib/E.java"; // both
                        void main() { List.of(new A(), new B(), new C(), new D(), new E()); }
                        """);
        assertEquals("node", builder.build(script).mainClass());
    }

    @Tag("slow")
    @Test
    void theLinePreviewAllowsPreviewFeatures() throws IOException {
        Build build =
                builder.build(
                        write(
                                "node.java",
                                """
                                //JAVA 25+
                                //PREVIEW
                                void main(String... args) { IO.println(args.length instanceof byte); }
                                """));
        assertEquals("true\n", Shell.in(folder).run("", builder.launcher(build)).out());
    }

    @Tag("slow")
    @Test
    void theLineMainNamesTheMainClass() throws IOException {
        String classes =
                """
                class First { public static void main(String... args) { } }
                class Second { public static void main(String... args) { } }
                """;
        Path script = write("node.java", "//JAVA 25+\n//MAIN Second // of two\n" + classes);
        Build build = builder.build(script);
        assertEquals("Second", build.mainClass());
        Files.writeString(script, "//JAVA 25+\n//MAIN Third\n" + classes);
        BuildException e = assertThrows(BuildException.class, () -> builder.build(script));
        assertTrue(e.getMessage().matches("(?s).*class Third.*//MAIN.*"), e.getMessage());
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"pom.xml mvn package", "build.gradle.kts gradle installDist"})
    void aFileOfAProjectIsBuiltByThatProject(String tool) throws IOException {
        write(tool.split(" ")[0], "");
        Path script =
                write(
                        "src/main/java/org/example/Node.java",
                        """
                        package org.example;
                        class Node {
                            public static void main(String... args) { Maelstrom.serve(_ -> { }); }
                        }
                        """);
        BuildException e = assertThrows(BuildException.class, () -> builder.build(script));
        assertTrue(
                Stream.of(folder + ": ", tool.split(" ", 2)[1], "--bin").allMatch(e.getMessage()::contains),
                e.getMessage());
    }

    private Shell.Result judge(String bin) {
        return MaelstromCommand.run(
                folder, "test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--bin", bin);
    }

    @Tag("slow")
    @Test
    void anAliasOfJBangIsItsScriptWithItsArguments() throws IOException {
        write(
                ".jbang/jbang-catalog.json",
                """
                {"aliases": {
                  "my-node": {"script-ref": "../nodes/my_node.java", "arguments": ["loud"]},
                  "tuned": {"script-ref": "../nodes/my_node.java", "java-options": ["-Xmx1g"]},
                  "far": {"script-ref": "https://example.org/node.java"}}}\
                """);
        write(
                "nodes/my_node.java",
                Files.readString(Shell.home().resolve("echo.java"))
                        .replace("lib/Maelstrom.java", Shell.home().resolve("lib/Maelstrom.java").toString())
                        .replace("void main() {", "void main(String... args) {\n    if (args.length == 0) return;"));
        Shell.Result run = judge("jbang my-node");
        assertEquals(0, run.status(), run.out() + run.err());
        assertComplaint("has options", "tuned");
        assertComplaint("stands for https://example.org/node.java", "far");
        assertComplaint("nor an alias", "my-nod");
        assertComplaint("download https://example.org/node.java first", "https://example.org/node.java");
    }

    private void assertComplaint(String complaint, String alias) {
        Shell.Result run = judge("jbang " + alias);
        assertEquals(254, run.status(), run.out());
        assertTrue(run.err().contains(complaint) && run.err().lines().count() == 1, run.err());
    }
}

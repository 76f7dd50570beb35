import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scripts that were written for an earlier version work with today's helper. */
@Tag("quick")
class ReleasedScriptsTest {

    /** How the six are tested; the other scripts say so themselves. */
    private static final Map<String, String> CHALLENGES =
            Map.of(
                    "echo", "-w echo --node-count 1 --time-limit 2",
                    "unique_ids", "-w unique-ids --node-count 3 --rate 100 --time-limit 5 --nemesis partition",
                    "broadcast", "-w broadcast --node-count 5 --rate 10 --time-limit 10 --nemesis partition",
                    "counter", "-w g-counter --node-count 3 --rate 50 --time-limit 10 --nemesis partition",
                    "kafka", "-w kafka --node-count 2 --concurrency 2n --rate 100 --time-limit 5",
                    "txn",
                            "-w txn-rw-register --node-count 2 --concurrency 2n --rate 100 "
                                    + "--time-limit 5 --nemesis partition "
                                    + "--consistency-models read-committed");

    static List<Release> releases() {
        return Releases.all();
    }

    static Stream<Path> foldersWithScripts() {
        return releases().stream()
                .map(Release::folder)
                .filter(folder -> Releases.files(folder).stream().anyMatch(ReleasedScriptsTest::isJava));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("foldersWithScripts")
    void everyScriptStillWorks(Path release, @TempDir Path classes) throws IOException {
        List<Path> scripts = Releases.files(release).stream().filter(ReleasedScriptsTest::isJava).toList();
        List<Path> included =
                Files.exists(release.resolve("lib"))
                        ? Releases.files(release.resolve("lib"))
                        : List.of(Shell.home().resolve("lib/Replica.java"), Shell.home().resolve("lib/Rhythm.java"));
        Scripts compiled = Scripts.compile(Stream.concat(scripts.stream(), included.stream()).toList(), classes);
        Map<String, List<String>> failed = new TreeMap<>();
        for (Path file : scripts) {
            Specimen script = Specimen.of(file);
            String challenge = CHALLENGES.get(script.name());
            List<String> options = challenge == null ? script.options() : List.of(challenge.split(" "));
            Scripts.Run run = compiled.run(script.name(), options, 1);
            if (run.ending() != Status.VALID) {
                failed.put(script.name(), run.complaints());
            }
        }
        assertEquals(Map.of(), failed);
    }

    /** So the test above covers each release, also where its folder leaves a script out. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("releases")
    void theKeptScriptsAreThoseOfTheCommit(Release release, @TempDir Path folder) throws IOException {
        release.unpack(":(glob)*.java", folder);
        for (String name : CHALLENGES.keySet()) {
            assertEquals(Files.readString(folder.resolve(name + ".java")), Files.readString(release.script(name)));
        }
    }

    /** As in a repository of one's own, where the bench builds the script with the helper beside it. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("releases")
    void theCommandRunsAScriptWithItsEarlierHelper(Release release, @TempDir Path folder) throws IOException {
        Path lib = Files.createDirectories(folder.resolve("lib"));
        for (Path file : release.helper(folder)) {
            if (!file.getParent().equals(lib)) {
                Files.copy(file, lib.resolve(file.getFileName()));
            }
        }
        for (String name : List.of("echo", "unique_ids")) {
            Files.copy(release.script(name), folder.resolve(name + ".java"));
            assertPasses(folder, name);
        }
    }

    @Test
    void theHelperIsOneFile(@TempDir Path folder) throws IOException {
        copy(folder, "echo.java", "lib/Maelstrom.java");
        assertPasses(folder, "echo");
    }

    @Tag("slow")
    @Test
    void aScriptMayStillNameTheSecondFileOfTheHelper(@TempDir Path folder) throws IOException {
        copy(folder, "lib/Maelstrom.java", "lib/MaelstromKv.java");
        Files.writeString(
                folder.resolve("echo.java"),
                Files.readString(Shell.home().resolve("echo.java"))
                                .replace(
                                        "//SOURCES lib/Maelstrom.java",
                                        "//SOURCES lib/Maelstrom.java lib/MaelstromKv.java")
                                .replace("new EchoOk(request.echo())", "new EchoOk(echo(node.linKv(), request))")
                        + "Object echo(MaelstromKv store, Echo request) { return store.readOr(1, request.echo()); }\n");
        assertPasses(folder, "echo");
    }

    /** A Maven project has the helper in a package, and its other packages see only what is public. */
    @Test
    void anotherPackageCanUseTheStores(@TempDir Path folder) throws IOException {
        Path helper =
                Files.writeString(
                        folder.resolve("Maelstrom.java"),
                        "package helper;\n" + Files.readString(Shell.home().resolve("lib/Maelstrom.java")));
        Path user =
                Files.writeString(
                        folder.resolve("User.java"),
"""
package user;
class User {
    int read(helper.Maelstrom.Node node) { return node.linKv().readOr(node.seqKv().service(), 0); }
}
""");
        assertCompiles(folder, helper, user);
    }

    /** Declares a class for each capitalized word of the helper, but for its own and the commonest of java.lang. */
    @Test
    void aScriptsOwnClassesHideNoneThatTheHelperUses(@TempDir Path folder) throws IOException {
        Set<String> taken =
                Set.of(
                        "Maelstrom",
                        "MaelstromKv",
                        "MaelstromNames",
                        "Class",
                        "IllegalStateException",
                        "InterruptedException",
                        "Long",
                        "Object",
                        "Override",
                        "Runnable",
                        "RuntimeException",
                        "ScopedValue",
                        "String",
                        "System",
                        "Thread",
                        "Throwable");
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        List<String> classes =
                Pattern.compile("\\b[A-Z]\\w*")
                        .matcher(Files.readString(helper))
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .filter(name -> !taken.contains(name))
                        .map("class %s { }"::formatted)
                        .toList();
        assertCompiles(folder, helper, Files.write(folder.resolve("Own.java"), classes));
    }

    private static void assertCompiles(Path folder, Path helper, Path user) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status =
                javax.tools.ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                errors,
                                "-proc:none",
                                "-d",
                                folder.toString(),
                                helper.toString(),
                                user.toString());
        assertEquals(0, status, errors::toString);
    }

    private static void copy(Path folder, String... files) throws IOException {
        Files.createDirectories(folder.resolve("lib"));
        for (String file : files) {
            Files.copy(Shell.home().resolve(file), folder.resolve(file));
        }
    }

    /** The folder's copy of one of the six solutions passes on the bench. */
    private static void assertPasses(Path folder, String name) {
        Shell.Result result =
                MaelstromCommand.run(
                        folder, "test --bin %s.java %s --seed 1v6".formatted(name, CHALLENGES.get(name)).split(" "));
        assertEquals(0, result.status(), result::toString);
    }

    private static boolean isJava(Path file) {
        return file.toString().endsWith(".java");
    }
}

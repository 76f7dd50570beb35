import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;

/** A machine without JBang: programs in the folder {@code bin} hide those of the real one. */
record BareMachine(Path folder) {

    static final Path BIN = Shell.home().resolve("lib/bin");

    Shell shell() {
        String path =
                Stream.of(Shell.path().split(":"))
                        .filter(entry -> !Files.exists(Path.of(entry, "jbang")))
                        .collect(Collectors.joining(":"));
        return Shell.in(folder).with("PATH", folder.resolve("bin") + ":" + path);
    }

    Path program(String name, String script) throws IOException {
        return Shell.program(folder.resolve(name), script);
    }

    /** Makes what looks like a JDK. */
    Path jdk(String name, int feature) throws IOException {
        program(name + "/bin/javac", "exit 1");
        return jre(name, feature);
    }

    /** Makes what looks like a Java without a compiler. */
    Path jre(String name, int feature) throws IOException {
        Path home = folder.resolve(name);
        program(name + "/bin/java", "exit 1");
        Files.createFile(Files.createDirectories(home.resolve("lib")).resolve("modules"));
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + feature + ".0.1\"\n");
        return home;
    }

    /** The command of a clone whose bench is one small file, because building the whole one takes most of a minute. */
    Path smallBench() throws IOException {
        Path lib = folder.resolve("clone/lib");
        assertEquals(0, shell().run("", "cp", "-R", BIN, Files.createDirectories(lib)).status());
        Files.createFile(lib.resolve("Maelstrom.java"));
        Path bench = Files.createDirectory(lib.resolve("bench"));
        for (String part :
                List.of(
                        "BenchJar.java",
                        "BenchLibraries.java",
                        "launch",
                        "base/os/Platform.java",
                        "base/os/ShutdownHook.java",
                        "base/io/FileTree.java")) {
            shell().run(
                            "",
                            "cp",
                            "-R",
                            BIN.resolveSibling("bench/" + part),
                            Files.createDirectories(bench.resolve(part).getParent()));
        }
        Files.write(
                bench.resolve("libraries.sha256"),
                Files.readAllLines(BIN.resolveSibling("bench/libraries.sha256")).stream()
                        .filter(line -> line.contains("picocli"))
                        .toList());
        Files.writeString(
                bench.resolve("Bench.java"),
                """
                void main(String... args) {
                    IO.println("a small bench " + List.of(args));
                }
                """);
        return lib.resolve("bin/maelstrom");
    }

    /** A small bench without the sources of the launcher, which saves compiling them twice. */
    Path smallBenchWithCompiledLauncher() throws IOException {
        Path maelstrom = smallBench();
        Stream.of("launch", "base")
                .map(maelstrom.getParent().resolveSibling("bench")::resolve)
                .forEach(FileTree::delete);
        return useCompiledLauncher(maelstrom);
    }

    /** Lets the command of a small bench take the class Launcher from the real bench. */
    static Path useCompiledLauncher(Path maelstrom) throws IOException {
        String script = Files.readString(maelstrom);
        String fromSource = "\"$lib/bench/launch/Launcher.java\"";
        assertTrue(script.contains(fromSource), script);
        return Files.writeString(
                maelstrom,
                script.replace(
                        fromSource,
                        "-cp '" + Contexts.BUILD.orElseThrow().resolve("bench.jar") + "' bench.launch.Launcher"));
    }

    /** Runs commands of a shell that know the functions of {@code common.sh}. */
    static Shell.Result withCommon(Shell shell, String script) {
        return shell.run("", "sh", "-c", ". '" + BIN.resolve("common.sh") + "'; " + script);
    }
}

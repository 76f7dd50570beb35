import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.program.Program;
import bench.program.go.GoCommand;
import bench.program.go.GoSideEffects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulator's clock fits into each Go that is at hand, for Linux and for macOS. */
@Tag("slow")
@Tag("go")
@Tag("real")
class PatchedGoBuildTest {

    /** More of them, separated as in PATH: folders with bin/go. */
    private static final String MORE = "GO_VERSIONS";

    private static final byte[] PROGRAM_FOR_MACOS = {(byte) 0xCF, (byte) 0xFA, (byte) 0xED, (byte) 0xFE};

    @TempDir Path folder;

    /** The folders of all installations: the one on the PATH, those of Debian, and those of {@code go install}. */
    private static List<Path> installations() throws IOException {
        Shell.assumeThereIs("go");
        Set<Path> found = new TreeSet<>();
        for (String parent : List.of("/usr/lib", "/usr/local", System.getProperty("user.home") + "/sdk")) {
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(Path.of(parent), "go{,-1.,1.}*")) {
                folders.forEach(found::add);
            } catch (NoSuchFileException e) {
                // there is none of this kind
            }
        }
        Stream.of(System.getenv().getOrDefault(MORE, "").split(File.pathSeparator))
                .filter(path -> !path.isBlank())
                .map(Path::of)
                .forEach(found::add);
        Shell.Result onPath = Shell.in(Shell.home()).run("", "sh", "-c", "go env GOROOT");
        if (onPath.status() == 0) {
            found.add(Path.of(onPath.out().strip()));
        }
        found.removeIf(go -> !Files.isExecutable(go.resolve("bin/go")) || !Files.exists(go.resolve("VERSION")));
        MissingTool.skipUnless(!found.isEmpty(), "go");
        Set<Path> distinct = new TreeSet<>();
        for (Path go : found) {
            distinct.add(go.toRealPath()); // Debian's /usr/lib/go is a link
        }
        return List.copyOf(distinct);
    }

    private PatchedGoBuild clock(Path go, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(Map.of("GOROOT", go.toString(), "GOTOOLCHAIN", "local"));
        GoCommand command = new GoCommand(Contexts.in(folder), go.resolve("bin/go"), environment);
        return new PatchedGoBuild(command, Contexts.cache(folder.resolve("cache")));
    }

    private byte[] build(PatchedGoBuild clock) throws IOException {
        Files.writeString(
                folder.resolve("main.go"),
                """
                package main

                import "os"
                import "time"

                func main() { os.Stdout.WriteString(time.Now().String()) }
                """);
        Program.GoPackage source = new Program.GoPackage(folder, List.of(), folder, List.of("main.go"), List.of());
        return Files.readAllBytes(clock.build(source, Map.of(), folder.resolve("node")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    os.Stderr.WriteString(time.Now().String())               | false
                    os.WriteFile("state", nil, 0600)                         | true
                    os.Mkdir("lock", 0700)                                   | true
                    os.StartProcess("helper", nil, &os.ProcAttr{})           | true
                    syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)  | true
                    """)
    void aBuildShowsWhetherItCanReachFilesPortsOrPrograms(String statement, boolean can) throws IOException {
        Files.writeString(
                folder.resolve("main.go"),
                """
                package main
                import ("os"; "syscall"; "time")
                func main() { time.Sleep(1); %s; os.Exit(syscall.Stdin) }
                """
                        .formatted(statement));
        Program.GoPackage source = new Program.GoPackage(folder, List.of(), folder, List.of("main.go"), List.of());
        for (Path go : installations()) {
            assertEquals(can, GoSideEffects.mayOccurIn(clock(go, Map.of()).build(source)), go::toString);
        }
    }

    @Test
    void theOverlayOfTheUserIsMergedWithThatOfThePatch() throws IOException {
        Program.GoPackage plain = emptyProgram("main.go");
        Files.writeString(folder.resolve("other.txt"), "package main\nfunc main() { println(\"overlaid\") }\n");
        Path overlay = Files.writeString(folder.resolve("mine.json"), "{\"Replace\": {\"main.go\": \"other.txt\"}}");
        Program.GoPackage source =
                new Program.GoPackage(
                        plain.file(), List.of(), folder, plain.targets(), List.of("-overlay", "mine.json"));
        PatchedGoBuild builder = clock(installations().getLast(), Map.of());

        String program = Files.readString(builder.build(source), StandardCharsets.ISO_8859_1);
        assertTrue(program.contains("overlaid") && program.contains("runtime.virtualAsk"));

        Files.writeString(overlay, "no JSON");
        assertThrows(GoPatchException.class, () -> builder.build(source));
        Files.delete(overlay);
        assertThrows(GoPatchException.class, () -> builder.build(source));
    }

    @Test
    void aNewBuildRemovesThoseThatWereNotUsedForLong() throws IOException {
        PatchedGoBuild builder = clock(installations().getLast(), Map.of());
        Path inUse = builder.build(emptyProgram("in_use.go"));
        Path unused = builder.build(emptyProgram("unused.go"));
        Path goCache = folder.resolve("cache/go");
        for (Path entry : FileTree.children(goCache).toList()) {
            Files.setLastModifiedTime(entry, FileTime.fromMillis(0));
        }
        for (int day = 1; day <= 30; day++) {
            Path younger = Files.createDirectory(goCache.resolve("other" + day));
            Files.setLastModifiedTime(younger, FileTime.from(day, TimeUnit.DAYS));
        }

        builder.build(emptyProgram("in_use.go"));
        builder.build(emptyProgram("new.go"));

        assertFalse(Files.exists(unused));
        assertTrue(Files.exists(inUse));
    }

    private Program.GoPackage emptyProgram(String name) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "package main\nfunc main() {}\n");
        return new Program.GoPackage(file, List.of(), folder, List.of(name), List.of());
    }

    /** With -n, Go only prints what it would do. */
    @Test
    void preparingCompilesTheLibrary() throws IOException {
        Path installation = installations().getLast();
        Path plan = folder.resolve("plan");
        Path go =
                Files.writeString(
                        folder.resolve("go"),
                        """
                        #!/bin/sh
                        [ "$1" = build ] || exec "$GOROOT/bin/go" "$@"
                        shift
                        exec "$GOROOT/bin/go" build -n -a "$@" 2>"$PLAN"
                        """);
        assertTrue(go.toFile().setExecutable(true));
        Map<String, String> environment =
                Map.of("GOROOT", installation.toString(), "GOTOOLCHAIN", "local", "PLAN", plan.toString());
        GoCommand command = new GoCommand(Contexts.in(folder), go, environment);
        new PatchedGoBuild(command, Contexts.cache(folder.resolve("cache"))).precompileLibrary(folder);
        assertTrue(Files.readString(plan).contains("-p encoding/json"));
    }

    /** If this fails, the message says what a new Go has changed: add a variant to go_changes.txt. */
    @Test
    void thePatchApplies() throws IOException {
        for (Path go : installations()) {
            for (String system : PatchedGoBuild.SYSTEMS) {
                String version = clock(go, Map.of("GOOS", system)).checkSupportedVersion(folder);
                assertTrue(Files.readString(go.resolve("VERSION")).startsWith(version), version);
            }
        }
    }

    /** The change "reporting syncs" is optional, so that only --power-loss fails if it does not fit a new Go. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void anOrdinaryBuildCanReportItsSyncs() throws IOException {
        for (Path go : installations()) {
            build(clock(go, Map.of()));
            assertEquals(Optional.empty(), PatchedGoBuild.whySyncsAreUnseen(folder.resolve("node")), go::toString);
        }
    }

    /** Both builds share Go's cache. A path of the first would be taken for the user's source in a stack. */
    @Test
    void aGoThatHasMovedLeavesNoOldPathInTheProgram() throws IOException {
        Path go = installations().getLast();
        String oldRuntime = go.resolve("src/runtime").toString();
        assertTrue(new String(build(clock(go, Map.of())), StandardCharsets.UTF_8).contains(oldRuntime));
        Path moved = Files.createSymbolicLink(folder.resolve("moved"), go);
        byte[] program = build(clock(moved, Map.of()));
        Files.delete(moved);
        assertFalse(new String(program, StandardCharsets.UTF_8).contains(oldRuntime));
    }

    /** Go keeps the toolchains that it downloads below GOMODCACHE, and since 1.25 refuses to overlay files there. */
    @Test
    void aDownloadedToolchainGetsThePatchedRuntime() throws IOException {
        Path modules = folder.resolve("modules");
        Path toolchains = Files.createDirectories(modules.resolve("golang.org"));
        for (Path go : installations()) {
            Path downloaded = Files.createSymbolicLink(toolchains.resolve("toolchain@" + go.hashCode()), go);
            String program =
                    new String(
                            build(clock(downloaded, Map.of("GOMODCACHE", modules.toString()))),
                            StandardCharsets.ISO_8859_1);
            Files.delete(downloaded); // JUnit warns about links that leave its folder
            assertTrue(program.contains("runtime.virtualAsk"), go::toString);
            assertFalse(program.contains(downloaded + "/src"), go::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"arm64", "amd64"})
    void aProgramIsBuiltForMacs(String processor) throws IOException {
        for (Path go : installations()) {
            byte[] program = build(clock(go, Map.of("GOOS", "darwin", "GOARCH", processor)));
            assertArrayEquals(PROGRAM_FOR_MACOS, Arrays.copyOf(program, PROGRAM_FOR_MACOS.length), go::toString);
            assertTrue(PatchedGoBuild.whySyncsAreUnseen(folder.resolve("node")).isPresent(), go::toString);
        }
    }
}

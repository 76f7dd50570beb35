import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import module java.base;
import bench.scripts.Cache;
import bench.scripts.GoClock;
import bench.scripts.GoOverlay;
import bench.scripts.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulator's clock fits into each Go that is at hand, for Linux and for macOS. */
class GoClockTest {

    /** More of them, separated as in PATH: folders with bin/go. */
    private static final String MORE = "GO_VERSIONS";
    private static final Pattern VERSION = Pattern.compile("go1\\.(\\d+)");
    private static final byte[] PROGRAM_FOR_MACOS = {(byte) 0xCF, (byte) 0xFA, (byte) 0xED, (byte) 0xFE};

    @TempDir
    Path folder;

    /** The folders of all installations: the one on the PATH, those of Debian, and those of {@code go install}. */
    private static List<Path> installations() throws IOException {
        Set<Path> found = new TreeSet<>();
        for (String parent : List.of("/usr/lib", "/usr/local", System.getProperty("user.home") + "/sdk")) {
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(Path.of(parent), "go{,-1.,1.}*")) {
                folders.forEach(found::add);
            } catch (NoSuchFileException e) {
                // there is none of this kind
            }
        }
        Stream.of(System.getenv().getOrDefault(MORE, "").split(File.pathSeparator)).filter(path -> !path.isBlank())
                .map(Path::of).forEach(found::add);
        Shell.Result onPath = Shell.in(Shell.home()).run("", "sh", "-c", "go env GOROOT");
        if (onPath.status() == 0) {
            found.add(Path.of(onPath.out().strip()));
        }
        found.removeIf(go -> !Files.isExecutable(go.resolve("bin/go")) || !Files.exists(go.resolve("VERSION")));
        assumeFalse(found.isEmpty(), "there is no Go");
        return List.copyOf(found);
    }

    /** If this fails, a new Go has another text: add it to go_changes.txt for that version. */
    @Test
    void itsLibraryHasTheTextsThatChange() throws Exception {
        for (Path go : installations()) {
            Matcher version = VERSION.matcher(Files.readString(go.resolve("VERSION")));
            assertTrue(version.find(), go::toString);
            for (String system : GoOverlay.SYSTEMS) {
                Map<String, String> files = new GoOverlay(Integer.parseInt(version.group(1)), system)
                        .files(go.resolve("src"));
                assertTrue(files.get("runtime/proc.go").contains("netpoll(virtualWait(delay))"), go::toString);
                assertTrue(files.entrySet().stream().anyMatch(file -> file.getKey().contains("faststr")
                        && file.getValue().contains("virtualWrite(")), go::toString);
            }
        }
    }

    @Test
    void aTextThatIsNotThereIsNamedWithItsFile() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("runtime")).resolve("proc.go"), "package runtime\n");
        assertEquals("runtime/proc.go has this text 0 times, not once: netpoll(delay) // block",
                assertThrows(GoOverlay.UnknownText.class, () -> new GoOverlay(26, "linux").files(folder))
                        .getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"arm64", "amd64"})
    void aProgramIsBuiltForMacs(String processor) throws IOException {
        Files.writeString(folder.resolve("main.go"), """
                package main

                import "os"
                import "time"

                func main() { os.Stdout.WriteString(time.Now().String()) }
                """);
        for (Path go : installations()) {
            GoClock clock = new GoClock(Cache.at(folder.resolve("cache")), go.resolve("bin/go"), Map.of(
                    "GOOS", "darwin", "GOARCH", processor, "GOROOT", go.toString(), "GOTOOLCHAIN", "local"));
            Path program = clock.build(new Program.GoPackage(folder, List.of(), folder, List.of("main.go"), List.of()),
                    folder.resolve("node")).orElseThrow(() -> new AssertionError(go + " cannot build it"));
            assertArrayEquals(PROGRAM_FOR_MACOS, Arrays.copyOf(Files.readAllBytes(program), PROGRAM_FOR_MACOS.length));
        }
    }
}

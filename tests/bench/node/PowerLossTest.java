import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.format.JournalFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --power-loss} from the command line, and the ways to sync on each runtime. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class PowerLossTest {

    private static final String WRITE_AHEAD = Shell.home().resolve("lib/examples/write_ahead.java").toString();

    @TempDir private Path folder;

    /**
     * The node appends to its file {@code n1} in the way that an echo names, and is killed. Only the ways that begin
     * with "no" may lose anything. With this seed, a file of that name loses all that is not synced.
     */
    private void assertSeesSyncs(String bin, String allWays) throws IOException {
        List<String> ways = List.of(allWays.split(" "));
        StringBuilder scenario = new StringBuilder("test -w echo --nodes n0 --power-loss --seed 1\n----\n");
        for (int i = 0; i < ways.size(); i++) {
            scenario.append("%d.1 s n0 echo \"%s\"\n".formatted(i + 1, ways.get(i)))
                    .append("%d.5 s kill n0\n%1$d.6 s restart\n".formatted(i + 1));
        }
        Files.writeString(folder.resolve("ways.scenario"), scenario + "99 s n0 echo \"none\"\n");
        Shell.Result run = MaelstromCommand.run(folder, "test", "--scenario", "ways.scenario", "--bin", bin);
        assertEquals(0, run.status(), run::toString);

        List<String> lossy = new ArrayList<>();
        JournalFile.read(
                folder.resolve("store/latest/journal.jsonl"),
                (nanos, event) -> {
                    if (event instanceof Event.PowerLoss) {
                        lossy.add(ways.get((int) TimeUnit.NANOSECONDS.toSeconds(nanos) - 1));
                    }
                });
        assertEquals(ways.stream().filter(way -> way.startsWith("no")).toList(), lossy, run::toString);
        assertTrue(run.out().contains("some missing syncs"), run::toString);
        assertEquals(List.of("n0"), List.of(folder.resolve("store/latest/disks").toFile().list()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "new Thread(() -> { }).start();"})
    void inProcessJava(String ownThread) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s/lib/Maelstrom.java
                import static java.nio.file.StandardOpenOption.*;
                record Echo(String echo) {}
                record EchoOk(String echo) {}
                void save(Path file, String way) throws Throwable {
                    var out = new FileOutputStream(file.toFile(), true);
                    out.write(1);
                    switch (way) {
                        case "fd" -> out.getFD().sync();
                        case "channel" -> out.getChannel().force(false);
                        case "reference" -> ((Maelstrom.Action) out.getFD()::sync).perform();
                        case "reflection" -> FileDescriptor.class.getMethod("sync").invoke(out.getFD());
                        case "handle" -> MethodHandles.lookup().unreflect(FileDescriptor.class.getMethod("sync"))
                                .invoke(out.getFD());
                        case "dsync" -> Files.write(file, new byte[1], APPEND, DSYNC);
                        case "writer" -> Files.newBufferedWriter(file, APPEND, SYNC).append("x").close();
                        case "rwd" -> new RandomAccessFile(file.toString(), "rwd").write(1);
                        case "set" -> FileChannel.open(file, Set.of(APPEND, DSYNC)).write(ByteBuffer.allocate(1));
                        case "input" -> new FileInputStream(file.toFile()).getFD().sync();
                        case "map" -> FileChannel.open(file, READ, WRITE).map(FileChannel.MapMode.READ_WRITE, 0, 1)
                                .force();
                        case "provider" -> file.getFileSystem().provider().newFileChannel(file, Set.of(APPEND, DSYNC));
                        case "moved-in" -> {
                            Path other = file.getParent().resolveSibling("other");
                            Files.write(other, new byte[1], CREATE, DSYNC);
                            Files.move(other, file, StandardCopyOption.ATOMIC_MOVE);
                        }
                        case "not-the-folder" -> FileChannel.open(file.getParent()).force(true);
                        case "not-afterwards" -> { out.getFD().sync(); out.write(1); }
                        default -> out.close();
                    }
                }
                void main() {
                    %s
                    Maelstrom.serve(node -> node.on(Echo.class, request -> {
                        try {
                            save(node.disk().resolve("n1"), request.echo());
                        } catch (Throwable e) {
                            throw new IllegalStateException(e);
                        }
                        return new EchoOk(request.echo());
                    }));
                }
                """
                        .formatted(Shell.home(), ownThread));
        assertSeesSyncs(
                "node.java",
                "fd none channel reference reflection handle dsync writer rwd set input map "
                        + "provider moved-in not-the-folder not-afterwards");
    }

    @Tag("real")
    @Test
    void thePreloadedLibrary() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                """
                import ctypes, mmap, os, platform, subprocess
                disk, libc = os.environ["MAELSTROM_DISK"], ctypes.CDLL(None)
                os.environ.clear()
                def save(way):
                    path, flags = disk + "/n1", os.O_RDWR | os.O_CREAT | os.O_APPEND
                    fd = os.open(path, flags | (os.O_DSYNC if way == "dsync" else 0))
                    os.write(fd, b"x")
                    if way in ("fsync", "fdatasync"): getattr(os, way)(fd)
                    if way == "sync": os.sync()
                    if way == "syncfs": libc.syncfs(fd)
                    if way == "msync": mmap.mmap(fd, 1).flush()
                    if way == "pwritev": os.pwritev(fd, [b"x"], 0, os.RWF_DSYNC)
                    openat = 257 if platform.machine() == "x86_64" else 56
                    if way == "openat": libc.syscall(openat, -100, path.encode(), flags | os.O_SYNC)
                    if way == "child": subprocess.run(["/bin/sync", path])
                    if way == "not-the-folder": os.fsync(os.open(disk, os.O_RDONLY))
                    if way == "not-afterwards": os.fsync(fd), os.write(fd, b"x")
                """
                        + Python.ECHO.replace("    print(", "    if 'echo' in body: save(body['echo'])\n    print("));
        assertSeesSyncs(
                "python3 node.py",
                "fsync none fdatasync dsync sync syncfs msync pwritev openat child not-the-folder not-afterwards");
    }

    /** Rust gives each thread such a stack, to report an overflow of its usual one. */
    @Tag("real")
    @Test
    void aProgramWithASmallStackForSignals() throws IOException {
        Shell.assumeThereIs("cc");
        Files.writeString(
                folder.resolve("stack.c"),
                """
                #include <signal.h>
                #include <sys/auxv.h>
                #include <sys/mman.h>
                enum { GUARD = 1 << 16 };
                void shrink(void) {
                    size_t frame = getauxval(AT_MINSIGSTKSZ), size = (frame ? frame : 4096) + 2048;
                    char *memory = mmap(0, GUARD + size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
                    mprotect(memory, GUARD, PROT_NONE);
                    sigaltstack(&(stack_t) {.ss_sp = memory + GUARD, .ss_size = size}, 0);
                }
                """);
        Shell.Result built = Shell.in(folder).run("", "cc", "-shared", "-fPIC", "-o", "stack.so", "stack.c");
        assertEquals(0, built.status(), built::toString);
        Files.writeString(
                folder.resolve("node.py"),
                """
                import ctypes, os
                ctypes.CDLL(os.path.dirname(os.path.abspath(__file__)) + "/stack.so").shrink()
                def save(way):
                    fd = os.open(os.environ["MAELSTROM_DISK"] + "/n1", os.O_RDWR | os.O_CREAT | os.O_APPEND)
                    os.write(fd, b"x")
                    if way == "fdatasync": os.fdatasync(fd)
                    if way == "sync": os.sync()
                """
                        + Python.ECHO.replace("    print(", "    if 'echo' in body: save(body['echo'])\n    print("));
        assertSeesSyncs("python3 node.py", "fdatasync none sync");
    }

    @Tag("real")
    @Test
    @Tag("go")
    void goWithThePatchedRuntime() throws IOException {
        Shell.assumeThereIs("go");
        Files.writeString(
                folder.resolve("node.go"),
                """
                package main
                import ("encoding/json"; "os"; "os/exec"; "syscall"; "unsafe")
                func save(disk, way string) {
                    path, flags := disk+"/n1", os.O_RDWR|os.O_CREATE|os.O_APPEND
                    file, _ := os.OpenFile(path, flags, 0600)
                    file.WriteString("x")
                    switch way {
                    case "fsync": file.Sync()
                    case "fdatasync": syscall.Fdatasync(int(file.Fd()))
                    case "raw": syscall.Syscall(syscall.SYS_FSYNC, file.Fd(), 0, 0)
                    case "rawest": syscall.RawSyscall(syscall.SYS_FSYNC, file.Fd(), 0, 0)
                    case "osync": os.OpenFile(path, flags|os.O_SYNC, 0600)
                    case "sync": syscall.Sync()
                    case "msync":
                        page, _ := syscall.Mmap(int(file.Fd()), 0, 1, syscall.PROT_WRITE, syscall.MAP_SHARED)
                        syscall.Syscall(syscall.SYS_MSYNC, uintptr(unsafe.Pointer(&page[0])), 1, syscall.MS_SYNC)
                    case "child": exec.Command("/bin/sync", path).Run()
                    case "not-the-folder": folder, _ := os.Open(disk); folder.Sync()
                    case "not-afterwards": file.Sync(); file.WriteString("x")
                    }
                }
                func main() {
                    disk := os.Getenv("MAELSTROM_DISK")
                    os.Clearenv()
                    var message map[string]any
                    for in := json.NewDecoder(os.Stdin); in.Decode(&message) == nil; {
                        body := message["body"].(map[string]any)
                        if way, isEcho := body["echo"].(string); isEcho {
                            save(disk, way)
                        }
                        body["type"], body["in_reply_to"] = body["type"].(string)+"_ok", body["msg_id"]
                        message["src"], message["dest"] = message["dest"], message["src"]
                        json.NewEncoder(os.Stdout).Encode(message)
                    }
                }
                """);
        assertSeesSyncs(
                "node.go", "fsync none fdatasync raw rawest osync sync msync child not-the-folder not-afterwards");
    }

    @Tag("real")
    @Test
    @Tag("go")
    void aGoProgramWithASyncInAssemblyIsRefused() throws IOException {
        Shell.assumeThereIs("go");
        Path unix = Files.createDirectories(folder.resolve("unix"));
        Files.writeString(folder.resolve("go.mod"), "module golang.org/x/sys\ngo 1.21\n");
        Files.writeString(unix.resolve("unix.go"), "package unix\nfunc Sync() { println() }\n");
        Files.writeString(
                folder.resolve("main.go"),
                """
                package main
                import ("io"; "os"; "golang.org/x/sys/unix")
                func main() { io.ReadAll(os.Stdin); unix.Sync() }
                """);
        Shell.Result result = run("test -w echo --nemesis kill --power-loss --seed 1 --bin .");
        assertEquals(254, result.status(), result::toString);
        assertTrue(result.err().contains("calls unix.Sync"), result::toString);
    }

    @Test
    void aMissingSyncIsShrunkRememberedAndRepeatedOnlyWithTheOption() throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                Files.readString(Path.of(WRITE_AHEAD))
                        .replace("Option.DSYNC", "Option.WRITE")
                        .replace("../Maelstrom", Shell.home() + "/lib/Maelstrom"));
        Shell.Result failed = run("challenge 8 node.java --power-loss --search-seed 1");
        assertEquals(1, failed.status(), failed::toString);
        assertTrue(failed.out().contains("power loss: the file n"), failed::toString);
        String repeat = failed.out().replaceFirst("(?s).*\nRepeat +maelstrom ([^\n]*).*", "$1");
        assertEquals(1, run(repeat).status(), repeat);

        Path scenario = folder.resolve(".maelstrom-failures/node.java/8.scenario");
        assertEquals(1, run("test --scenario " + scenario + " --bin node.java").status());
        assertEquals(0, run("test --scenario " + scenario + " --bin " + WRITE_AHEAD).status());

        Shell.Result without = run("challenge 8 node.java --search-seed 1 --other-runs 1");
        assertEquals(0, without.status(), without::toString);
        assertTrue(without.out().matches("(?s).*\nUnchecked .*--power-loss.*"), without::toString);
        assertTrue(Files.exists(scenario), "a test without the option does not forget it");
        assertFalse(Files.readString(folder.resolve("store/latest/test.edn")).contains("power-loss"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    needs a test that kills | test -w broadcast --nemesis partition --seed 1 --bin
                    needs a test that kills | challenge 3c
                    level 3c has none       | soak 3c --bin
                    level 3c has none       | soak 3c --nemesis all --bin
                    Raise --runs            | soak 2 --nemesis all --runs 5 --bin
                    they begin with run 4   | soak 3c --nemesis pause,kill --runs 3 --bin
                    in real time            | challenge 8 --engine live --bin
                    upstream Maelstrom      | test -w broadcast --nemesis kill --engine jepsen --bin
                    """)
    void whereItWouldSeeNothingItIsRefused(String reason, String command) {
        Shell.Result result = run(command + " " + WRITE_AHEAD + " --power-loss");
        assertEquals(254, result.status(), result::toString);
        assertTrue(result.err().startsWith("--power-loss ") && result.err().contains(reason), result::toString);
    }

    private Shell.Result run(String command) {
        return MaelstromCommand.run(folder, command.split(" "));
    }
}

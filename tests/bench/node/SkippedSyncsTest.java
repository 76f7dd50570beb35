import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.NodeClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No sync of a simulated node reaches the kernel, and its files are as they would be otherwise. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Tag("real")
class SkippedSyncsTest {

    private static final Pattern SYNC = Pattern.compile("sync\\w*\\(.*/n0/.*= 0$|/n0/.*O_D?SYNC|MS_SYNC.*= 0$");

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "new Thread(() -> { }).start();"})
    void inProcessJava(String ownThread) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s/lib/Maelstrom.java
                import static java.nio.file.StandardOpenOption.*;
                record Echo(Object echo) {}
                record EchoOk(Object echo) {}
                void save(Path file) throws IOException {
                    Files.writeString(file, "....", CREATE, SYNC);
                    Files.writeString(file, "t", DSYNC);
                    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rwd")) {
                        access.seek(2);
                        access.write("xt".getBytes(), 0, (int) access.length() - 2);
                        access.getFD().sync();
                    }
                    FileChannel channel = FileChannel.open(file, Set.of(READ, WRITE, SYNC));
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, 4).force().force(1, 2).put(1, (byte) 'e');
                    channel.force(true);
                    channel.close();
                    try {
                        channel.force(true);
                        Files.delete(file);
                    } catch (ClosedChannelException expected) { }
                }
                void main() {
                    %s
                    Maelstrom.serve(node -> node.on(Echo.class, request -> {
                        try {
                            // The parity check starts a real process, whose clock is not the simulator's.
                            if (Math.abs(System.currentTimeMillis() - %dL) < 60_000) {
                                save(node.disk().resolve("file"));
                            }
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                        return new EchoOk(request.echo());
                    }));
                }
                """
                        .formatted(Shell.home(), ownThread, NodeClock.WALL_EPOCH_NANOS / 1_000_000));
        assertSavesWithoutSync("node.java");
    }

    @Test
    void thePreloadedLibrary() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                """
                import mmap, os
                fd = os.open(os.environ["MAELSTROM_DISK"] + "/file", os.O_RDWR | os.O_CREAT | os.O_SYNC)
                os.write(fd, b"text")
                os.fsync(fd), os.fdatasync(fd), mmap.mmap(fd, 4).flush()
                try: os.fsync(0), os.truncate(fd, 0)
                except OSError: pass
                """
                        + Python.ECHO);
        assertSavesWithoutSync("python3 node.py");
    }

    @Test
    void goWithThePatchedRuntime() throws IOException {
        Shell.assumeThereIs("go");
        Files.writeString(
                folder.resolve("node.go"),
                """
                package main
                import ("encoding/json"; "os"; "syscall")
                func main() {
                    file, _ := os.Create(os.Getenv("MAELSTROM_DISK") + "/file")
                    if file.Sync() == nil && syscall.Fdatasync(int(file.Fd())) == nil {
                        file.WriteString("text")
                    }
                    var message map[string]any
                    for in := json.NewDecoder(os.Stdin); in.Decode(&message) == nil; {
                        body := message["body"].(map[string]any)
                        body["type"], body["in_reply_to"] = body["type"].(string)+"_ok", body["msg_id"]
                        message["src"], message["dest"] = message["dest"], message["src"]
                        json.NewEncoder(os.Stdout).Encode(message)
                    }
                }
                """);
        assertSavesWithoutSync("node.go");
    }

    /** Programs that flush a logger commonly ignore EINVAL, which is what fsync(2) gives for a pipe or a device. */
    @ParameterizedTest
    @ValueSource(strings = {"", "--power-loss"})
    void goGetsTheErrorsOfTheRealCall(String option) throws IOException {
        Shell.assumeThereIs("go");
        Files.writeString(
                folder.resolve("node.go"),
                """
                package main
                import ("encoding/json"; "errors"; "log"; "os"; "syscall")
                func expect(what string, got, expected error) {
                    if !errors.Is(got, expected) { log.Fatal(what, ": ", got) }
                }
                func checkSyncs() {
                    device, _ := os.Open(os.DevNull)
                    disk, _ := os.Open(os.Getenv("MAELSTROM_DISK"))
                    _, _, direct := syscall.Syscall(syscall.SYS_FSYNC, 1, 0, 0)
                    expect("stdout", os.Stdout.Sync(), syscall.EINVAL)
                    expect("stderr", syscall.Fdatasync(2), syscall.EINVAL)
                    expect("a direct call", direct, syscall.EINVAL)
                    expect("a device", device.Sync(), syscall.EINVAL)
                    expect("a closed file", syscall.Fsync(999), syscall.EBADF)
                    expect("a folder", disk.Sync(), nil)
                }
                func main() {
                    var message map[string]any
                    for in := json.NewDecoder(os.Stdin); in.Decode(&message) == nil; {
                        body := message["body"].(map[string]any)
                        if body["type"] == "echo" { checkSyncs() }
                        body["type"], body["in_reply_to"] = body["type"].(string)+"_ok", body["msg_id"]
                        message["src"], message["dest"] = message["dest"], message["src"]
                        json.NewEncoder(os.Stdout).Encode(message)
                    }
                }
                """);
        String command =
                "test -w echo --node-count 1 --concurrency 10 --time-limit 10 --nemesis kill"
                        + " --nemesis-interval 3 --engine sim --seed 1 --bin node.go "
                        + option;
        Shell.Result run = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(0, run.status(), run::toString);
    }

    private void assertSavesWithoutSync(String bin) throws IOException {
        Shell.assumeThereIs("strace");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        Shell.Result run =
                Shell.in(folder)
                        .run(
                                "",
                                "strace",
                                "-fy",
                                "--seccomp-bpf",
                                "-o",
                                "calls",
                                "-e",
                                "fsync,fdatasync,msync,openat",
                                "./maelstrom",
                                "test",
                                "-w",
                                "echo",
                                "--node-count",
                                "1",
                                "--time-limit",
                                "1",
                                "--engine",
                                "sim",
                                "--seed",
                                "1",
                                "--bin",
                                bin);
        assertEquals(0, run.status(), run::toString);
        assertEquals("text", Files.readString(folder.resolve("store/latest/disks/n0/file")));
        assertEquals(
                List.of(),
                Files.readAllLines(folder.resolve("calls"), StandardCharsets.ISO_8859_1).stream()
                        .filter(SYNC.asPredicate())
                        .toList());
    }
}

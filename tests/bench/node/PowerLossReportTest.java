import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a test with {@code --power-loss} says about its losses, and about what it has not tested. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class PowerLossReportTest {

    /** The seed 1 spares this name. */
    private static final String SPARED = "store";

    @TempDir private Path folder;

    record Broadcast(long message) {}

    record Read() {}

    /** Writes a broadcast for one node. Its arguments are the way in which it saves a value, and a file's name. */
    private Path writeNode() throws IOException {
        return Files.writeString(
                folder.resolve("node.java"),
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s/lib/Maelstrom.java
                import static java.nio.file.StandardOpenOption.*;
                record Topology() {}
                record TopologyOk() {}
                record Broadcast(long message) {}
                record BroadcastOk() {}
                record Read() {}
                record ReadOk(List<Long> messages) {}
                BroadcastOk save(Path disk, String way, String name, long value) {
                    Path file = disk.resolve(way.equals("scatter") ? name + value : name);
                    try (var out = FileChannel.open(file, CREATE, APPEND)) {
                        out.write(ByteBuffer.wrap(("\\n" + value + ";").getBytes()));
                        if (way.equals("force")) out.force(false);
                        return new BroadcastOk();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
                ReadOk load(Path disk) {
                    List<Long> values = new ArrayList<>();
                    try (var files = Files.list(disk)) {
                        for (Path file : files.sorted().toList()) {
                            for (String line : Files.readAllLines(file)) {
                                if (line.endsWith(";")) values.add(Long.valueOf(line.replace(";", "")));
                            }
                        }
                        return new ReadOk(values);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
                void main(String[] args) {
                    Maelstrom.serve(node -> {
                        node.on(Topology.class, _ -> new TopologyOk());
                        node.on(Broadcast.class, request -> save(node.disk(), args[0], args[1], request.message()));
                        node.on(Read.class, _ -> load(node.disk()));
                    });
                }
                """
                        .formatted(Shell.home()));
    }

    /** A script of this repository, changed so that it finds the helper from any folder. */
    private static String sourceOf(String script) throws IOException {
        return Files.readString(Shell.home().resolve(script))
                .replaceFirst(
                        "//SOURCES \\S+",
                        Matcher.quoteReplacement("//SOURCES " + Shell.home().resolve("lib/Maelstrom.java")));
    }

    private Shell.Result run(String command) {
        return MaelstromCommand.run(folder, command.split(" "));
    }

    private Shell.Result test(String options) throws IOException {
        writeNode();
        return run(
                "test -w broadcast --node-count 1 --time-limit 20 --rate 20 --nemesis kill "
                        + "--nemesis-interval 2 --power-loss --bin node.java "
                        + options);
    }

    @Test
    void aNodeThatNeverSyncsItsOnlyFileFailsEvenIfTheSeedSparesThatName() throws IOException {
        Shell.Result result = test("--seed 1 -- lazy " + SPARED);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains("power loss: the file " + SPARED), result::toString);
    }

    @Test
    void aNodeThatSyncsGetsNoNoteOnASparedName() throws IOException {
        Shell.Result result = test("--seed 1 -- force " + SPARED);
        assertEquals(0, result.status(), result::toString);
        assertFalse(result.out().contains("nsynced data existed in " + SPARED), result::toString);
    }

    @Test
    void theTestKitSparesNoName() throws IOException {
        try (Cluster cluster = Cluster.of(writeNode().toString()).args("lazy", SPARED).powerLoss().start()) {
            cluster.request("n0", new Broadcast(7));
            cluster.restart("n0");
            assertEquals("[]", cluster.request("n0", new Read()).path("messages").toString());
        }
    }

    /** The example writes with DSYNC. If it calls force instead, a kill can land between the write and the sync. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tornWritesStayUncheckedUnlessARunHasTornOne(boolean callsForce) throws IOException {
        String source = sourceOf("lib/examples/write_ahead.java");
        String force = "Option.WRITE); try (var out = FileChannel.open(file)) { out.force(false); }";
        Files.writeString(folder.resolve("node.java"), callsForce ? source.replace("Option.DSYNC);", force) : source);
        Shell.Result result = run("challenge 8 node.java --power-loss --search-seed 1 --other-runs 60");
        assertEquals(0, result.status(), result::toString);
        assertEquals(!callsForce, result.out().matches("(?s).*\\nUnchecked .*torn\\s+writes.*"), result::toString);
    }

    @Test
    void theLossesOfOneRestartAreOneStep() throws IOException {
        Shell.Result result = test("--require safety --seed 1 -- scatter v");
        assertEquals(1, result.status(), result::toString);
        List<String> times =
                Pattern.compile("(\\S+) +n0 +power loss: ")
                        .matcher(result.out())
                        .results()
                        .map(step -> step.group(1))
                        .toList();
        assertEquals(times.stream().distinct().toList(), times, result::toString);
        assertTrue(result.out().matches("(?s).*power loss: \\d+ files have lost.*"), result::toString);
        assertFalse(result.out().contains("nsynced data existed"), result::toString);
    }

    @Test
    void aHeaderForALevelWithoutKillsAffectsOnlyThatLevel() throws IOException {
        Files.writeString(folder.resolve("echo.java"), "// test 1: --power-loss\n" + sourceOf("echo.java"));
        Files.writeString(folder.resolve("unique_ids.java"), sourceOf("unique_ids.java"));
        Shell.Result scorecard = run("scorecard . --engine sim");
        assertTrue(scorecard.out().contains("echo.java, line 1: --power-loss"), scorecard::toString);
        assertTrue(scorecard.out().contains("?1 ✓2"), scorecard::toString);

        for (String command : List.of("challenge 1 echo.java", "soak 1 echo.java")) {
            Shell.Result refused = run(command);
            assertEquals(254, refused.status(), refused::toString);
            assertTrue(refused.toString().contains("echo.java, line 1: --power-loss"), refused::toString);
        }
    }

    /** The node crashes if it finds many pins. They lie beside the folder for its reports. */
    @Tag("real")
    @Test
    void aProcessDoesNotKeepItsReplacedFilesButMayLinkAnOpenOne() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                """
                import os
                disk, pins = os.environ["MAELSTROM_DISK"], os.environ["VIRTUAL_TIME_SYNCS"] + "/../pins"
                def synced(path, flags):
                    fd = os.open(path, os.O_WRONLY | flags)
                    os.write(fd, b"x")
                    os.fsync(fd)
                    return fd
                replaced = synced(disk + "/state", os.O_CREAT)
                try: unnamed = synced(disk, os.O_TMPFILE)
                except OSError: unnamed = synced(disk + "/named", os.O_CREAT) # not every file system has the flag
                def save(way):
                    os.close(synced(disk + "/new", os.O_CREAT))
                    os.rename(disk + "/new", disk + "/state")
                    os.fsync(replaced)
                    assert len(os.listdir(pins)) < 10
                    if way == "link":
                        os.link(str(unnamed), disk + "/n1", src_dir_fd=os.open("/proc/self/fd", os.O_RDONLY))
                """
                        + Python.ECHO.replace("    print(", "    if 'echo' in body: save(body['echo'])\n    print("));
        String saves =
                IntStream.rangeClosed(1, 30)
                        .mapToObj("%d s n0 echo \"save\"\n"::formatted)
                        .collect(Collectors.joining());
        Files.writeString(
                folder.resolve("saves.scenario"),
                "test -w echo --nodes n0 --power-loss --seed 1\n----\n"
                        + saves
                        + "40 s n0 echo \"link\"\n41 s kill n0\n42 s restart\n43 s n0 echo \"save\"\n");
        Shell.Result result =
                MaelstromCommand.run(folder, "test", "--scenario", "saves.scenario", "--bin", "python3 node.py");
        assertEquals(0, result.status(), result::toString);
        assertEquals("x", Files.readString(folder.resolve("store/latest/disks/n0/n1")));
    }
}

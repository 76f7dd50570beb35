import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.node.LossyDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The model of a power failure. */
class LossyDiskTest {

    private static final int SEEDS = 40;

    @TempDir
    private Path root;
    private Path folder;

    private interface Life {
        void live(LossyDisk disk) throws IOException;
    }

    private Path append(String name, int bytes) throws IOException {
        return Files.write(folder.resolve(name), new byte[bytes], CREATE, APPEND);
    }

    /** The lengths that the file {@code log} can have after a life and a power failure. */
    private SortedSet<Long> lengthsAfter(Life life) throws IOException {
        SortedSet<Long> lengths = new TreeSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            folder = Files.createTempDirectory(root, "n");
            LossyDisk disk = new LossyDisk(folder, seed, () -> 0);
            life.live(disk);
            disk.powerOn("n0");
            lengths.add(Files.size(folder.resolve("log")));
            assertEquals(List.of(), disk.powerOn("n0"), "what has survived once is on the disk");
        }
        return lengths;
    }

    @Test
    void aFileKeepsWhatWasSyncedAndAnyPartOfTheRest() throws IOException {
        SortedSet<Long> lengths = lengthsAfter(disk -> {
            disk.sync(disk.find(append("log", 10)).orElseThrow());
            append("log", 90);
        });
        assertEquals(List.of(10L, 100L), List.of(lengths.first(), lengths.last()));
        assertTrue(lengths.size() > 5, lengths::toString);
    }

    @Test
    void aSyncMovesWithItsFileAndEndsWithIt() throws IOException {
        assertEquals(Set.of(10L), lengthsAfter(disk -> {
            disk.sync(disk.find(append("new", 10)).orElseThrow());
            Files.move(folder.resolve("new"), folder.resolve("log"));
        }));
        assertEquals(0, lengthsAfter(disk -> {
            disk.sync(disk.find(append("log", 10)).orElseThrow());
            Files.delete(folder.resolve("log"));
            append("log", 10);
        }).first());
    }

    @Test
    void nothingIsLostOfAFileThatSyncsEachWriteOrInDoubt() throws IOException {
        for (Life life : List.<Life>of(disk -> disk.syncEachWrite(disk.find(append("log", 0)).orElseThrow()),
                LossyDisk::distrust)) {
            assertEquals(Set.of(10L), lengthsAfter(disk -> {
                life.live(disk);
                append("log", 10);
            }));
        }
    }

    @Test
    void aFileLosesItsEndOnceWhateverItsNamesAndRights() throws IOException {
        folder = Files.createDirectory(root.resolve("n0"));
        LossyDisk disk = new LossyDisk(folder, 1, () -> 7);
        disk.sync(disk.find(append("n1", 10)).orElseThrow());
        Path log = Files.createLink(folder.resolve("other"), append("n1", 90));
        Files.setPosixFilePermissions(log, Set.of(PosixFilePermission.OWNER_READ));
        assertEquals(List.of(new Event.PowerLoss("n0", "n1", 90, 10, OptionalLong.of(7))), disk.powerOn("n0"));
        assertEquals(Set.of(PosixFilePermission.OWNER_READ), Files.getPosixFilePermissions(log));
        assertFalse(disk.hasGuessed());
    }
}

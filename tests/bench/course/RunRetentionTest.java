import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.course.RunRetention;
import bench.report.StoredRun;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which runs {@code maelstrom watch} keeps. Each step uses a new object, as after a restart. */
class RunRetentionTest {

    @TempDir private Path folder;

    @Test
    void theLastRunsTheBestOfEachLevelAndForeignRunsStay() throws IOException {
        Set<Path> kept = new HashSet<>(Set.of(Store.create(folder, "broadcast").folder()));
        kept.add(Files.move(ownRun(0), folder.resolve("store/broadcast/0-renamed")));
        pass(ownRun(0), "3b", 9);
        kept.add(pass(ownRun(0), "3b", 2));
        pass(ownRun(0), "3b", 4);
        kept.add(pass(ownRun(0), "3c", 30));
        Path shown = ownRun(0);
        kept.add(shown);
        ownRun(0);
        for (int i = 0; i < 5; i++) {
            kept.add(ownRun(0));
        }
        assertEquals(kept, prune(Optional.of(shown)));
    }

    @Test
    void aRunThatWasMovedOrHasFilesOfTheUserStaysWhole() throws IOException {
        Path moved = ownRun(0);
        Path keep = Files.createDirectory(folder.resolve("store/keep"));
        Set<Path> kept = new HashSet<>(Set.of(Files.move(moved, keep.resolve(moved.getFileName()))));
        for (String name : List.of("notes.txt", "node-logs/before-fix.log")) {
            Path run = ownRun(0);
            Files.writeString(run.resolve(name), "mine");
            kept.add(run);
        }
        for (String name : List.of("shrunk.scenario", "node-logs/n7.log")) {
            Path edited = ownRun(0);
            Files.writeString(edited.resolve("shrunk.scenario"), "ours");
            OwnedRun.writeManifest(edited);
            Files.setLastModifiedTime(Files.writeString(edited.resolve(name), "mine"), FileTime.fromMillis(0));
            kept.add(edited);
        }
        Path restored = ownRun(0);
        OwnedRun.writeManifest(restored);
        Files.setLastModifiedTime(restored.resolve("journal.jsonl"), FileTime.from(Instant.now().plusSeconds(60)));
        for (int i = 0; i < 5; i++) {
            kept.add(ownRun(0));
        }
        assertEquals(kept, prune(Optional.empty()));
        assertEquals(kept.size(), kept.stream().filter(run -> Files.exists(run.resolve("journal.jsonl"))).count());
    }

    @Test
    void fewerLargeRunsStay() throws IOException {
        Path best = pass(ownRun(40), "3b", 2);
        ownRun(40);
        Path newest = ownRun(70);
        assertEquals(Set.of(best, newest), prune(Optional.empty()));
        assertFalse(Files.exists(best.resolve("journal.jsonl")));
    }

    private Path ownRun(int megabytes) throws IOException {
        Store store = Store.create(folder, "broadcast");
        store.markDisposable();
        try (RandomAccessFile journal = new RandomAccessFile(store.journal().toFile(), "rw")) {
            journal.setLength(megabytes * 1_000_000L);
        }
        return store.folder();
    }

    private Path pass(Path run, String level, int messages) throws IOException {
        Files.writeString(run.resolve("results.edn"), "{:net {:servers {:msgs-per-op " + messages + "}}}");
        new RunRetention(folder.resolve("store")).markPassed(run, level);
        return run;
    }

    private Set<Path> prune(Optional<Path> shown) {
        new RunRetention(folder.resolve("store")).prune(shown);
        return StoredRun.allIn(folder.resolve("store")).stream().map(StoredRun::folder).collect(Collectors.toSet());
    }
}

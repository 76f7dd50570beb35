package bench.course;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.report.StoredRun;
import bench.run.result.Figures;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;

/**
 * Limits what {@code maelstrom watch} leaves in {@code store/} to its last few runs and the best run of each level.
 *
 * <p>It touches only {@linkplain Store#isDisposable disposable} runs. All state is in the runs' folders, so it survives
 * a restart.
 */
public record RunRetention(Path store) {

    /** A failing test can store several runs: the official one, a randomized one, and a shrunk one. */
    private static final int MAX_RECENT_RUNS = 5;

    /** With the best runs of all levels, the store should stay below 200 MB. */
    private static final long MAX_RECENT_BYTES = 60_000_000;

    /** A best run above this size loses its journal and logs, which are most of it, once it is no longer recent. */
    private static final long MAX_BEST_BYTES = 5_000_000;

    /** The best run of a level is marked by an empty file in its folder, such as {@code .best-of-3d}. */
    private static final String BEST_MARK_PREFIX = ".best-of-";

    private static final Comparator<Figures> BEST_FIRST =
            Comparator.comparing(Figures::msgsPerOp, Comparator.nullsLast(Double::compare))
                    .thenComparing(Figures::medianMillis, Comparator.nullsLast(Double::compare));

    /** Makes a run the best of its level, unless an earlier one has fewer messages, or as many and a lower latency. */
    public void markPassed(Path run, String level) throws IOException {
        String mark = BEST_MARK_PREFIX + level;
        Files.writeString(run.resolve(mark), "");
        List<Path> ranked =
                disposableRuns().stream()
                        .filter(candidate -> Files.exists(candidate.resolve(mark)))
                        .sorted(Comparator.comparing(RunRetention::metrics, BEST_FIRST))
                        .toList();
        ranked.stream().skip(1).forEach(beaten -> FileTree.delete(beaten.resolve(mark)));
    }

    /**
     * Deletes the runs that are neither recent nor the best of a level, and trims large best runs.
     *
     * @param shown the run whose result is on the screen, which stays whatever its age and size
     */
    public void prune(Optional<Path> shown) {
        int count = 0;
        long totalBytes = 0;
        for (Path run : disposableRuns()) {
            long bytes = FileTree.size(run);
            count++;
            totalBytes += bytes;
            boolean isRecent = count == 1 || (count <= MAX_RECENT_RUNS && totalBytes <= MAX_RECENT_BYTES);
            if (isRecent || shown.equals(Optional.of(run))) {
                continue;
            }
            if (!isBest(run)) {
                OwnedRun.ifOwned(run).ifPresent(OwnedRun::delete);
            } else if (bytes > MAX_BEST_BYTES) {
                OwnedRun.ifOwned(run).ifPresent(OwnedRun::deleteJournalAndLogs);
            }
        }
    }

    /** Whether {@code watch} keeps this run as the best of a level. */
    public static boolean isBest(Path run) {
        return FileTree.children(run).anyMatch(file -> file.getFileName().toString().startsWith(BEST_MARK_PREFIX));
    }

    /** Returns the folders of the runs that this class may delete, newest first. */
    private List<Path> disposableRuns() {
        return StoredRun.allIn(store).stream()
                .map(StoredRun::folder)
                .filter(Store::isDisposable)
                .filter(OwnedRun::isAtOriginalPath)
                .toList();
    }

    private static Figures metrics(Path run) {
        try {
            return Figures.of(Optional.of(run));
        } catch (IOException | LenientText.Unreadable e) {
            return Figures.NONE; // a damaged run ranks last
        }
    }
}

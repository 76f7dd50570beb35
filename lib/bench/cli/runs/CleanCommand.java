package bench.cli.runs;

import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.io.FileTree;
import bench.base.text.Nouns;
import bench.cli.Subcommand;
import bench.cli.print.Page;
import bench.course.RunRetention;
import bench.report.StoredRun;
import bench.run.storage.OwnedRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code maelstrom clean}: deletes old runs from {@code store/}, where they can take hundreds of MB. */
@Command(
        name = "clean",
        description = {
            "Deletes all but the newest runs in store/, and prints their size on disk.",
            "It also keeps the best passes of watch, and runs that you have renamed or added files to."
        })
public final class CleanCommand extends Subcommand {

    /** An incomplete run that has written a file within this time may still be running, and is not deleted. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(10);

    private static final double BYTES_PER_MB = 1e6;

    @Option(
            names = "--keep",
            paramLabel = "NUMBER",
            defaultValue = "10",
            description = "How many runs to keep. Default: ${DEFAULT-VALUE}.")
    private int runsToKeep;

    @Override
    public Integer call() {
        requireRange("--keep", runsToKeep, 0, Integer.MAX_VALUE);

        // A run that the user has renamed or moved is left alone, and is not counted.
        List<StoredRun> newestFirst =
                StoredRun.allIn(context().resolve("store")).stream()
                        .filter(run -> OwnedRun.isAtOriginalPath(run.folder()))
                        .toList();
        List<Path> oldRuns =
                newestFirst.stream().skip(runsToKeep).filter(CleanCommand::hasEnded).map(StoredRun::folder).toList();
        List<OwnedRun> toDelete = deletableAmong(oldRuns);

        String deleted = describe(toDelete.stream().map(OwnedRun::folder).toList()); // measured while they exist
        toDelete.forEach(OwnedRun::delete);

        List<Path> remaining = newestFirst.stream().map(StoredRun::folder).filter(Files::exists).toList();
        Page.Builder page = Page.builder().fact("Deleted", deleted).fact("Kept", describe(remaining));
        if (toDelete.size() < oldRuns.size()) {
            String spared = Nouns.count(oldRuns.size() - toDelete.size(), "old run");
            page.note("that includes " + spared + " with your own files, or with a level's best result");
        }
        page.print(context().out());
        return ExitCode.OK;
    }

    /** Returns the runs that are not the best run of a level, and to which the user has added no files. */
    private static List<OwnedRun> deletableAmong(List<Path> runs) {
        return runs.stream()
                .filter(run -> !RunRetention.isBest(run))
                .flatMap(run -> OwnedRun.ifOwned(run).stream())
                .toList();
    }

    /** Whether a run is complete, or has written nothing for so long that its process has probably died. */
    private static boolean hasEnded(StoredRun run) {
        if (run.isComplete()) {
            return true;
        }
        Instant cutoff = Instant.now().minus(MAX_SILENCE);
        return filesOf(run).stream().allMatch(file -> Instant.ofEpochMilli(file.lastModified()).isBefore(cutoff));
    }

    private static List<File> filesOf(StoredRun run) {
        try (Stream<Path> paths = Files.walk(run.folder())) {
            return paths.map(Path::toFile).filter(File::isFile).toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // another process is deleting the run, or another user owns it
        }
    }

    /** Returns the number and the total size of some runs, such as {@code 3 runs, 12.5 MB}. */
    private static String describe(List<Path> runs) {
        long bytes = runs.stream().mapToLong(FileTree::size).sum();
        return "%s, %.1f MB".formatted(Nouns.count(runs.size(), "run"), bytes / BYTES_PER_MB);
    }
}

package bench.cli.runs;

import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.io.FileTree;
import bench.base.text.Nouns;
import bench.cli.Subcommand;
import bench.course.RunRetention;
import bench.report.StoredRun;
import bench.run.storage.OwnedRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code maelstrom clean}: deletes old runs, which can take hundreds of MB. */
@Command(
        name = "clean",
        description = {
            "Deletes all but the newest runs in store/, and prints their size on disk.",
            "It also keeps the best passes of watch, and runs that you have renamed or added files to."
        })
public final class CleanCommand extends Subcommand {

    /** A run without an end that wrote something so recently may still go on. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(10);

    @Option(
            names = "--keep",
            paramLabel = "NUMBER",
            defaultValue = "10",
            description = "How many runs to keep. Default: ${DEFAULT-VALUE}.")
    private int kept;

    @Override
    public Integer call() {
        requireRange("--keep", kept, 0, Integer.MAX_VALUE);
        List<StoredRun> runs =
                StoredRun.allIn(context().resolve("store")).stream()
                        .filter(run -> OwnedRun.isInPlace(run.folder()))
                        .toList();
        List<Path> old = runs.stream().skip(kept).filter(CleanCommand::isOver).map(StoredRun::folder).toList();
        List<OwnedRun> deleted =
                old.stream()
                        .filter(run -> !RunRetention.isBest(run))
                        .flatMap(run -> OwnedRun.at(run).stream())
                        .toList();
        String oldOnes = describe(deleted.stream().map(OwnedRun::folder).toList());
        deleted.forEach(OwnedRun::delete);
        context().out().println("Deleted     " + oldOnes);
        context()
                .out()
                .println(
                        "Kept        " + describe(runs.stream().map(StoredRun::folder).filter(Files::exists).toList()));
        if (deleted.size() < old.size()) {
            context()
                    .out()
                    .println(
                            "Note        that includes %s with your own files, or with a level's best result"
                                    .formatted(Nouns.count(old.size() - deleted.size(), "old run")));
        }
        return ExitCode.OK;
    }

    private static boolean isOver(StoredRun run) {
        Instant silent = Instant.now().minus(LONGEST_SILENCE);
        return run.isComplete()
                || files(run).map(File::lastModified).map(Instant::ofEpochMilli).allMatch(silent::isAfter);
    }

    private static String describe(List<Path> runs) {
        long bytes = runs.stream().mapToLong(FileTree::size).sum();
        return "%s, %.1f MB".formatted(Nouns.count(runs.size(), "run"), bytes / 1e6);
    }

    private static Stream<File> files(StoredRun run) {
        try (Stream<Path> files = Files.walk(run.folder())) {
            return files.map(Path::toFile).filter(File::isFile).toList().stream();
        } catch (IOException | UncheckedIOException e) {
            return Stream.of(); // somebody else deletes it, or owns it
        }
    }
}

package bench.cli.runs;

import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.io.FileTree;
import bench.base.text.Nouns;
import bench.cli.Subcommand;
import bench.report.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code maelstrom clean}: deletes old runs, which can take hundreds of MB. */
@Command(name = "clean", description = "Deletes all but the newest runs in store/, and prints their size on disk.")
public final class CleanCommand extends Subcommand {

    /** What a run's folder is called. Somebody may keep other things in {@code store/}. */
    private static final Pattern TIME = Pattern.compile("\\d{8}T\\d{6}\\b.*");

    /** A run without an end that wrote something so recently may still go on. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(10);

    @Option(names = "--keep", paramLabel = "NUMBER", defaultValue = "10",
            description = "How many runs to keep. Default: ${DEFAULT-VALUE}.")
    private int kept;

    @Override
    public Integer call() throws IOException {
        requireRange("--keep", kept, 0, Integer.MAX_VALUE);
        Path store = context().resolve("store");
        List<StoredRun> runs = StoredRun.allIn(store).stream().filter(run -> TIME.matcher(run.name()).matches())
                .toList();
        List<StoredRun> old = runs.stream().skip(kept).filter(CleanCommand::isOver).toList();
        String oldOnes = describe(old);
        old.forEach(run -> FileTree.delete(run.folder()));
        deleteDeadLinks(store);
        context().out().println("Deleted     " + oldOnes);
        context().out().println("Kept        " + describe(runs.stream().filter(run -> Files.exists(run.folder()))
                .toList()));
        return ExitCode.OK;
    }

    private static boolean isOver(StoredRun run) {
        Instant silent = Instant.now().minus(LONGEST_SILENCE);
        return run.isComplete() || files(run).map(File::lastModified).map(Instant::ofEpochMilli)
                .allMatch(silent::isAfter);
    }

    private static String describe(List<StoredRun> runs) {
        long bytes = runs.stream().flatMap(CleanCommand::files).mapToLong(File::length).sum();
        return "%s, %.1f MB".formatted(Nouns.count(runs.size(), "run"), bytes / 1e6);
    }

    private static Stream<File> files(StoredRun run) {
        try (Stream<Path> files = Files.walk(run.folder())) {
            return files.map(Path::toFile).filter(File::isFile).toList().stream();
        } catch (IOException | UncheckedIOException e) {
            return Stream.of(); // somebody else deletes it, or owns it
        }
    }

    /** {@code store/latest} and the like, which lead to a run. */
    private static void deleteDeadLinks(Path store) throws IOException {
        try (Stream<Path> links = Files.isDirectory(store) ? Files.walk(store, 2) : Stream.of()) {
            for (Path link : links.filter(Files::isSymbolicLink).filter(Files::notExists).toList()) {
                Files.delete(link);
            }
        } catch (UncheckedIOException e) {
            // Nobody may look into a folder, such as one that root has made.
        }
    }
}

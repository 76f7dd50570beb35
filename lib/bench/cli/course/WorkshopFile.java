package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.OwnTest;
import bench.course.Progress;
import bench.course.WorkloadPage;
import bench.program.BinParser;
import bench.program.ShellWords;

/**
 * A learner's file in a workshop folder, whose test line is still that of its starter. That line stays the same while
 * the learner goes from level to level, so it does not say what the file must pass now.
 *
 * @param levels those that the file is for, in the order of the course
 */
public record WorkshopFile(Path path, List<Challenge> levels) {
    /** Returns such a file, if {@code --bin} names one, alone or in a command. */
    public static Optional<WorkshopFile> in(String bin, Context context) throws IOException {
        if (!WorkshopFolder.isMarked(context.absoluteFolder())) {
            return Optional.empty();
        }
        List<String> words = BinParser.isCommand(bin, context) ? ShellWords.split(bin) : List.of(bin.strip());
        for (Path file : words.stream().map(context::resolve).filter(Files::isRegularFile).toList()) {
            Optional<OwnTest> testLine =
                    Files.isReadable(file) ? OwnTest.of(context.home(), List.of(file)) : Optional.empty();
            if (testLine.isPresent()) {
                return workloadOfStarter(testLine.get().options())
                        .map(workload -> new WorkshopFile(file, levelsOf(file, workload)))
                        .filter(found -> !found.levels.isEmpty());
            }
        }
        return Optional.empty();
    }

    /** Returns the workload whose starter has exactly these options in its test line. */
    private static Optional<String> workloadOfStarter(List<String> options) {
        return new Arguments(options)
                .value("-w")
                .flatMap(WorkloadPage::of)
                .filter(page -> ShellWords.split(String.join(" ", page.test())).equals(options))
                .map(WorkloadPage::workload);
    }

    /** Returns the levels that {@code watch} tests with this file, or for any other name all levels of the workload. */
    private static List<Challenge> levelsOf(Path file, String workload) {
        List<Challenge> all = Catalogue.levels().stream().filter(level -> level.workload().equals(workload)).toList();
        String name = file.getFileName().toString();
        List<Challenge> named = all.stream().filter(level -> name.startsWith(level.baseName() + ".")).toList();
        return named.isEmpty() ? all : named;
    }

    /**
     * Returns the file's first level that is not passed yet, or else its last. A level beyond fly.io's counts only once
     * the learner has got there, or if the file has no other.
     */
    public Challenge currentLevel(Progress progress) {
        boolean isBeyond = progress.passed().containsKey(Catalogue.LAST_OF_FLY_IO) || !levels.getFirst().isFlyIos();
        List<Challenge> reached = levels.stream().filter(level -> isBeyond || level.isFlyIos()).toList();
        return reached.stream()
                .filter(level -> !progress.passed().containsKey(level.level()))
                .findFirst()
                .orElse(reached.getLast());
    }
}

package bench.course;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.verify.TestSpec;

/** Writes the {@code maelstrom challenge} command that tests a program on a level, for the user to copy. */
public record LevelCommand(Context context, Challenge level) {

    /**
     * Returns the command to suggest for testing the leader elections of a Raft node, or empty if no level has this
     * workload.
     *
     * <p>All levels of a workload test elections in the same way, so any of them would do. The first choice is the
     * level that the user tried last, and the second choice is a level that has hints for Raft.
     */
    public static Optional<LevelCommand> forElections(Context context, String workload, Progress progress) {
        // False sorts before true, so each key is false for the preferred level.
        Comparator<Challenge> lastTriedFirst = Comparator.comparing(level -> !level.level().equals(progress.last()));
        Comparator<Challenge> raftHintsFirst = Comparator.comparing(level -> !Lesson.existsForRaft(level.level()));

        return Catalogue.levels().stream()
                .filter(level -> level.workload().equals(workload))
                .min(lastTriedFirst.thenComparing(raftHintsFirst))
                .map(level -> new LevelCommand(context, level));
    }

    /**
     * Returns the arguments that follow {@code maelstrom}, such as {@code challenge 3c broadcast.java --seed 7}. The
     * arguments for the nodes are left out if a {@link LevelHeader} comment in the program already supplies them.
     *
     * @param runOptions the options that select particular runs of the level, such as a seed
     */
    public List<String> arguments(TestSpec spec, List<String> runOptions) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("challenge", level.level(), spec.bin()));
        List<String> addedChecks = LevelHeader.of(spec.options(), List.of()).options();
        arguments.addAll(addedChecks);
        arguments.addAll(runOptions);

        List<String> nodeArgsInHeader = level.headerOf(context, spec.bin()).args();
        if (!spec.args().equals(nodeArgsInHeader)) {
            arguments.add("--");
            arguments.addAll(spec.args());
        }
        return arguments;
    }
}

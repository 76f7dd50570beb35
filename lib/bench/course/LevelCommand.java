package bench.course;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.verify.TestSpec;

/** Writes the {@code challenge} command that tests a program on a level. */
public record LevelCommand(Context context, Challenge level) {

    /**
     * The command for the elections of a Raft, which every level of its workload tests alike. It has the level that
     * was tried last, or else one with hints for Raft. Empty if no level has this workload.
     */
    public static Optional<LevelCommand> forElections(Context context, String workload, Progress progress) {
        Comparator<Challenge> bestFirst =
                Comparator.comparing((Challenge level) -> !level.level().equals(progress.last()))
                        .thenComparing(level -> !Lesson.of(level.level(), true).isRaft());
        return Catalogue.levels().stream()
                .filter(level -> level.workload().equals(workload))
                .min(bestFirst)
                .map(level -> new LevelCommand(context, level));
    }

    /**
     * The arguments after {@code maelstrom}. Those of the nodes are left out if the program's header gives the same.
     *
     * @param choice the options that choose among the runs of the level
     */
    public List<String> arguments(TestSpec spec, List<String> choice) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("challenge", level.level(), spec.bin()));
        arguments.addAll(LevelHeader.of(spec.options(), List.of()).options());
        arguments.addAll(choice);
        if (!spec.args().equals(level.headerOf(context, spec.bin()).args())) {
            arguments.add("--");
            arguments.addAll(spec.args());
        }
        return arguments;
    }
}

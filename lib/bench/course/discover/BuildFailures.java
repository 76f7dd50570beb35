package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.discover.FoundProgram;

/** Remembers which projects of a repository have failed to build, and why. */
final class BuildFailures {

    private final Context context;
    private final Notes notes;
    private final List<Failure> failures = new ArrayList<>();

    private record Failure(Path project, Predicate<FoundProgram> mayNeedBuild, String error) {

        boolean affects(FoundProgram program) {
            return program.file().startsWith(project) && mayNeedBuild.test(program);
        }
    }

    BuildFailures(Context context, Notes notes) {
        this.context = context;
        this.notes = notes;
    }

    /**
     * Records that the project of a manifest has failed to build, and adds a note for the user.
     *
     * @param mayNeedBuild selects those programs in the project's folder that may depend on the build. A Python script
     *     beside a broken {@code pom.xml} does not, for example
     */
    void add(Path manifest, Predicate<FoundProgram> mayNeedBuild, String error) {
        String shownError = context.shown(error);
        failures.add(new Failure(manifest.getParent(), mayNeedBuild, "Its project does not build: " + shownError));
        notes.add("%s could not be built: %s".formatted(context.shown(manifest), shownError));
    }

    /** Whether any build has failed. */
    boolean hasAny() {
        return !failures.isEmpty();
    }

    /** Returns the error of the build that this program needs, if that build has failed. */
    Optional<String> errorOf(FoundProgram program) {
        return failures.stream().filter(failure -> failure.affects(program)).map(Failure::error).findFirst();
    }
}

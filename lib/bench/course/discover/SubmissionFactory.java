package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.program.ExecDiagnostics;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;

/**
 * Turns the programs that were chosen for testing into {@link Submission}s. A program that cannot be started gets the
 * reason as its refusal, which saves a test for each of its levels.
 *
 * @param top the root of the repository
 */
record SubmissionFactory(
        Context context,
        Path top,
        BuildFailures buildFailures,
        StartChecker startChecker,
        StartProblems startProblems) {

    /** Creates the submissions, each with the command that is known to work, or with the reason why none does. */
    List<Submission> create(Map<FoundProgram, List<Challenge>> levels) throws InterruptedException {
        Map<FoundProgram, List<Challenge>> runnableLevels = new LinkedHashMap<>();
        Map<FoundProgram, String> refusals = new HashMap<>();
        for (FoundProgram program : levels.keySet()) {
            FoundProgram runnable = startChecker.cachedResult(program).workingProgram().orElse(program);
            runnableLevels.put(runnable, levels.get(program));
            whyNotRunnable(program).ifPresent(reason -> refusals.put(runnable, reason));
        }
        return Submission.listOf(top, runnableLevels, refusals);
    }

    /** Returns why a program cannot be started at all, or empty if no reason is known. This may start the program. */
    private Optional<String> whyNotRunnable(FoundProgram program) throws InterruptedException {
        // A binary for another system is treated like a failed build.
        Optional<String> buildError =
                buildFailures.errorOf(program).or(() -> ExecDiagnostics.platformMismatch(program.file(), context));

        // Such a program may work all the same, for example because of an earlier build, so it is tried.
        StartChecker.Result start =
                buildError.isPresent() ? startChecker.check(program) : startChecker.cachedResult(program);
        if (start.answersInit()) {
            return Optional.empty();
        }
        if (start.isLibrary() && program.kind() == Kind.SCRIPT_OR_MODULE && !NodeRecognizer.isLikelyNode(program)) {
            return Optional.of("It ends without reading a message, so it may be a library.");
        }
        if (buildError.isPresent()) {
            return buildError;
        }
        Optional<String> commandProblem = startProblems.checkCommand(program);
        return commandProblem.isPresent() ? commandProblem : start.error().map(error -> "It " + error);
    }
}

package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.shell.Words;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.print.TestResult;
import bench.cli.test.TestProcess;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.Program;
import bench.program.go.GoSideEffects;

/** Runs {@code maelstrom challenge} for one program of a scorecard, at any of its levels. */
final class SubmissionRunner {
    private final Builder builder;
    private final TestProcess processes;
    private final Submission submission;
    private final Path top;
    private final List<String> options;
    private Boolean isIsolated;

    /** Why the program could not be run at an earlier level. The reason is the same at all others. */
    private volatile Optional<TestResult> refusal;

    /**
     * @param top     the folder in which the commands run
     * @param options are added to each command
     */
    SubmissionRunner(Builder builder, TestProcess processes, Submission submission, Path top, List<String> options) {
        this.builder = builder;
        this.processes = processes;
        this.submission = submission;
        this.top = top;
        this.options = options;
        this.refusal = submission.refusedAt(submission.levels().getFirst(), submission.shown());
    }

    LevelScheduler.Test at(Challenge level) {
        return new LevelScheduler.Test() {
            @Override
            public boolean isIsolated() throws IOException {
                return refusal.isEmpty() && hasNoSideEffects();
            }

            @Override
            public TestResult run() throws IOException, InterruptedException {
                return refusal.isPresent() ? refusal.get().as(level.level()) : test(level);
            }
        };
    }

    /** A Java script runs inside the bench's JVM and can break it, so its test gets a process of its own. */
    private TestResult test(Challenge level) throws IOException, InterruptedException {
        Words command = new Words(submission.challenge(level, top)).with(options);
        TestResult result = submission.file().toString().endsWith(".java")
                ? processes.run(top, command, TestProcess.FOREVER, level.level(), submission.shown())
                : processes.runInThisJvm(top, command, level.level(), submission.shown());
        if (result.engine().isEmpty()) {
            refusal = Optional.of(result);
        }
        return result;
    }

    /** Only a Go program can be known to have none. Its tests use the same build. */
    private synchronized boolean hasNoSideEffects() throws IOException {
        if (isIsolated == null) {
            Context quiet = builder.context().in(top).printingErrorsTo(OutputStream.nullOutputStream());
            try {
                isIsolated = Program.parse(submission.binIn(top), quiet) instanceof Program.GoPackage source
                        && !GoSideEffects.arePossible(PatchedGoBuild.onPath(quiet, builder.cache()).build(source));
            } catch (BuildException | GoPatchException e) {
                isIsolated = false; // its test reports the reason
            }
        }
        return isIsolated;
    }
}

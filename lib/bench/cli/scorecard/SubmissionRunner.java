package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.shell.Words;
import bench.cli.test.TestProcess;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.course.grade.LevelScheduler;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.program.BuildException;
import bench.program.BuildMemo;
import bench.program.Builder;
import bench.program.Program;
import bench.program.go.GoSideEffects;
import bench.verify.TestResult;

/** Runs {@code maelstrom challenge} for one program of a scorecard, at any of its levels. */
final class SubmissionRunner {
    private final Builder builder;
    private final TestProcess processes;
    private final Submission submission;
    private final Path top;
    private final List<String> options;
    private final BuildMemo builds = BuildMemo.ofFixedSources();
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
            public TestResult run(Runnable becomeAlone) throws IOException, InterruptedException {
                TestResult result = refusal.isPresent() ? refusal.get().as(level.level()) : test(level, becomeAlone);
                refusal = result.engine().isEmpty() ? Optional.of(result) : refusal;
                return result;
            }
        };
    }

    /** A test gets a process of its own for a Java script, which could break this JVM, or if it needs a whole heap. */
    private TestResult test(Challenge level, Runnable becomeAlone) throws IOException, InterruptedException {
        Words command = new Words(submission.challenge(level, top)).with(options);
        if (!submission.file().toString().endsWith(".java")) {
            TestResult result = processes.runInThisJvm(top, command, builds, becomeAlone, level.level(),
                    submission.shown());
            if (result.story().stream().noneMatch(line -> line.contains(OutOfMemoryError.class.getName()))) {
                return result;
            }
        }
        becomeAlone.run();
        return processes.run(top, command, TestProcess.FOREVER, level.level(), submission.shown());
    }

    /** Only a Go binary shows that it cannot reach files or ports. The tests use the same build. */
    private synchronized boolean hasNoSideEffects() throws IOException {
        if (isIsolated == null) {
            Context quiet = builder.context().in(top).printingErrorsTo(OutputStream.nullOutputStream());
            try {
                isIsolated = Program.parse(submission.binIn(top), quiet) instanceof Program.GoPackage source
                        && !GoSideEffects.arePossible(
                                PatchedGoBuild.onPath(quiet, builder.cache().with(builds)).build(source));
            } catch (BuildException | GoPatchException e) {
                isIsolated = false; // its test reports the reason
            }
        }
        return isIsolated;
    }
}

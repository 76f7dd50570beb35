package bench.cli.options;

import static bench.base.UsageException.require;
import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.Context;
import bench.base.os.Browser;
import bench.cli.print.file.JUnitFile;
import bench.cli.print.file.JsonFile;
import bench.engine.RunFlag;
import bench.verify.TestResult;
import picocli.CommandLine.Option;

/**
 * The options that control a test's output: what it prints while the nodes run, and who receives its result. That can
 * be a browser, a CI pipeline, or the command that has started the test.
 */
public final class OutputOptions {

    @Option(names = "--log-stderr", description = "Show what nodes log.")
    private boolean logStderr;

    @Option(names = "--log-net-send", description = "Show messages as they are sent.")
    private boolean logNetSend;

    @Option(names = "--log-net-recv", description = "Show messages as they are received.")
    private boolean logNetRecv;

    @Option(
            names = "--let-nodes-end",
            description =
                    OURS
                            + "Closes stdin at the end, and kills only nodes that are "
                            + "still running 5 s later. This lets programs write leak reports, coverage or profiles "
                            + "when they exit (live).")
    private boolean letNodesEnd;

    @Option(names = "--open", description = OURS + "Opens the report in a browser at the end.")
    private boolean open;

    @Option(names = "--junit", paramLabel = "FILE", description = OURS + "Also " + JUnitFile.DESCRIPTION)
    private Path junit;

    @Option(names = "--json", paramLabel = "FILE", description = OURS + "Also " + JsonFile.DESCRIPTION)
    private Path json;

    @Option(
            names = "--store-to",
            paramLabel = "FILE",
            hidden = true,
            description = OURS + "Writes the result to FILE, for commands that start this one.")
    private Path storeTo;

    /**
     * Checks before the test begins that the files of {@code --junit} and {@code --json} can be written. Each holds the
     * result of a single test, so they cannot be combined with an option such as {@code --seeds}.
     *
     * @param manyRunsOption the option that asks for many runs in place of one test, if there is one
     */
    public void checkResultFiles(Optional<String> manyRunsOption) {
        checkResultFile("--junit", junit, manyRunsOption);
        checkResultFile("--json", json, manyRunsOption);
    }

    /**
     * Refuses a result file that cannot be written, or that is combined with many runs.
     *
     * @param file null if the option was not given
     */
    private static void checkResultFile(String option, Path file, Optional<String> manyRunsOption) {
        if (file != null) {
            require(manyRunsOption.isEmpty(), option + " cannot be combined with " + manyRunsOption.orElse(""));
            JUnitFile.requireWritable(option, file);
        }
    }

    /** Whether another command, such as a scorecard, has started this test. */
    public boolean isStartedByOtherCommand() {
        return storeTo != null;
    }

    /** Returns the flags that these options set for the engine. */
    public Set<RunFlag> runFlags() {
        Set<RunFlag> flags = new HashSet<>();
        if (logStderr) {
            flags.add(RunFlag.LOG_STDERR);
        }
        if (logNetSend) {
            flags.add(RunFlag.LOG_NET_SEND);
        }
        if (logNetRecv) {
            flags.add(RunFlag.LOG_NET_RECV);
        }
        if (letNodesEnd) {
            flags.add(RunFlag.LET_NODES_END);
        }
        if (json != null) {
            flags.add(RunFlag.JSON_RESULT);
        }
        return flags;
    }

    /** Hands the result of a test that has run to the browser and to the files that these options ask for. */
    public void publish(Context context, TestResult result) throws IOException {
        if (open) {
            result.report().ifPresent(report -> Browser.open(context, report.toUri().toString()));
        }
        if (storeTo != null) {
            boolean hasSomethingToReport = result.store().isPresent() || !result.findings().problems().isEmpty();
            if (hasSomethingToReport) {
                Files.writeString(storeTo, result.toJson());
            }
        }
        writeResultFiles(context, result);
    }

    /** Writes the files of {@code --junit} and {@code --json}. They are also written for a test that did not begin. */
    public void writeResultFiles(Context context, TestResult result) {
        if (junit != null) {
            new JUnitFile(junit).write(List.of(result), context.err());
        }
        if (json != null) {
            new JsonFile(json).write(result, context.err());
        }
    }
}

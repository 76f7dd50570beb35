package bench.cli.options;

import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.Context;
import bench.base.os.Browser;
import bench.cli.print.file.JUnitFile;
import bench.cli.print.file.JsonFile;
import bench.cli.print.file.ResultFiles;
import bench.engine.RunFlag;
import bench.verify.TestResult;
import picocli.CommandLine.Option;

/**
 * The options that control a test's output: what it prints while the nodes run, and who receives its result. That can
 * be a browser or a CI pipeline.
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

    /** Chooses the files that these options name, or refuses one that may not be written. Call this before a test. */
    public void openFiles(ResultFiles files) {
        files.open(Optional.ofNullable(junit), Optional.ofNullable(json));
    }

    /** Opens the report of a test in a browser, if the user has asked for that. */
    public void openReport(Context context, TestResult result) {
        if (open) {
            result.report().ifPresent(report -> Browser.open(context, report.toUri().toString()));
        }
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
}

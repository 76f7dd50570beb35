package bench.cli.options;

import static bench.base.UsageException.require;
import static bench.cli.options.TestArguments.OURS;

import module java.base;
import bench.base.Context;
import bench.base.os.Browser;
import bench.cli.print.JUnitFile;
import bench.cli.print.JsonFile;
import bench.engine.RunFlag;
import bench.verify.TestResult;
import picocli.CommandLine.Option;

/** The options on what a test prints of its nodes, and on who gets its result: a browser, a pipeline, a command. */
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
                            + "still running 5 s later. This lets programs write leak reports, coverage or profiles when they exit "
                            + "(live).")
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

    /** @param ofMany the option that asks for many runs in place of one, if there is one */
    public void check(Optional<String> ofMany) {
        check("--junit", junit, ofMany);
        check("--json", json, ofMany);
    }

    private static void check(String option, Path file, Optional<String> ofMany) {
        if (file != null) {
            require(ofMany.isEmpty(), option + " cannot be combined with " + ofMany.orElse(""));
            JUnitFile.check(option, file);
        }
    }

    /** Whether another command, such as a scorecard, has started this test. */
    public boolean isNested() {
        return storeTo != null;
    }

    public Set<RunFlag> flags() {
        Map<RunFlag, Boolean> given =
                Map.of(
                        RunFlag.LOG_STDERR,
                        logStderr,
                        RunFlag.LOG_NET_SEND,
                        logNetSend,
                        RunFlag.LOG_NET_RECV,
                        logNetRecv,
                        RunFlag.LET_NODES_END,
                        letNodesEnd,
                        RunFlag.JSON_RESULT,
                        json != null);
        return given.keySet().stream().filter(given::get).collect(Collectors.toSet());
    }

    /** Gives the result of a test that has run to everybody who has asked for it. */
    public void publish(Context context, TestResult result) throws IOException {
        if (open) {
            result.report().ifPresent(report -> Browser.open(context, report.toUri().toString()));
        }
        if (storeTo != null && (result.store().isPresent() || !result.findings().problems().isEmpty())) {
            Files.writeString(storeTo, result.toJson());
        }
        writeFiles(context, result);
    }

    /** Writes the files of {@code --junit} and {@code --json}, which a test that did not begin has, too. */
    public void writeFiles(Context context, TestResult result) {
        if (junit != null) {
            new JUnitFile(junit).write(List.of(result), context.err());
        }
        if (json != null) {
            new JsonFile(json).write(result, context.err());
        }
    }
}

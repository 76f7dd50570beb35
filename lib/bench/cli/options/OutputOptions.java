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

    /** Those who receive the result of a test, besides the console. Its files have been checked. */
    public record Receivers(boolean opensBrowser, Optional<JUnitFile> junit, Optional<JsonFile> json) {

        /** Hands over a result. The files are also written for a test that did not begin. */
        public void publish(Context context, TestResult result) {
            if (opensBrowser) {
                result.report().ifPresent(report -> Browser.open(context, report.toUri().toString()));
            }
            junit.ifPresent(file -> file.write(List.of(result), context));
            json.ifPresent(file -> file.write(result, context));
        }
    }

    /**
     * Refuses {@code --junit} and {@code --json} beside an option such as {@code --seeds}, because each file holds the
     * result of a single test.
     *
     * @param manyRunsOption the option that asks for many runs in place of one test
     */
    public void refuseResultFilesWith(String manyRunsOption) {
        require(junit == null, "--junit cannot be combined with " + manyRunsOption);
        require(json == null, "--json cannot be combined with " + manyRunsOption);
    }

    /** Returns who receives the result, or refuses a file that may not be written. Call this before the test. */
    public Receivers checkedReceivers() {
        Optional<JUnitFile> checkedJunit = Optional.ofNullable(junit).map(JUnitFile::checked);
        Optional<JsonFile> checkedJson = Optional.ofNullable(json).map(JsonFile::checked);
        if (checkedJunit.isPresent() && checkedJson.isPresent()) {
            boolean collide = checkedJunit.get().file().collidesWith(checkedJson.get().file());
            require(!collide, "--json", json, "It is also the file of --junit");
        }
        return new Receivers(open, checkedJunit, checkedJson);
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

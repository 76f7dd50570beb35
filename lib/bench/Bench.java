///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS tools.jackson.dataformat:jackson-dataformat-csv:3.3.1
//DEPS tools.jackson.dataformat:jackson-dataformat-toml:3.3.1
//DEPS info.picocli:picocli:4.7.7
//DEPS org.fressian:fressian:0.6.8
//DEPS io.github.java-diff-utils:java-diff-utils:4.18
//DEPS com.github.albfernandez:juniversalchardet:2.5.2
//DEPS net.fornwall:jelf:0.12.0
//DEPS org.jline:jline-terminal-ffm:4.7.1
//DEPS org.webjars.npm:d3:7.9.2@fatjar
//DEPS org.webjars.npm:uplot:1.6.30
//COMPILE_OPTIONS -J-XX:TieredStopAtLevel=1
//SOURCES ../Maelstrom.java
//SOURCES *.java
//SOURCES **/*.java
//FILES bench/check/=check/*.txt
//FILES bench/cli/course/starters/=cli/course/starters/*
//FILES bench/cli/help/=cli/help/*.txt
//FILES bench/course/=course/*.txt
//FILES bench/course/starters/=course/starters/*
//FILES bench/finding/=finding/*.txt
//FILES bench/node/go/=node/go/*.go
//FILES bench/node/go/=node/go/*.txt
//FILES bench/node/jvm/=node/jvm/*.txt
//FILES bench/node/threads/=node/threads/*.txt
//FILES bench/node/preload/=node/preload/*.c
//FILES bench/node/preload/hook/=node/preload/hook/*.c
//FILES bench/node/preload/hook/=node/preload/hook/*.cjs
//FILES bench/node/preload/hook/=node/preload/hook/*.py
//FILES bench/node/preload/virtual_time/=node/preload/virtual_time/*
//FILES bench/program/=program/*.txt
//FILES bench/report/explain/=report/explain/*.txt
//FILES bench/report/explain/advice/=report/explain/advice/*.txt
//FILES bench/report/html/page/=report/html/page/*
//FILES bench/run/log/=run/log/*.txt
//FILES bench/workload/=workload/*.txt

import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.os.ShutdownHook;
import bench.cli.main.Cli;
import bench.cli.main.WorkerServer;
import bench.history.format.InputLimits;
import bench.launch.AotArchiveBuilder;
import bench.node.jvm.NodeConsole;
import bench.program.java.OwnJvm;
import bench.run.Simulator;
import bench.search.pool.Worker;
import java.util.Locale;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;

/** The main class of the bench behind {@code lib/bin/maelstrom}. */
public final class Bench {

    private static final int BROKEN = 255;

    /**
     * What Maelstrom takes from a node, and the levels around it in our own files. In-process scripts get this limit,
     * too, whereas a script in a process of its own keeps Jackson's default of 500.
     */
    private static final int MAX_JSON_DEPTH = InputLimits.MAX_DEPTH + 10;

    static { // before there is any mapper
        StreamReadConstraints.overrideDefaultStreamReadConstraints(
                StreamReadConstraints.builder().maxNestingDepth(MAX_JSON_DEPTH).build());
        StreamWriteConstraints.overrideDefaultStreamWriteConstraints(
                StreamWriteConstraints.builder().maxNestingDepth(MAX_JSON_DEPTH).build());
    }

    private Bench() {
    }

    public static void main(String... args) {
        Locale.setDefault(Locale.ROOT); // numbers and names look the same everywhere
        Context context = Context.ofProcess(); // before nodes get streams of their own
        NodeConsole.install();
        AotArchiveBuilder.startAtExit(() -> OwnJvm.of(context));
        ShutdownHook guard = Simulator.guardExit(() -> {
            context.out().println("The test was aborted: an in-process node exited, which ends the whole bench. "
                    + "Keep the node running, or use --engine live");
            context.out().flush();
        });
        int status = run(context, CommandLauncher.PROCESSES, args);
        guard.close();
        System.exit(status);
    }

    /** Runs the command line. If the bench fails, the status must not be 1: that says a node failed the test. */
    static int run(Context context, CommandLauncher launcher, String... args) {
        try {
            return args.length == 2 && args[0].equals(Worker.ARGUMENT)
                    ? new WorkerServer(context).serve() : Cli.run(context, launcher, args);
        } catch (Throwable e) {
            context.err().println("maelstrom: the bench itself failed: " + e);
            return BROKEN;
        }
    }
}

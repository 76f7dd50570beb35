package bench.engine;

import module java.base;
import bench.base.Lazy;
import bench.engine.sim.JvmProbe;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.NodeRuntime.ThreadedJvm;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.engine.sim.ProcessReasons;
import bench.engine.sim.SimulationProbe;
import bench.finding.Finding;
import bench.node.jvm.InJvmEligibility;
import bench.node.jvm.JavaOptions;
import bench.program.java.Build;
import bench.run.TestOptions;

/**
 * Chooses the {@link Host} of one test's program. All runs of the test share the chooser, and so its choice.
 *
 * <p>Trying a host may build the program and start its nodes. So each host is tried at most once, and only when it is
 * asked for: a test in real time tries none, and an in-process program is not tried as a process.
 */
public final class HostChooser {

    private final BuiltProgram program;
    private final Supplier<JvmProbe.Result> withThreads;
    private final Supplier<NodeRuntime> asProcesses;
    private final Supplier<Host> fastest = new Lazy<>(this::chooseFastest);

    HostChooser(BuiltProgram program, TestOptions options, JvmProbe jvms, SimulationProbe processes) {
        this.program = program;
        this.asProcesses = new Lazy<>(() -> processes.findRuntime(program, options));
        this.withThreads = new Lazy<>(() -> jvms.probe(program, options.workload(), asProcesses));
    }

    /** Returns the fastest host on which the program works. */
    Host fastest() {
        return fastest.get();
    }

    /** Tries the helper's scheduler, then simulated threads, and then processes. */
    private Host chooseFastest() {
        Optional<Build> script = program.build().filter(Build::usesHelper);
        List<String> obstacles = script.map(HostChooser::obstaclesToHelpersScheduler).orElse(List.of());
        if (script.isPresent() && obstacles.isEmpty()) {
            return hostOn(new SharedJvm(script.get(), obstacles, Optional.empty()));
        }

        if (withThreads.get() instanceof JvmProbe.Fits(ThreadedJvm jvm)) {
            return hostOn(jvm);
        }

        // A script stays in-process in spite of its obstacles if it is being debugged, or can have no processes.
        if (script.isPresent() && program.builder().context().isDebugged()) {
            return hostOn(new SharedJvm(script.get(), obstacles, Optional.empty()));
        }
        NodeRuntime processes = asProcesses.get();
        if (script.isPresent() && processes instanceof Unsupported(String reason)) {
            String why = program.name() + " needs a process for each node, but as a process, it " + reason;
            return hostOn(new SharedJvm(script.get(), obstacles, Optional.of(why)));
        }

        Optional<String> whyProcesses = ProcessReasons.findReason(program, withThreads.get(), processes);
        return new Host(program, processes, whyProcesses, Optional.empty());
    }

    private static List<String> obstaclesToHelpersScheduler(Build script) {
        return InJvmEligibility.reasonsAgainst(script.classpath(), new JavaOptions(script.options()));
    }

    private Host hostOn(NodeRuntime runtime) {
        return new Host(program, runtime, Optional.empty(), Optional.empty());
    }

    /** Returns the host with a process for each node, even if the program could run in-process. */
    public Host processes() {
        return hostOn(asProcesses.get());
    }

    /**
     * Returns the host of a program that behaves differently in-process and as a real process. That is simulated
     * processes, if they avoid the difference. If not, the host stays as it was, and says that it needs real time.
     */
    Host avoiding(ProcessDifference difference) {
        boolean needsRealTime = difference.needsRealTime() || asProcesses.get() instanceof Unsupported;
        NodeRuntime runtime = needsRealTime ? fastest().runtime() : asProcesses.get();
        ProcessDifference onThisMachine =
                new ProcessDifference(difference.symptom(), difference.isOfProcess(), needsRealTime);
        return new Host(program, runtime, Optional.of(difference.describe()), Optional.of(onThisMachine));
    }

    // ---- what is known before any process is tried ----

    /** Whether a debugger of this JVM can stop the nodes. Other nodes are debugged as processes, in real time. */
    public boolean isDebuggable() {
        return program.usesHelper() || withThreads.get() instanceof JvmProbe.Fits;
    }

    /** Returns the note that says why a Java program is debugged as separate processes. */
    public List<Finding> debuggerNotes() {
        return withThreads.get() instanceof JvmProbe.NeedsProcesses(String reason)
                ? List.of(Host.processesNote(reason))
                : List.of();
    }

    /**
     * Returns the note that a start script keeps a Java program from running in-process. The host has this note too,
     * but comes late if the script first builds the program.
     */
    public Optional<Finding> startScriptNote() {
        return ProcessReasons.startScriptReason(program).map(Host::processesNote);
    }
}

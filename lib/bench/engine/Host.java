package bench.engine;

import module java.base;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.NodeRuntime.ThreadedJvm;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.Purity;

/**
 * How the simulator runs a program's nodes, with the reasons why it cannot use a better way. A {@link HostChooser} has
 * found those reasons. The methods here only put them into words, and start no node.
 *
 * @param whyProcesses why a Java program is not in-process. Empty for other languages, and if the user wants processes
 * @param difference   present if the program behaves differently in-process and as a real process
 */
public record Host(
        BuiltProgram program,
        NodeRuntime runtime,
        Optional<String> whyProcesses,
        Optional<ProcessDifference> difference) {

    public boolean isInProcess() {
        return runtime instanceof SharedJvm || runtime instanceof ThreadedJvm;
    }

    /** Whether a seed determines the run. False only for a script that needs processes but runs in-process. */
    public boolean isDeterministic() {
        return !(runtime instanceof SharedJvm script) || script.obstacles().isEmpty();
    }

    /** Returns the program's difference from its real processes, if only real time avoids that difference. */
    public Optional<ProcessDifference> differenceNeedingRealTime() {
        return difference.filter(ProcessDifference::needsRealTime);
    }

    /**
     * Returns why a node did not answer when the simulator tried the program, or empty if it answered.
     *
     * <p>The failure is ignored if the program has a difference. The comparison that found the difference has shown
     * that a simulated process fails only as a real one does, so virtual time is not the cause.
     */
    Optional<NodeFailure> silence() {
        return difference.isPresent() ? Optional.empty() : runtime.silence();
    }

    // ---- reasons not to simulate the program ----

    /** Returns why the simulator cannot run the program at all, or empty if it can. */
    Optional<String> refusal() {
        return switch (runtime) {
            case Unsupported(String reason) ->
                    Optional.of(describeUnsupported(reason) + " (--engine live runs it in real time.)");
            case SharedJvm script -> {
                String secondLine = script.whyNoProcesses().map(why -> "\n" + why).orElse("");
                yield inProcessRefusal().map(refusal -> refusal + secondLine);
            }
            case ThreadedJvm _, PatchedGo _, Preloaded _ -> Optional.empty();
        };
    }

    /** Returns why a script on the helper cannot run in-process at all, not even for a debugger; empty if it can. */
    public Optional<String> inProcessRefusal() {
        boolean isFullySimulatedInProcess = isInProcess() && isDeterministic();
        if (!program.usesHelper() || isFullySimulatedInProcess) {
            return Optional.empty();
        }
        List<String> impureCalls = Purity.impureCalls(program.build().orElseThrow().jar());
        if (impureCalls.isEmpty()) {
            return Optional.empty();
        }
        String advice =
                "In-process nodes in virtual time cannot do that. "
                        + "--engine live starts a process for each node, "
                        + "but there, too, only handlers and timers may call the node.";
        return Optional.of(String.join("\n", impureCalls) + "\n" + advice);
    }

    /**
     * Returns why real time suits the program better: the simulator cannot run it, or it does not answer in virtual
     * time. Empty if the program should be simulated.
     */
    public Optional<String> whyRealTime() {
        if (differenceNeedingRealTime().isPresent()) {
            return Optional.of(difference.get().describe() + ".");
        }
        return switch (runtime) {
            case Unsupported(String reason) -> Optional.of(describeUnsupported(reason));
            case SharedJvm script -> inProcessRefusal().isPresent() ? script.whyNoProcesses() : Optional.empty();
            case ThreadedJvm _, PatchedGo _, Preloaded _ ->
                    silence()
                            .map(failure -> "In virtual time, %s %s.".formatted(program.name(), failure.firstClause()));
        };
    }

    private String describeUnsupported(String reason) {
        String aboutJava = whyProcesses.map(why -> why + ".\nAs a process, ").orElse("");
        return aboutJava + program.name() + " " + reason;
    }

    // ---- notes ----

    /**
     * Returns the notes that say why the simulation is slower or less exact than it could be: for example, that a Java
     * program runs as separate processes, or that some of its JVM options are ignored.
     */
    List<Finding> notes() {
        return switch (runtime) {
            case SharedJvm script -> notesOnScript(script);
            case ThreadedJvm jvm -> notesOnThreads(jvm);
            case Preloaded process -> notesOnProcesses(process);
            case PatchedGo _, Unsupported _ -> List.of();
        };
    }

    private static List<Finding> notesOnScript(SharedJvm script) {
        if (script.whyNoProcesses().isEmpty()) {
            return notesOnIgnored(new JavaOptions(script.build().options()).ignored());
        }
        Finding note = Finding.of(Code.SHARED_JVM).with("reason", script.whyNoProcesses().get());
        return List.of(note.with("obstacles", script.obstacles()));
    }

    private List<Finding> notesOnThreads(ThreadedJvm jvm) {
        List<Finding> notes = new ArrayList<>(notesOnIgnored(jvm.program().command().options().ignoredWithThreads()));
        program.skippableScript().ifPresent(script -> notes.addAll(script.findings()));
        jvm.fallback().firstFallbackNote().ifPresent(notes::add);
        return notes;
    }

    private static List<Finding> notesOnIgnored(List<String> javaOptions) {
        if (javaOptions.isEmpty()) {
            return List.of();
        }
        return List.of(Finding.of(Code.IGNORED_OPTIONS).with("options", String.join(" ", javaOptions)));
    }

    private List<Finding> notesOnProcesses(Preloaded process) {
        List<Finding> notes = new ArrayList<>();
        if (whyProcesses.isPresent()) {
            Finding note = processesNote(whyProcesses.get());
            if (difference.isPresent() && difference.get().isOfProcess()) {
                note = note.with("fails-as-process", true).with(Detail.Plain.FAILS_ONLY_AS_PROCESS);
            }
            notes.add(note);
        }
        if (process.whyUnpatched().isPresent()) {
            Finding note = Finding.of(Code.PRELOADED_LIBRARY).with("program", program.name());
            notes.add(note.with("reason", process.whyUnpatched().get()));
        }
        return notes;
    }

    static Finding processesNote(String reason) {
        return Finding.of(Code.PROCESSES).with("obstacles", List.of(reason));
    }
}

package bench.engine;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.NodeRuntime.ThreadedJvm;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.engine.sim.StartScript;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.node.jvm.JavaOptions;

/**
 * Writes the notes that tell the user why a simulation is slower or less exact than it could be: for example, that a
 * Java program runs as separate processes, or that some of its JVM options are ignored.
 */
record RuntimeNotes(SimEngine engine, Request request) {

    /** Returns the notes on the runtime that the engine has chosen for the request. */
    List<Finding> notesFor(NodeRuntime runtime) {
        return switch (runtime) {
            case SharedJvm jvm -> notesOnScript(jvm);
            case ThreadedJvm jvm -> notesOnThreads(jvm);
            case Preloaded process -> notesOnProcesses(process);
            case PatchedGo _, Unsupported _ -> new ArrayList<>();
        };
    }

    private List<Finding> notesOnScript(SharedJvm jvm) {
        List<Finding> notes = new ArrayList<>();
        List<String> ignoredOptions = new JavaOptions(jvm.build().options()).ignored();
        if (jvm.whyNoProcesses().isPresent()) {
            Finding note = Finding.of(Code.SHARED_JVM).with("reason", jvm.whyNoProcesses().get());
            notes.add(note.with("obstacles", SimEngine.inProcessObstacles(request)));
        } else if (!ignoredOptions.isEmpty()) {
            notes.add(ignoredOptionsNote(ignoredOptions));
        }
        return notes;
    }

    private List<Finding> notesOnThreads(ThreadedJvm jvm) {
        List<Finding> notes = new ArrayList<>();
        List<String> ignoredOptions = jvm.program().command().options().ignoredWithThreads();
        if (!ignoredOptions.isEmpty()) {
            notes.add(ignoredOptionsNote(ignoredOptions));
        }
        Optional<StartScript> script = request.startScript(engine.context());
        if (script.isPresent() && script.get() instanceof StartScript.OnlyJava onlyJava) {
            notes.addAll(onlyJava.findings());
        }
        jvm.fallback().firstFallbackNote().ifPresent(notes::add);
        return notes;
    }

    private List<Finding> notesOnProcesses(Preloaded process) {
        List<Finding> notes = new ArrayList<>();
        List<String> reasons = engine.whyProcesses(request, process);
        if (!reasons.isEmpty()) {
            boolean failsOnlyAsProcess = request.difference().filter(ProcessDifference::isOfProcess).isPresent();
            Finding note = Finding.of(Code.PROCESSES).with("obstacles", reasons);
            if (failsOnlyAsProcess) {
                note = note.with("fails-as-process", true).with(Detail.Plain.FAILS_ONLY_AS_PROCESS);
            }
            notes.add(note);
        }
        if (process.whyUnpatched().isPresent()) {
            Finding note = Finding.of(Code.PRELOADED_LIBRARY).with("program", SimEngine.programName(request));
            notes.add(note.with("reason", process.whyUnpatched().get()));
        }
        return notes;
    }

    private static Finding ignoredOptionsNote(List<String> javaOptions) {
        return Finding.of(Code.IGNORED_OPTIONS).with("options", String.join(" ", javaOptions));
    }
}

package bench.engine.sim;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.engine.Engine.Request;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.ThreadedJvm;
import bench.history.Journal;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.jvm.JavaOptions;
import bench.node.threads.ThreadedProgram;
import bench.node.threads.stall.StallPlaces;
import bench.program.Program;
import bench.program.java.JavaCommand;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.RunResult;
import bench.workload.Workloads;

/**
 * Finds out whether a Java program can run in this JVM with its threads: from its command, and from a short trial. The
 * trial is the same for all tests of a workload, so the command that repeats a run comes to the same decision.
 *
 * <p>These are the reasons for separate processes, with their remedies:
 * <ul>
 * <li>The command has an agent, or an option such as --add-opens, --enable-preview or -Xss: leave it out.
 * <li>The program asks for another JDK than the bench's: write plain "java", or a line such as //JAVA 21+.
 * <li>Its jar has Spring Boot's launcher: unpack the jar, or build a plain one.
 * <li>It uses sockets, native code, child processes, class loaders, or settings of the whole JVM: do not call them.
 *     Code that is never executed does not count.
 * <li>It opens a file by a relative name: use the node's disk, a resource, or a full path.
 * <li>A thread waits in a static initializer or in a parallel stream: wait outside it.
 * <li>java.util.logging has a FileHandler or a configuration file: configure it in code, and log to stderr.
 * <li>Long loops compute for seconds: keep results instead of computing them again.
 * <li>Threads, executors or files are used by reflection: call them directly.
 * <li>/dev/stdin, /dev/stdout, or a FileWriter on a FileDescriptor is opened: use System.in, out and err.
 * <li>A thread waits while it holds the monitor of a Properties: wait outside it.
 * <li>A thread waits while it holds the monitor of a stream, and another writes to that stream through a wrapper such
 *     as PrintWriter: use one writer everywhere.
 * <li>The program's objects are serialized in a concurrent collection, a Vector or a Hashtable: store JSON, or an
 *     ordinary collection.
 * <li>A Properties is in a variable of type Hashtable: declare it as a Map.
 * <li>Two threads wait in the same reader: let one thread read.
 * <li>StreamSupport.intStream or a similar method is called: use Arrays.stream.
 * </ul>
 */
public final class JvmProbe {

    /** The smallest cluster in which a majority is not all nodes. */
    private static final int TRIAL_NODES = 3;

    /** Enough for about ten requests, and for most timers to fire. */
    private static final long TRIAL_SECONDS = 2;

    /** Authors copy it from the start script of upstream Maelstrom. It means nothing to a program without windows. */
    private static final String HEADLESS = "-Djava.awt.headless=true";

    private final SimulationProbe processes;
    private final Context context;

    /** Only one is kept, so that the classes of earlier builds are unloaded. */
    private Optional<Tried> last = Optional.empty();

    public sealed interface Result {}

    public record Fits(ThreadedJvm runtime) implements Result {}

    public record NeedsProcesses(String reason) implements Result {}

    /** Nothing in its command speaks against this JVM, but the run has to keep the history that it has always had. */
    public record EarlierVersion() implements Result {}

    public record NoJavaCommand() implements Result {}

    private record Subject(JavaCommand command, List<Long> modifiedMillis, String workload, Set<Rule> rules) {}

    /** @param program is parsed again for each test, and within one test the files are not looked at again */
    private record Tried(Program program, Subject subject, Result result) {}

    public JvmProbe(SimulationProbe processes) {
        this.processes = processes;
        this.context = processes.builder().context();
    }

    public synchronized Result probe(Request request) {
        boolean isEarlier = !request.options().follows(Rule.THREADS_IN_JVM);
        String workload = request.options().workload();
        Set<Rule> rules = Rule.OF_THREADED_JVM.stream().filter(request.options()::follows).collect(Collectors.toSet());
        if (!isEarlier
                && last.orElse(null) instanceof Tried tried
                && tried.program == request.program()
                && tried.subject.workload.equals(workload)
                && tried.subject.rules.equals(rules)) {
            return tried.result;
        }
        if (!(request.javaCommand(context).orElse(null) instanceof JavaCommand command)) {
            return new NoJavaCommand();
        }
        Optional<String> obstacle = obstacle(command, rules.contains(Rule.START_SCRIPTS_IN_JVM));
        if (obstacle.isPresent()) {
            return new NeedsProcesses(obstacle.get());
        } else if (isEarlier) {
            return new EarlierVersion();
        }
        Subject subject =
                new Subject(
                        command,
                        command.files().stream().map(file -> file.toFile().lastModified()).toList(),
                        workload,
                        rules);
        Result result =
                last.isPresent() && last.get().subject.equals(subject)
                        ? last.get().result
                        : trial(command, rules, request);
        last = Optional.of(new Tried(request.program(), subject, result));
        return result;
    }

    private Optional<String> obstacle(JavaCommand command, boolean ignoresHeadless) {
        List<String> options = new ArrayList<>(new JavaOptions(command.options()).changingBehavior());
        if (ignoresHeadless) {
            options.remove(HEADLESS);
        }
        for (String variable : JavaCommand.OPTION_VARIABLES) {
            String value = command.environment().getOrDefault(variable, "");
            boolean isOnlyForNodes = !value.equals(context.environment().getOrDefault(variable, ""));
            if (isOnlyForNodes || JavaOptions.hasAgent(value) && !context.isDebugged()) {
                options.add("in " + variable);
            }
        }
        if (!options.isEmpty()) {
            return Optional.of("Only a separate process can take the options " + String.join(" ", options));
        }
        return command.otherJdk()
                .map(jdk ->
                        "The program asks for the JDK in %s, and the bench runs on another one".formatted(jdk.home()))
                .or(() -> ProcessReasons.ofSpringBoot(command, context));
    }

    private Result trial(JavaCommand command, Set<Rule> rules, Request request) {
        ThreadedProgram program;
        try {
            program =
                    new ThreadedProgram(
                            new ThreadedProgram.Command(
                                    command.classpath(),
                                    command.mainClass(),
                                    command.args(),
                                    new JavaOptions(command.options()),
                                    command.environment(),
                                    command.folder().orElse(request.workingFolder(context))),
                            rules,
                            StallPlaces.DRAWN);
        } catch (IllegalArgumentException e) {
            return new NeedsProcesses("The program's classes cannot be loaded in-process: " + e.getMessage());
        }
        ProcessFallback fallback = new ProcessFallback(() -> asProcesses(request));
        if (!context.isDebugged()) { // the trial would stop at the user's breakpoints
            RunResult run = run(program, request);
            if (ProcessFallback.isNeededAfter(run)
                    || failsToStart(run)
                            && asProcesses(request).filter(nodes -> !failsToStart(run(nodes, request))).isPresent()) {
                NodeFailure failure = run.failure().orElseThrow();
                return new NeedsProcesses(
                        "In-process, a node "
                                + (failure.exit().isPresent()
                                        ? Printable.brief(failure.reason())
                                        : failure.firstClause()));
            }
        }
        return new Fits(new ThreadedJvm(program, program.classesPerNode(), fallback));
    }

    private static boolean failsToStart(RunResult run) {
        return run.failure().isPresent() && run.operations() == 0;
    }

    /** A process that exits at once, as with too old a {@code java}, would do so in real time too, and says why. */
    private Optional<NodeFactory> asProcesses(Request request) {
        return processes.runtime(request) instanceof Preloaded process
                        && process.silence().stream().allMatch(failure -> failure.kind() == NodeFailure.Kind.CRASH)
                ? Optional.of(processes.nodesOf(process))
                : Optional.empty();
    }

    private RunResult run(NodeFactory nodes, Request request) {
        TestOptions brief =
                TestOptions.minimal(request.options().workload(), TRIAL_NODES)
                        .with(TestOption.TIME_LIMIT, TRIAL_SECONDS)
                        .withSeed(1);
        TestOptions trial =
                Workloads.names().contains(brief.workload()) ? brief : brief.withPlan(SimulationProbe.NOTHING);
        try (NodeDisks disks = NodeDisks.temporary();
                var _ = context.activities().begin("trying the node")) {
            return new Player(nodes, context.patience(), context.activities())
                    .run(trial, disks::of, Journal.NOBODY, TestRun.Observer.NOBODY);
        }
    }
}

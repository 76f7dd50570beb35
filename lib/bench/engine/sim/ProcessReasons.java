package bench.engine.sim;

import module java.base;
import bench.base.Context;
import bench.engine.Engine.Request;
import bench.engine.sim.StartScript.RunsForEachNode;
import bench.node.LaunchSpec;
import bench.program.ShellWords;
import bench.program.java.JavaCommand;
import bench.rules.Rule;
import bench.rules.SimVersion;

/** Tells why the nodes of a Java program are processes, and what to type for one JVM. */
public final class ProcessReasons {

    /** A longer command was put together by a tool, and nobody wants to type it. */
    private static final int MAX_ARGUMENTS = 6;

    /** No other command or version helps such a program, so it gets this reason in place of any advice. */
    private static final String CLOJURE_REASON =
            "Clojure's launcher, clojure.main, has classes that the simulator cannot rewrite";

    private static final Pattern CLOJURE_MAIN = Pattern.compile("\\bclojure\\.main\\b");

    private ProcessReasons() {}

    /** Empty for a program in another language. */
    public static Optional<String> of(JvmProbe.Result probed, NodeRuntime runtime, Request request, Context context) {
        if (runtime instanceof NodeRuntime.Preloaded process
                && process.answering().words().stream().anyMatch(CLOJURE_MAIN.asMatchPredicate())) {
            return Optional.of(CLOJURE_REASON);
        } else if (ofScript(request, context).orElse(null) instanceof String reason) {
            return Optional.of(reason);
        } else if (probed instanceof JvmProbe.NoJavaCommand
                && runtime instanceof NodeRuntime.Preloaded process
                && JavaCommand.isJava(process.answering().program())) {
            return Optional.of(advice(request, context, process.answering()));
        }
        return of(probed);
    }

    /** The reason if it is a start script of Java. The script's text shows that, before any process is tried. */
    public static Optional<String> ofScript(Request request, Context context) {
        if (!(request.startScript(context).orElse(null) instanceof RunsForEachNode script) || !script.mentionsJava()) {
            return Optional.empty();
        }
        List<String> command = Stream.concat(Stream.of(request.file().toString()), request.args().stream()).toList();
        if (ShellScripts.mentions(CLOJURE_MAIN, command, request.workingFolder(context))) {
            return Optional.of(CLOJURE_REASON);
        }
        return Optional.of(
                script.reason()
                        + ". To run in-process, let the script only start java, and do the rest "
                        + "before the test or in Java");
    }

    /** The reason as far as it is known without starting a process. */
    public static Optional<String> of(JvmProbe.Result probed) {
        return switch (probed) {
            case JvmProbe.NeedsProcesses(String reason) -> Optional.of(reason);
            case JvmProbe.EarlierVersion _ ->
                    Optional.of(
                            "This run keeps its history of --sim-version 1. "
                                    + "To run in-process, use --sim-version %d, or a seed such as 1v%<d"
                                            .formatted(SimVersion.LATEST));
            case JvmProbe.NoJavaCommand _, JvmProbe.Fits _ -> Optional.empty();
        };
    }

    /** The reason if the program is a jar of Spring Boot. */
    static Optional<String> ofSpringBoot(JavaCommand command, Context context) {
        return command.springBootStartClass()
                .map(startClass -> {
                    String jar = context.shown(command.classpath().getFirst()).toString();
                    String classpath = "unpacked/BOOT-INF/classes" + File.pathSeparator + "unpacked/BOOT-INF/lib/*";
                    return """
                    The jar starts with Spring Boot's launcher, which needs a class loader of its own.
                    To run in-process, unpack it after each build: %s
                    Then test: --bin "java -cp '%s' %s\"\
                    """
                            .formatted(
                                    ShellWords.join(List.of("unzip", "-qo", jar, "-d", "unpacked")),
                                    classpath,
                                    startClass);
                });
    }

    private static String advice(Request request, Context context, LaunchSpec java) {
        Path typed = request.file();
        String forms = "To run in-process, name just a .java file or a jar, or a command such as java -cp classes Main";
        if (JavaCommand.isJava(typed)) {
            return "The java command names neither a main class nor a jar that has one. " + forms;
        }
        List<String> args = java.words().subList(1, java.words().size());
        String wrapper =
                request.startScript(context).orElse(null) instanceof RunsForEachNode script
                        ? script.reason() + ". "
                        : typed.getFileName() + " starts Java. ";
        if (!request.options().follows(Rule.START_SCRIPTS_IN_JVM)) {
            wrapper +=
                    "With --sim-version %d, a shell script that does nothing else runs in-process. "
                            .formatted(SimVersion.LATEST);
        }
        if (args.size() > MAX_ARGUMENTS || args.stream().anyMatch(arg -> arg.endsWith(".java"))) {
            return wrapper + forms;
        }
        List<String> absolute =
                args.stream()
                        .map(arg -> new File(java.folder().toFile(), arg).exists() ? java.folder().resolve(arg) : arg)
                        .map(Object::toString)
                        .toList();
        return wrapper
                + "To run in-process, do its other work before the test, and replace it with: "
                + ShellWords.join(List.of("java " + ShellWords.join(absolute)));
    }
}

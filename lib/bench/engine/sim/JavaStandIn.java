package bench.engine.sim;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.ProcessTimeout;
import bench.base.text.Printable;
import bench.engine.sim.StartScript.OnlyJava;
import bench.engine.sim.StartScript.RunsForEachNode;
import bench.node.LaunchSpec;
import bench.program.ShellWords;
import bench.program.java.InstalledJava;
import bench.program.java.JavaCommand;
import bench.program.shell.StartScriptReader;
import bench.program.shell.StartScriptReader.OnlyStartsJava;
import bench.program.shell.StartScriptReader.Refused;

/**
 * Finds out which java command a shell script would run, so that the bench can run that command in-process instead.
 *
 * <p>It runs the script with a <em>stand-in</em>: a small fake {@code java} that only records its arguments and its
 * environment. The stand-in is first on the PATH, and also in JAVA_HOME. The script's other commands are real, so the
 * script is run only if {@link StartScriptReader} has shown from its text that they do no harm.
 *
 * <p>The script is run twice, to check that it makes the same call each time. An instance of this class is one run.
 */
public final class JavaStandIn {

    /**
     * The text of the stand-in. Its two placeholders are the real java, which answers a query for the version, and the
     * folder for the results, which becomes $1.
     *
     * <p>The stand-in records its environment and its call, each as NUL-terminated strings, and notes whether its
     * stderr was redirected. It then appends a line to stdin, and copies stdin to stdout. That shows whether the script
     * has used either stream.
     */
    private static final String STAND_IN =
            """
            #!/bin/sh
            for arg; do
              case $arg in -version | --version) exec %s "$@" ;; -*) ;; *) break ;; esac
            done
            set -- %s "$@"
            /usr/bin/env -0 > "$1/environment"
            printf '%%s\\0' "$(pwd -P)" "$0" "$@" > "$1/call"
            [ /dev/fd/2 -ef "$1/stderr" ] || : > "$1/redirected"
            echo message >> "$1/stdin"
            command -p cat
            """;

    /** Stdin holds an empty line from the start. That line is missing from stdout if the script reads it. */
    private static final String INITIAL_STDIN = "\n";

    /** What stdout holds if the script has neither read stdin nor printed anything. */
    private static final String EXPECTED_STDOUT = INITIAL_STDIN + "message\n";

    /** The text that tells the user that a script starts another java than the stand-in. */
    private static final String CHOOSES_OWN_JDK = "chooses a JDK of its own";

    /** A script that is idle for this long waits for something other than the stand-in. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(3);

    /** Enough for a script to search a large folder for a jar. */
    private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(30);

    /** How often to check whether the script has started a real JVM. It is less than a JVM needs to start. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** The temporary folder for one run of the script. It holds the stand-in and the files that the stand-in writes. */
    private final Path folder;

    /** Maps each temporary path in the script's environment to the text that the script would have seen otherwise. */
    private final Map<String, String> originalTexts = new HashMap<>();

    /**
     * How the script has called Java.
     *
     * @param java   the name or path of the executable
     * @param folder the working folder
     */
    private record Call(
            String java, List<String> args, Path folder, Map<String, String> environment, boolean redirectsStderr) {

        /** Names the first argument or variable that differs, without its value, which may be a secret. */
        String differenceFrom(Call other) {
            Stream<String> differentArgs = args.stream().filter(arg -> !other.args.contains(arg));
            Stream<String> differentVariables =
                    environment.keySet().stream()
                            .sorted()
                            .filter(name -> !environment.get(name).equals(other.environment.get(name)));
            Optional<String> first = Stream.concat(differentArgs, differentVariables).findFirst();
            return first.map(text -> Printable.brief(text.split("=", 2)[0])).orElse("its command");
        }
    }

    private JavaStandIn(Path folder) {
        this.folder = folder;
    }

    /** Returns what the shell script in a command does, or empty if the command has no shell script. */
    public static Optional<StartScript> examine(LaunchSpec script) {
        if (ShellScripts.namedByCommand(script.commandLine(), script.folder()).findAny().isEmpty()) {
            return Optional.empty();
        }
        boolean mentionsJava = ShellScripts.mayStartJava(script.commandLine(), script.folder());
        StartScriptReader.Result analysis =
                StartScriptReader.read(script.commandLine(), script.folder(), script.environment(), LaunchSpec.DISK);
        StartScript result =
                switch (analysis) {
                    case Refused(String reason) -> new RunsForEachNode(reason, mentionsJava);
                    case OnlyStartsJava harmless when mentionsJava -> runTwice(script, harmless);
                    case OnlyStartsJava harmless -> RunsForEachNode.atJavaLine(harmless.line(), CHOOSES_OWN_JDK);
                };
        return Optional.of(result);
    }

    /** Runs a harmless script twice with the stand-in, and checks that its call of Java can be made in-process. */
    private static StartScript runTwice(LaunchSpec script, OnlyStartsJava analysis) {
        try {
            Call call = recordCall(script);
            for (String variable : analysis.varying()) {
                require(!call.environment().containsKey(variable), variable + " " + StartScriptReader.VARIES);
            }
            Call secondCall = recordCall(script);
            require(call.equals(secondCall), call.differenceFrom(secondCall) + " differs between two starts");

            Optional<JavaCommand> command = JavaCommand.ofScriptCall(call.args(), call.environment(), call.folder());
            require(command.isPresent(), "with neither a main class nor a jar that has one");

            InstalledJava java = InstalledJava.find(call.java(), command.get());
            boolean redirectsLog = analysis.mayRedirectStderr() && call.redirectsStderr();
            return new OnlyJava(script, command.get(), java.file(), java.whyCannotStart(), redirectsLog);
        } catch (IOException e) {
            return RunsForEachNode.atJavaLine(analysis.line(), "starts Java, but " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /** Throws unless a condition holds. The user sees the problem after "starts Java, but", like any I/O error. */
    private static void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException(problem);
        }
    }

    /**
     * Runs a script once in a new temporary folder, and returns how it has called Java.
     *
     * @throws IOException if the script does not call the stand-in, or uses stdin or stdout itself
     */
    private static Call recordCall(LaunchSpec script) throws IOException, InterruptedException {
        try (TemporaryFolder folder = TemporaryFolder.create("maelstrom-java-")) {
            return new JavaStandIn(folder.path().toRealPath()).run(script);
        }
    }

    // ---- one run of the script ----

    /** Runs the script once, and returns how it has called the stand-in. */
    private Call run(LaunchSpec script) throws IOException, InterruptedException {
        Path stdin = Files.writeString(folder.resolve("stdin"), INITIAL_STDIN);
        Path stdout = folder.resolve("stdout");
        ProcessBuilder process =
                script.builder(folder)
                        .redirectError(folder.resolve("stderr").toFile())
                        .redirectInput(stdin.toFile())
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(stdout.toFile()));
        installStandIns(process.environment());

        boolean hasEnded = runToEnd(process);
        boolean calledStandIn = hasEnded && Files.exists(folder.resolve("call"));
        require(calledStandIn, "the script does not reach that line, or " + CHOOSES_OWN_JDK);

        boolean leftStreamsAlone =
                Files.size(stdout) == EXPECTED_STDOUT.length() && Files.readString(stdout).equals(EXPECTED_STDOUT);
        require(leftStreamsAlone, "the script has read stdin or printed to stdout by then");
        return readCall();
    }

    /**
     * Puts one stand-in first on the PATH, and another into JAVA_HOME if that is set. The one on the PATH is a link
     * into a fake JDK, because a script may follow that link to find its JDK.
     */
    private void installStandIns(Map<String, String> environment) throws IOException {
        Path link = Files.createDirectory(folder.resolve("path")).resolve("java");
        Path realJava =
                InstalledJava.findOnPath("java", environment, folder).orElse(folder.resolve("missing/bin/java"));
        Path realHome = realJava.toFile().getCanonicalFile().toPath().resolveSibling("..").normalize();
        Path fakeHome = createFakeJdk("jdk", realHome.toString(), realJava);
        Files.createSymbolicLink(link, fakeHome.resolve("bin/java"));

        String pathPrefix = link.getParent() + File.pathSeparator;
        environment.computeIfPresent("PATH", (_, path) -> pathPrefix + path);
        originalTexts.put(pathPrefix, "");
        originalTexts.put(link.toString(), "java");

        String javaHome = environment.get("JAVA_HOME");
        if (javaHome != null && !javaHome.isEmpty()) {
            Path fakeJavaHome = createFakeJdk("home", javaHome, Path.of(javaHome, "bin/java"));
            environment.put("JAVA_HOME", fakeJavaHome.toString());
        }
    }

    /**
     * Writes a script without opening it in this JVM. A process that another thread starts meanwhile would inherit the
     * open file for a moment, and Linux refuses to execute a file that is open for writing ("Text file busy").
     */
    private static void writeInChildProcess(Path script, String text) throws IOException {
        Process shell =
                new ProcessBuilder("/bin/sh", "-c", "printf %s \"$1\" >\"$0\"", script.toString(), text).start();
        require(shell.onExit().join().exitValue() == 0, "the bench cannot write " + script);
    }

    /** Creates a folder whose bin/java is a stand-in, and whose other files are links into a real JDK. Returns it. */
    private Path createFakeJdk(String name, String realHome, Path realJava) throws IOException {
        Path home = folder.resolve(name);
        Path bin = Files.createDirectories(home.resolve("bin"));
        Path standIn = bin.resolve("java");
        writeInChildProcess(standIn, STAND_IN.formatted(quoted(realJava), quoted(folder)));
        Files.setPosixFilePermissions(standIn, PosixFilePermissions.fromString("rwx------"));
        require(Files.isExecutable(standIn), "the bench cannot try that: no program may run in " + folder.getParent());

        linkMissingFiles(home, Path.of(realHome));
        linkMissingFiles(bin, Path.of(realHome, "bin"));
        originalTexts.put(home.toString(), realHome);
        return home;
    }

    private static String quoted(Path path) {
        return ShellWords.join(List.of(path.toString()));
    }

    private static void linkMissingFiles(Path fakeFolder, Path realFolder) throws IOException {
        for (Path file : FileTree.children(realFolder).toList()) {
            Path link = fakeFolder.resolve(file.getFileName());
            if (Files.notExists(link)) {
                Files.createSymbolicLink(link, file);
            }
        }
    }

    /** Runs the script. Returns false if it had to be killed, because it took too long or started a real JVM. */
    private static boolean runToEnd(ProcessBuilder script) throws IOException, InterruptedException {
        Process process = Children.start(script);
        try {
            ProcessTimeout timeout = new ProcessTimeout(process, MAX_PROCESSOR_TIME);
            return timeout.await(() -> awaitExit(process), MAX_IDLE).orElse(false);
        } finally {
            Children.kill(process);
        }
    }

    /**
     * Waits for the script to exit, but returns false as soon as it starts a real JVM. A script that chooses its own
     * JDK gets past the stand-in, and its node may never end.
     */
    private static boolean awaitExit(Process process) throws InterruptedException {
        while (!process.waitFor(POLL_INTERVAL)) {
            Stream<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants());
            if (family.map(ProcessHandle::info).anyMatch(JavaStandIn::isJavaProgram)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a process is a real JVM that does more than print its version. */
    private static boolean isJavaProgram(ProcessHandle.Info process) {
        String commandLine = process.commandLine().orElse("");
        boolean showsArguments = commandLine.contains(" "); // a process that is just starting or ending shows none
        if (!showsArguments || commandLine.endsWith("-version")) {
            return false;
        }
        return process.command().isPresent() && JavaCommand.isJava(Path.of(process.command().get()));
    }

    /** Reads the files that the stand-in has written. */
    private Call readCall() throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (String variable : readStrings("environment")) {
            String[] nameAndValue = variable.split("=", 2);
            environment.put(nameAndValue[0], nameAndValue[nameAndValue.length - 1]);
        }
        environment.keySet().removeAll(List.of(Children.MARK, LaunchSpec.DISK)); // the bench has added these

        List<String> call = readStrings("call");
        Path workingFolder = Path.of(call.get(0));
        String java = call.get(1);
        List<String> args = call.subList(3, call.size()); // index 2 is the folder for the results
        boolean redirectsStderr = Files.exists(folder.resolve("redirected"));
        return new Call(java, args, workingFolder, environment, redirectsStderr);
    }

    /** Returns the NUL-terminated strings in a file, with each temporary path replaced by its original text. */
    private List<String> readStrings(String fileName) throws IOException {
        String text = new String(Files.readAllBytes(folder.resolve(fileName)), StandardCharsets.UTF_8);
        for (Map.Entry<String, String> replacement : originalTexts.entrySet()) {
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        List<String> parts = List.of(text.split("\0", -1));
        return parts.subList(0, parts.size() - 1); // nothing follows the last NUL
    }
}

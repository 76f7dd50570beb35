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
 * Finds out what a shell script gives to Java, by running it twice with a stand-in for {@code java}. The script's other
 * commands are real, so it is run only if {@link StartScriptReader} has shown that they do no harm.
 */
public final class JavaStandIn {

    /**
     * Records its call, and copies stdin to stdout, which shows whether the script has used either. The real Java
     * answers a question for the version.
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

    /** The line that is in stdin from the start, which a script must not take, and the one that the stand-in adds. */
    private static final String COPIED = "\nmessage\n";

    /** A process that is just starting or ending shows no arguments. */
    private static final Predicate<String> NO_VERSION_QUERY = line -> line.contains(" ") && !line.endsWith("-version");

    private static final String OWN_JDK = "chooses a JDK of its own";

    /** A script that is idle for so long waits for something other than the stand-in. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(3);

    /** Enough to search a large folder for a jar. */
    private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(30);

    /** Less than a real JVM needs to start. */
    private static final Duration POLL = Duration.ofMillis(10);

    private final Path folder;

    /** For each text that was put into the script's environment, the one that it stands for. */
    private final Map<String, String> originals = new HashMap<>();

    private record Call(
            String java, List<String> args, Path folder, Map<String, String> environment, boolean redirectsStderr) {

        /** Names the first option or variable that differs, without its value, which may be a secret. */
        String differenceFrom(Call other) {
            Stream<String> variables =
                    environment.keySet().stream()
                            .sorted()
                            .filter(name -> !environment.get(name).equals(other.environment.get(name)));
            return Stream.concat(args.stream().filter(arg -> !other.args.contains(arg)), variables)
                    .findFirst()
                    .map(first -> Printable.brief(first.split("=", 2)[0]))
                    .orElse("its command");
        }
    }

    private JavaStandIn(Path folder) {
        this.folder = folder;
    }

    /** Empty if the command has no shell script. */
    public static Optional<StartScript> examine(LaunchSpec script) {
        if (ShellScripts.in(script.words(), script.folder()).findAny().isEmpty()) {
            return Optional.empty();
        }
        boolean mentionsJava = ShellScripts.mayStartJava(script.words(), script.folder());
        return Optional.of(
                switch (StartScriptReader.read(
                        script.words(), script.folder(), script.environment(), LaunchSpec.DISK)) {
                    case Refused(String reason) -> new RunsForEachNode(reason, mentionsJava);
                    case OnlyStartsJava text when mentionsJava -> compareTwoStarts(script, text);
                    case OnlyStartsJava text -> new RunsForEachNode(text.line() + " " + OWN_JDK, true);
                });
    }

    private static StartScript compareTwoStarts(LaunchSpec script, OnlyStartsJava text) {
        try {
            Call call = callOf(script);
            for (String name : text.varying()) {
                require(!call.environment.containsKey(name), name + " " + StartScriptReader.VARIES);
            }
            Call second = callOf(script);
            require(call.equals(second), call.differenceFrom(second) + " differs between two starts");
            Optional<JavaCommand> command = JavaCommand.ofCall(call.args, call.environment, call.folder);
            require(command.isPresent(), "with neither a main class nor a jar that has one");
            InstalledJava java = InstalledJava.find(call.java, command.get());
            return new OnlyJava(
                    script,
                    command.get(),
                    java.file(),
                    java.whyNoStart(),
                    text.mayRedirectStderr() && call.redirectsStderr);
        } catch (IOException e) {
            return new RunsForEachNode(text.line() + " starts Java, but " + e.getMessage(), true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    private static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(otherwise);
        }
    }

    private static Call callOf(LaunchSpec script) throws IOException, InterruptedException {
        try (TemporaryFolder folder = TemporaryFolder.create("maelstrom-java-")) {
            return new JavaStandIn(folder.path().toRealPath()).run(script);
        }
    }

    private Call run(LaunchSpec script) throws IOException, InterruptedException {
        Path stdout = folder.resolve("stdout");
        ProcessBuilder builder =
                script.builder(folder)
                        .redirectError(folder.resolve("stderr").toFile())
                        .redirectInput(Files.writeString(folder.resolve("stdin"), "\n").toFile())
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(stdout.toFile()));
        install(builder.environment());
        require(
                runsToItsEnd(builder) && Files.exists(folder.resolve("call")),
                "the script does not reach that line, or " + OWN_JDK);
        require(
                Files.size(stdout) == COPIED.length() && Files.readString(stdout).equals(COPIED),
                "the script has read stdin or printed to stdout by then");
        return recordedCall();
    }

    /** Puts a stand-in first on the PATH, and one into JAVA_HOME. A script may follow the first to find its JDK. */
    private void install(Map<String, String> environment) throws IOException {
        Path java = Files.createDirectory(folder.resolve("path")).resolve("java");
        Path installed = InstalledJava.onPath("java", environment, folder).orElse(folder.resolve("missing/bin/java"));
        Path jdk = installed.toFile().getCanonicalFile().toPath().resolveSibling("..").normalize();
        Files.createSymbolicLink(java, copyOfJdk("jdk", jdk.toString(), installed).resolve("bin/java"));
        String prefix = java.getParent() + File.pathSeparator;
        environment.computeIfPresent("PATH", (_, path) -> prefix + path);
        originals.put(prefix, "");
        originals.put(java.toString(), "java");
        if (environment.get("JAVA_HOME") instanceof String real && !real.isEmpty()) {
            environment.put("JAVA_HOME", copyOfJdk("home", real, Path.of(real, "bin/java")).toString());
        }
    }

    /** Makes a JDK that has a stand-in for this Java, and links to the other files of the real one. */
    private Path copyOfJdk(String name, String real, Path java) throws IOException {
        Path home = folder.resolve(name);
        Path standIn =
                Files.writeString(
                        Files.createDirectories(home.resolve("bin")).resolve("java"),
                        STAND_IN.formatted(
                                ShellWords.join(List.of(java.toString())),
                                ShellWords.join(List.of(folder.toString()))));
        Files.setPosixFilePermissions(standIn, PosixFilePermissions.fromString("rwx------"));
        require(Files.isExecutable(standIn), "the bench cannot try that: no program may run in " + folder.getParent());
        linkMissing(home, Path.of(real));
        linkMissing(home.resolve("bin"), Path.of(real, "bin"));
        originals.put(home.toString(), real);
        return home;
    }

    private static void linkMissing(Path copy, Path original) throws IOException {
        for (Path file : FileTree.children(original).toList()) {
            if (Files.notExists(copy.resolve(file.getFileName()))) {
                Files.createSymbolicLink(copy.resolve(file.getFileName()), file);
            }
        }
    }

    private boolean runsToItsEnd(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = Children.start(builder);
        try {
            return new ProcessTimeout(process, MAX_PROCESSOR_TIME)
                    .await(
                            () -> {
                                while (!process.waitFor(POLL)) {
                                    if (runsRealJava(process)) {
                                        return false;
                                    }
                                }
                                return true;
                            },
                            MAX_IDLE)
                    .orElse(false);
        } finally {
            Children.kill(process);
        }
    }

    /** A script that chooses its own JDK gets past the stand-in, and its node may never end. */
    private static boolean runsRealJava(Process process) {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .map(ProcessHandle::info)
                .filter(info -> info.commandLine().filter(NO_VERSION_QUERY).isPresent())
                .flatMap(info -> info.command().stream())
                .map(Path::of)
                .anyMatch(JavaCommand::isJava);
    }

    private Call recordedCall() throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (String variable : recorded("environment")) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[parts.length - 1]);
        }
        environment.keySet().removeAll(List.of(Children.MARK, LaunchSpec.DISK));
        List<String> call = recorded("call"); // the working folder, java, the stand-in's own folder, and the arguments
        return new Call(
                call.get(1),
                call.subList(3, call.size()),
                Path.of(call.getFirst()),
                environment,
                Files.exists(folder.resolve("redirected")));
    }

    private List<String> recorded(String name) throws IOException {
        String text = new String(Files.readAllBytes(folder.resolve(name)), StandardCharsets.UTF_8);
        for (Map.Entry<String, String> original : originals.entrySet()) {
            text = text.replace(original.getKey(), original.getValue());
        }
        List<String> parts = List.of(text.split("\0", -1));
        return parts.subList(0, parts.size() - 1);
    }
}

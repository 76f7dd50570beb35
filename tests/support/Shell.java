import module java.base;
import bench.base.TimeAndChance;
import bench.base.io.FileTree;
import bench.base.os.Platform;

/** Runs commands as a user would. */
record Shell(Path folder, Map<String, String> environment) {

    /** As the launcher chooses it. With this, a JVM starts faster. */
    private static final List<String> HUGE_PAGES = Platform.hasHugePages()
            ? List.of("-XX:+UseTransparentHugePages") : List.of();

    /** Starts a JVM that ends too soon for the optimizing compiler or a concurrent collector to pay off. */
    static final List<String> SHORT_LIVED_JAVA = Stream.of(List.of(System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"), HUGE_PAGES)
            .flatMap(List::stream).toList();

    /** The variables of every command, wherever the tests were started. A test may override them. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "MAELSTROM_OTHER_RUNS", "5", // randomized runs after a valid one
            "MAELSTROM_RACES", "off", // only RaceSearchTest pays for a race build
            "CI", "true"); // searches are thorough, and have a fixed seed

    /** Only the tests' own code reads these variables. As variables, they also reach nested commands. */
    private static final String PARITY_CHECK = "TESTS_PARITY_CHECK";
    private static final String REAL_TIME_AND_CHANCE = "TESTS_REAL_TIME_AND_CHANCE";

    /** How a command ended. */
    record Result(int status, String out, String err) {

        /** Says what a slow command is doing. Whether it appears depends on the load of the machine. */
        static final String PROGRESS_LINE = "(?m)^ *\\d+ s  [\\w ,;()'-]+(?:\\.java:\\d+)?\n";

        Result {
            err = err.replaceAll(PROGRESS_LINE, "");
        }
    }

    /** The repository's folder. Tests are started there or below. */
    static Path home() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("lib/Maelstrom.java"))) {
            folder = folder.getParent();
        }
        return folder;
    }

    /** The command for a JVM that runs a class of these tests, for a short time. */
    static List<String> java(String mainClass, String... options) {
        return java(List.of(), mainClass, options);
    }

    /** The same with more folders of classes. They come last, because the archive has the classes before them. */
    static List<String> java(List<Path> folders, String mainClass, String... options) {
        String classpath = Stream.concat(Stream.of(System.getProperty("java.class.path")), folders.stream())
                .map(Object::toString).collect(Collectors.joining(File.pathSeparator));
        return Stream.of(SHORT_LIVED_JAVA, List.of(Archive.OPTION), List.of(options),
                List.of("-cp", classpath, mainClass)).flatMap(List::stream).toList();
    }

    /** Classes as Java keeps them in memory, at a fixed place: so the many JVMs of the tests start in half the time. */
    private static final class Archive {

        private static final String REQUESTS = """
                {"src":"n1","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}
                {"src":"n1","dest":"n0","body":{"type":"echo","msg_id":2,"echo":1}}
                """;
        private static final String OPTION = option();

        /** Java archives no classes that lie in a folder, as after a compilation by hand. */
        private static String option() {
            boolean hasFolder = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                    .anyMatch(entry -> Files.isDirectory(Path.of(entry)));
            Path archive = hasFolder ? null : make();
            return archive == null || Files.notExists(archive) ? "-Xshare:auto" : "-XX:SharedArchiveFile=" + archive;
        }

        private static Path make() {
            try {
                Path folder = Files.createTempDirectory("archive");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> FileTree.delete(folder)));
                Path file = folder.resolve("tests.jsa");
                Shell.in(folder).run(REQUESTS, Stream.concat(SHORT_LIVED_JAVA.stream(), Stream.of(
                        "-XX:ArchiveClassesAtExit=" + file, "-cp", System.getProperty("java.class.path"),
                        EchoNode.class.getName())).toArray());
                return file;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Loads the classes for the archive. Most JVMs of the tests are nodes. */
    static final class EchoNode {

        private record Echo(Object echo) {
        }

        public static void main(String... args) {
            Maelstrom.serve(node -> node.on(Echo.class, request -> request));
        }
    }

    static Shell in(Path folder) {
        Map<String, String> variables = new HashMap<>(DEFAULTS);
        variables.putAll(InstalledUpstream.HIDING_VARIABLES);
        return new Shell(folder, variables);
    }

    /** The PATH that a command gets, unless a test sets another. */
    static String path() {
        return InstalledUpstream.HIDING_VARIABLES.getOrDefault("PATH", System.getenv("PATH"));
    }

    Shell with(String name, Object value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(name, value.toString());
        return new Shell(folder, more);
    }

    /** Lets commands compare a Java node with a real process, as they do for users. That costs the start of a JVM. */
    Shell withParityCheck() {
        return with(PARITY_CHECK, true);
    }

    boolean checksParity() {
        return environment.containsKey(PARITY_CHECK);
    }

    /** Gives commands random seeds, and deadlines in real time, as users get them. */
    Shell withRealTimeAndChance() {
        return with(REAL_TIME_AND_CHANCE, true);
    }

    TimeAndChance timeAndChance() {
        return environment.containsKey(REAL_TIME_AND_CHANCE) ? TimeAndChance.REAL : TimeAndChance.REPEATABLE;
    }

    /** This shell's variables, and those that it inherits. */
    Map<String, String> wholeEnvironment() {
        Map<String, String> all = new HashMap<>(System.getenv());
        all.putAll(environment);
        return all;
    }

    Result run(String input, Object... command) {
        ProcessBuilder builder = new ProcessBuilder(List.of(command).stream().map(Object::toString).toList());
        builder.directory(folder.toFile()).environment().putAll(environment);
        try {
            Process process = builder.start();
            CompletableFuture<String> err = CompletableFuture.supplyAsync(() -> read(process.errorReader()),
                    reading -> Thread.ofPlatform().daemon().start(reading)); // the common pool has few threads
            process.outputWriter().append(input).close();
            String out = read(process.inputReader());
            return new Result(process.onExit().join().exitValue(), out, err.join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Reader reader) {
        try (reader) {
            return reader.readAllAsString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Skips a test unless all these programs are on the PATH. */
    static void assumeThereIs(String... programs) {
        for (String program : programs) {
            MissingTool.skipUnless(Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))), program);
        }
    }

    /**
     * Writes a fake program. A child process copies it into place: a process that another test starts meanwhile would
     * inherit our open file, and Linux refuses to execute a file that is open for writing ("Text file busy").
     */
    static Path program(Path file, String script) throws IOException {
        Files.createDirectories(file.getParent());
        Process cat = new ProcessBuilder("sh", "-c", "cat >\"$0\"", file.toString()).start();
        try (Writer text = cat.outputWriter(StandardCharsets.UTF_8)) {
            text.write("#!/bin/sh\n" + script + "\n");
        }
        if (cat.onExit().join().exitValue() != 0) {
            throw new IOException(read(cat.errorReader()));
        }
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}

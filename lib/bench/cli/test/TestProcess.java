package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.os.CommandLauncher;
import bench.base.os.ShutdownHook;
import bench.base.shell.Words;
import bench.base.term.WaitNotice;
import bench.check.Status;
import bench.cli.Cli;
import bench.program.BuildMemo;
import bench.program.Cache;
import bench.program.ShellWords;
import bench.report.finding.Findings;
import bench.search.pool.Crew;
import bench.search.seeds.Variants;
import bench.verify.TestResult;

/** Runs a nested {@code maelstrom test} or {@code challenge}, in a child process or in this JVM. */
public final class TestProcess {

    public static final Duration FOREVER = Duration.ofDays(10_000);

    private final Context context;
    private final CommandLauncher launcher;
    /** The notes about fallbacks that were shown. A program has the same ones at each level. */
    private final Set<String> relayed = ConcurrentHashMap.newKeySet();

    /** Runs a command whose stderr goes to a file. Returns its exit status, or nothing if it took too long. */
    private interface Execution {
        OptionalInt run(Words words, Path errors) throws IOException, InterruptedException;
    }

    public TestProcess(Context context, CommandLauncher launcher) {
        this.context = context;
        this.launcher = launcher;
    }

    /**
     * Runs a command with its options in this folder. Ends it when the patience is over.
     *
     * @param test    what a table calls the test
     * @param program what it calls the program
     */
    public TestResult run(Path folder, Words words, Duration patience, String test, String program)
            throws IOException, InterruptedException {
        return collect(words, patience, test, program, (all, errors) -> Children.await(launcher.start(
                context.process(command(all)).directory(context.absoluteFolder().resolve(folder).toFile())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(errors.toFile())), patience));
    }

    /** Runs a command without a time limit. This saves the start and the warm-up of a JVM. */
    public TestResult runInThisJvm(Path folder, Words words, BuildMemo builds, Runnable beforeRealTime, String test,
                                   String program) throws IOException, InterruptedException {
        return collect(words, FOREVER, test, program, (all, errors) -> {
            try (OutputStream err = Files.newOutputStream(errors)) {
                int status = Cli.run(context.in(folder).printingTo(OutputStream.nullOutputStream())
                        .printingErrorsTo(err), launcher, builds, beforeRealTime, all.all().toArray(String[]::new));
                ShutdownHook.haltIfEnding(); // a signal has killed the nodes
                return OptionalInt.of(status);
            } catch (VirtualMachineError e) {
                Files.writeString(errors, "The bench itself failed: " + e);
                return OptionalInt.of(Status.BROKEN.status());
            }
        });
    }

    private TestResult collect(Words words, Duration patience, String test, String program, Execution execution)
            throws IOException, InterruptedException {
        Path note = temporary(".store");
        Path errors = temporary(".errors");
        long begin = System.nanoTime();
        try {
            OptionalInt status = execution.run(words.with(List.of("--store-to", note.toString())), errors);
            Duration time = Duration.ofNanos(System.nanoTime() - begin);
            if (status.isEmpty()) {
                return TestResult.unfinished(test, program, Status.BROKEN,
                        "The test did not finish within " + patience.toSeconds() + " s.", time);
            }
            Status ending = Status.ofStatus(status.getAsInt());
            String complaint = Files.readString(errors).lines().filter(line -> !line.startsWith(Cache.WAITING))
                    .filter(WaitNotice.LINE.asMatchPredicate().negate())
                    .collect(Collectors.joining("\n")).strip();
            String run = Files.readString(note);
            if (run.isEmpty()) {
                return ending == Status.VALID || complaint.isEmpty()
                        ? new TestResult(test, program, "", ending, Findings.NONE, time)
                        : TestResult.unfinished(test, program, ending, complaint, time);
            }
            TestResult result = TestResult.fromJson(run).named(test, program);
            relay(program, String.join("\n", result.notes()));
            return result;
        } finally {
            Files.deleteIfExists(note);
            Files.deleteIfExists(errors);
        }
    }

    /** Shows a test's notes about fallbacks, which would be discarded with the rest of its output. */
    private void relay(String program, String notes) {
        String text = program + ":\n" + notes;
        if (!notes.isEmpty() && relayed.add(text)) {
            context.err().println(text);
        }
    }

    private static Path temporary(String suffix) throws IOException {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "gossip-glomers" + UUID.randomUUID() + suffix);
        file.toFile().deleteOnExit(); // before it exists: once Ctrl-C ends this JVM, this throws, and nothing stays
        return Files.createFile(file);
    }

    /** Processes that serve as {@link bench.search.pool.SeedWorker}s for these runs. */
    Crew crew(String bin, List<String> args, Variants runs) {
        Words serve = new Words(args).startingWith("test", "--serve", "--bin", bin, "--");
        return new Crew(context, launcher, command(serve), runs);
    }

    private List<String> command(Words words) {
        return words.startingWith(context.home().resolve("lib/bin/maelstrom").toString()).all();
    }

    /** {@code --debug}: the same command in a JVM that waits for a debugger; a breakpoint stops all nodes. */
    int debug(Words words, Path script) throws IOException, InterruptedException {
        int port = freePort();
        ProcessBuilder builder = context.process(command(words)).inheritIO();
        builder.environment().put(Context.JAVA_OPTIONS,
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:" + port);
        context.out().println("Debugger: waiting on port " + port + " once Java says so. Attach an IDE (remote JVM, "
                + "localhost:" + port + "), or: jdb -sourcepath "
                + ShellWords.join(List.of(script.toAbsolutePath().getParent().toString())) + " -attach " + port);
        return Children.await(Children.start(builder));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}

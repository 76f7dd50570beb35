import module java.base;

/** A learner's folder with one node, which is edited and tested with the bench and the helper of some checkout. */
final class Workshop implements AutoCloseable {

    private static final String INCLUDE_DIRECTIVE = "//SOURCES ";
    private static final String HELPER = "Maelstrom.java";

    /** How the line begins with which {@code watch} ends each test. */
    private static final String PROMPT = "Keys:";

    private final Path checkout;
    private final Path file;
    private final String source;
    private final Duration timeLimit;

    /** The latest command, or null before the first. */
    private Process command;

    enum Verdict {
        PASSES,
        FAILS,
        /** The test was stopped at the time limit. */
        NONE
    }

    /** @param diskMegabytes the size of the files that the test has left in {@code store} */
    record Result(Verdict verdict, UsageMeter.Usage usage, double diskMegabytes) {}

    /**
     * Writes the node and the files that it includes.
     *
     * @param file the node's place in an empty folder
     * @param origin the folder from which the node's includes are copied, except for the helper
     */
    Workshop(Path checkout, Path file, String source, Path origin, Duration timeLimit) throws IOException {
        this.checkout = checkout;
        this.file = file;
        this.source = copyIncludes(source, origin);
        this.timeLimit = timeLimit;
        edit();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x")); // a node in Python needs it
    }

    /** Copies the included files into the folder {@code lib}, and returns the source with their new paths. */
    private String copyIncludes(String original, Path origin) throws IOException {
        String adapted = original;
        for (String line : original.lines().filter(each -> each.startsWith(INCLUDE_DIRECTIVE)).toList()) {
            Path included = origin.resolve(line.substring(INCLUDE_DIRECTIVE.length()));
            if (included.endsWith(HELPER)) {
                included = checkout.resolve("lib").resolve(HELPER);
            }
            Files.copy(included, Files.createDirectories(file.resolveSibling("lib")).resolve(included.getFileName()));
            adapted = adapted.replace(line, INCLUDE_DIRECTIVE + "lib/" + included.getFileName());
        }
        return adapted;
    }

    /** Changes the code, also in its compiled form, so that no cache has seen this version. */
    private void edit() throws IOException {
        String constant = file.toString().endsWith(".py") ? "EDIT = %d\n" : "static final long EDIT = %dL;\n";
        Files.writeString(file, source + constant.formatted(System.nanoTime()));
    }

    /** Edits the node, and tests it with a new {@code maelstrom challenge}. */
    Result challenge(String level) throws IOException, InterruptedException {
        edit();
        start("challenge", level, file.getFileName().toString(), "--engine", "sim");
        return awaitResult();
    }

    /** Starts {@code maelstrom watch}, and returns the result of the test with which it begins. */
    Result startWatch(String level) throws IOException, InterruptedException {
        start("watch", level);
        return awaitResult();
    }

    /** Edits the node, and returns the result of the test that {@code watch} then runs. */
    Result save() throws IOException, InterruptedException {
        edit();
        return awaitResult();
    }

    ProcessHandle process() {
        return command.toHandle();
    }

    private void start(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(checkout.resolve("lib/bin/maelstrom").toString());
        builder.command().addAll(List.of(arguments));
        command = builder.directory(file.getParent().toFile()).redirectErrorStream(true).start();
    }

    /** Measures the test that has just begun. At the time limit, it ends the command. */
    private Result awaitResult() throws IOException, InterruptedException {
        Instant start = Instant.now();
        UsageMeter meter = new UsageMeter(process());
        Optional<String> output = awaitOutput();
        UsageMeter.Usage usage = meter.stop();
        if (output.isEmpty()) {
            close();
            return new Result(Verdict.NONE, usage, storedMegabytesSince(start));
        }

        double diskMegabytes = storedMegabytesSince(start);
        if (diskMegabytes == 0) {
            throw new IllegalStateException("The node was not tested:\n" + output.get());
        }
        Verdict verdict = output.get().contains(" is passed") ? Verdict.PASSES : Verdict.FAILS;
        return new Result(verdict, usage, diskMegabytes);
    }

    /** Returns what the current test prints, or empty if it does not end within the time limit. */
    private Optional<String> awaitOutput() throws IOException, InterruptedException {
        FutureTask<String> reading = new FutureTask<>(this::readUntilPromptOrExit);
        Thread.ofPlatform().daemon().start(reading);
        try {
            return Optional.of(reading.get(timeLimit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private String readUntilPromptOrExit() throws IOException, InterruptedException {
        BufferedReader reader = command.inputReader(StandardCharsets.UTF_8);
        StringBuilder output = new StringBuilder();
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            if (line.startsWith(PROMPT)) {
                return output.toString();
            }
            output.append(line).append('\n');
        }
        command.waitFor();
        return output.toString();
    }

    /** Returns the size of the files in {@code store} that were written after this time. */
    double storedMegabytesSince(Instant start) {
        return bytesWrittenSince(start, file.resolveSibling("store").toFile()) / 1e6;
    }

    /** Uses {@link File}, which does not throw if {@code watch} deletes an old run meanwhile. */
    private static long bytesWrittenSince(Instant start, File entry) {
        if (Files.isSymbolicLink(entry.toPath())) {
            return 0;
        }
        File[] children = entry.listFiles();
        if (children != null) {
            return Stream.of(children).mapToLong(child -> bytesWrittenSince(start, child)).sum();
        }
        return entry.lastModified() >= start.toEpochMilli() ? entry.length() : 0;
    }

    /** Kills the latest command and its descendants. */
    @Override
    public void close() {
        if (command != null) {
            List<ProcessHandle> descendants = command.descendants().toList();
            command.destroyForcibly().onExit().join();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}

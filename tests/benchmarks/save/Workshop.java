import module java.base;

/** A learner's folder with one node, which is edited and tested with the bench and the helper of some checkout. */
final class Workshop implements AutoCloseable {

    private static final String INCLUDE_DIRECTIVE = "//SOURCES ";
    private static final String HELPER = "Maelstrom.java";

    /** How the line begins with which {@code watch} ends each test. */
    private static final String PROMPT = "Keys:";

    /** Matches the headline of a failure. */
    private static final Pattern FAILURE = Pattern.compile("\\s*✗.*");

    private static final Pattern JACKSON = Pattern.compile("//DEPS tools\\.jackson\\.core:jackson-databind:\\S+");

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

    /**
     * What one test has found, and what it has cost.
     *
     * @param secondsToFailure when the test first printed the headline of a failure; empty if it printed none
     * @param diskMegabytes    the size of the files that the test has left in {@code store}
     */
    record Result(Verdict verdict, OptionalDouble secondsToFailure, UsageMeter.Usage usage, double diskMegabytes) {}

    /** What one test has printed, and when the first headline of a failure came. */
    private record Output(String text, OptionalDouble secondsToFailure) {}

    /**
     * Writes the node and the files that it includes.
     *
     * @param file the node's place in an empty folder
     * @param origin the folder from which the node's includes are copied, except for the helper
     */
    Workshop(Path checkout, Path file, String source, Path origin, Duration timeLimit) throws IOException {
        this.checkout = checkout;
        this.file = file;
        this.source = withOwnJackson(copyIncludes(source, origin));
        this.timeLimit = timeLimit;
        edit();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x")); // a node in Python needs it
    }

    /** Copies the included files into the folder {@code lib}, and returns the source with their new paths. */
    private String copyIncludes(String original, Path origin) throws IOException {
        String adapted = original;
        for (String line : original.lines().filter(each -> each.startsWith(INCLUDE_DIRECTIVE)).toList()) {
            StringJoiner copies = new StringJoiner(" ", INCLUDE_DIRECTIVE, "");
            for (String name : line.substring(INCLUDE_DIRECTIVE.length()).split(" +")) {
                Path included = name.endsWith(HELPER) ? checkout.resolve("lib", HELPER) : origin.resolve(name);
                Path folder = Files.createDirectories(file.resolveSibling("lib"));
                Files.copy(included, folder.resolve(included.getFileName()));
                copies.add("lib/" + included.getFileName());
            }
            adapted = adapted.replace(line, copies.toString());
        }
        return adapted;
    }

    /** Returns a script with the Jackson of the checkout's solutions, because any other version costs a bench more. */
    private String withOwnJackson(String script) throws IOException {
        Matcher own = JACKSON.matcher(Files.readString(checkout.resolve("echo.java")));
        if (!own.find()) {
            throw new IllegalStateException("echo.java in " + checkout + " names no version of Jackson");
        }
        return JACKSON.matcher(script).replaceAll(own.group());
    }

    /**
     * Changes the code, also in its compiled form, so that no cache has seen this version. It first deletes the
     * remembered failures, which would spare the next test its search.
     */
    private void edit() throws IOException {
        forgetFailures();
        String constant =
                switch (extension()) {
                    case "py" -> "EDIT = %d\n";
                    case "kt" -> "const val EDIT = %dL\n";
                    default -> "static final long EDIT = %dL;\n";
                };
        Files.writeString(file, source + constant.formatted(System.nanoTime()));
    }

    private void forgetFailures() throws IOException {
        Path failures = file.resolveSibling(".maelstrom-failures");
        if (Files.exists(failures)) {
            try (Stream<Path> paths = Files.walk(failures)) {
                for (Path path : paths.toList().reversed()) {
                    Files.delete(path);
                }
            }
        }
    }

    private String extension() {
        String name = file.getFileName().toString();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /**
     * Edits the node, and tests it with a new {@code maelstrom challenge}. The bench does not build Kotlin, so that
     * build is not measured.
     *
     * @param seed decides the official run and the search
     */
    Result challenge(String level, long seed) throws IOException, InterruptedException {
        edit();
        String program = extension().equals("kt") ? KotlinCompiler.build(file) : file.getFileName().toString();
        start("challenge", level, program, "--engine", "sim", "--search-seed", Long.toString(seed));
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
        Optional<Output> output = awaitOutput(meter);
        UsageMeter.Usage usage = meter.stop();
        if (output.isEmpty()) {
            close();
            return new Result(Verdict.NONE, OptionalDouble.empty(), usage, storedMegabytesSince(start));
        }

        double diskMegabytes = storedMegabytesSince(start);
        if (diskMegabytes == 0) {
            throw new IllegalStateException("The node was not tested:\n" + output.get().text());
        }
        Verdict verdict = output.get().text().contains(" is passed") ? Verdict.PASSES : Verdict.FAILS;
        return new Result(verdict, output.get().secondsToFailure(), usage, diskMegabytes);
    }

    /** Returns what the current test prints, or empty if it does not end within the time limit. */
    private Optional<Output> awaitOutput(UsageMeter meter) throws IOException, InterruptedException {
        FutureTask<Output> reading = new FutureTask<>(() -> readUntilPromptOrExit(meter));
        Thread.ofPlatform().daemon().start(reading);
        try {
            return Optional.of(reading.get(timeLimit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private Output readUntilPromptOrExit(UsageMeter meter) throws IOException, InterruptedException {
        BufferedReader reader = command.inputReader(StandardCharsets.UTF_8);
        StringBuilder text = new StringBuilder();
        OptionalDouble secondsToFailure = OptionalDouble.empty();
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            if (line.startsWith(PROMPT)) {
                return new Output(text.toString(), secondsToFailure);
            }
            if (secondsToFailure.isEmpty() && FAILURE.matcher(line).matches()) {
                secondsToFailure = OptionalDouble.of(meter.seconds());
            }
            text.append(line).append('\n');
        }
        command.waitFor();
        return new Output(text.toString(), secondsToFailure);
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

///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// The time from an edit to the level's result, with this checkout and as a ratio to another one: after a save in
// `maelstrom watch`, and with a new `maelstrom challenge`. Each command waits until all JVMs are idle, as while
// somebody edits. A selection names rows by any part of their first cell, such as "watch" or "3d broadcast".
//
//     lib/bin/jbang tests/benchmarks/SaveToResult.java OTHER-CHECKOUT [pairs, 5 by default] [selection ...]
//
// With --saves, it shows what a long session costs: the worker's heap and threads, store/, and CPU time while idle.
//
//     lib/bin/jbang tests/benchmarks/SaveToResult.java --saves 200 3c broadcast.java [a script in its place]

static final int SAMPLES = 5;
static final Duration IDLE = Duration.ofSeconds(10);

static final List<String> ROWS = List.of("watch 3c broadcast.java", "watch 5c kafka.java", "challenge 1 echo.java",
        "challenge 3c broadcast.java", "challenge 3d broadcast.java", "challenge 4 counter.java",
        "challenge 5c kafka.java", "challenge 6c txn.java", "challenge 3d tests/benchmarks/nodes/whole_set.java");

final Path home = Path.of("").toAbsolutePath();
Path scratch;

/** A participant's script, in a folder with the helper of the checkout that tests it. */
record Workshop(Path checkout, Path file, String source) {

    /** Changes the compiled code, so that no cache has seen this version. */
    void edit() throws IOException {
        Files.writeString(file, source + "static final long EDIT = " + System.nanoTime() + "L;\n");
    }

    Process start(String... arguments) throws IOException {
        List<String> command = Stream.concat(Stream.of(checkout + "/lib/bin/maelstrom"), Stream.of(arguments)).toList();
        return new ProcessBuilder(command).directory(file.getParent().toFile()).redirectErrorStream(true).start();
    }
}

void main(String... args) throws Exception {
    scratch = Files.createTempDirectory("save-to-result");
    try {
        if (args[0].equals("--saves")) {
            longSession(workshop(home, Path.of(args[args.length - 1]), args[3]), args[2], Integer.parseInt(args[1]));
        } else {
            compare(Path.of(args[0]).toAbsolutePath(), args.length > 1 ? Integer.parseInt(args[1]) : 5,
                    Stream.of(args).skip(2).toList());
        }
    } finally {
        endSessions();
        output("rm", "-rf", scratch.toString());
    }
}

void compare(Path other, int pairs, List<String> selection) throws Exception {
    for (Path checkout : List.of(other, home)) { // builds it
        rerun(checkout, "challenge 1 echo.java").call();
    }
    IO.println("| command | median (s) | other checkout (s) | median ratio |");
    IO.println("| --- | ---: | ---: | ---: |");
    for (String row : ROWS) {
        if (selection.isEmpty() || selection.stream().anyMatch(row::contains)) {
            printRow(row, rerun(home, row), rerun(other, row), pairs);
            endSessions();
        }
    }
}

/** The two take turns, so that both see the same machine. */
void printRow(String row, Callable<Double> ours, Callable<Double> theirs, int count) throws Exception {
    record Pair(double theirs, double ours) {}
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < count) {
        pairs.add(new Pair(whenIdle(theirs), whenIdle(ours)));
    }
    IO.println("| %s | %.1f | %.1f | %.2f |".formatted(row, median(pairs, Pair::ours), median(pairs, Pair::theirs),
            median(pairs, pair -> pair.ours / pair.theirs)));
}

<T> double median(List<T> all, ToDoubleFunction<T> metric) {
    return all.stream().mapToDouble(metric).sorted().toArray()[all.size() / 2];
}

/** Returns what edits the script of a row, and gives the seconds until its result. */
Callable<Double> rerun(Path checkout, String row) throws IOException {
    String[] words = row.split(" ");
    String name = Path.of(words[2]).getFileName().toString();
    Workshop workshop = workshop(checkout, Path.of(words[2]), name);
    if (words[0].equals("watch")) {
        Process watch = workshop.start("watch", words[1]);
        await(watch, "Keys:");
        return () -> save(watch, workshop);
    }
    return () -> {
        workshop.edit();
        long begin = System.nanoTime();
        Process challenge = workshop.start("challenge", words[1], name, "--engine", "sim");
        await(challenge, " is passed");
        challenge.waitFor();
        return (System.nanoTime() - begin) / 1e9;
    };
}

/** A first command leaves a JVM behind that makes the start-up archives, and a session warms up. */
double whenIdle(Callable<Double> measurement) throws Exception {
    long before;
    do {
        before = javaCpuMillis();
        Thread.sleep(700);
    } while (Math.abs(javaCpuMillis() - before) > 100);
    return measurement.call();
}

long javaCpuMillis() {
    return ProcessHandle.allProcesses().map(ProcessHandle::info)
            .filter(info -> info.commandLine().orElse("").contains("/bin/java"))
            .flatMap(info -> info.totalCpuDuration().stream()).mapToLong(Duration::toMillis).sum();
}

void endSessions() {
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
        child.destroy();
        child.onExit().join();
    }
}

void longSession(Workshop workshop, String level, int saves) throws Exception {
    Process watch = workshop.start("watch", level);
    await(watch, "Keys:");
    ProcessHandle worker = watch.children().findFirst().orElseThrow();
    IO.println("| saves | heap after a full GC (MB) | resident (MB) | threads | store/ (MB) |");
    IO.println("| ---: | ---: | ---: | ---: | ---: |");
    for (int i = 1; i <= saves; i++) {
        save(watch, workshop);
        if (i % Math.ceilDiv(saves, SAMPLES) == 0 || i == saves) {
            String total = jcmd(worker, "GC.class_histogram").getLast(); // collects the garbage first
            long threads = jcmd(worker, "Thread.print").stream().filter(line -> line.startsWith("\"")).count();
            Path store = workshop.file.resolveSibling("store");
            String kibibytes = output("du", "-sk", store.toString()).getFirst().split("\t")[0];
            String resident = output("ps", "-o", "rss=", "-p", Long.toString(worker.pid())).getFirst().strip();
            IO.println("| %d | %.1f | %.0f | %d | %.1f |".formatted(i, Long.parseLong(total.split(" +")[2]) / 1e6,
                    Long.parseLong(resident) * 1024 / 1e6, threads, Long.parseLong(kibibytes) * 1024 / 1e6));
        }
    }
    Thread.sleep(IDLE); // the JIT compiler finishes its queue
    Duration before = cpuTime(watch.toHandle()).plus(cpuTime(worker));
    Thread.sleep(IDLE);
    Duration used = cpuTime(watch.toHandle()).plus(cpuTime(worker)).minus(before);
    IO.println("%nIdle: %.1f %% of one core".formatted(100.0 * used.toMillis() / IDLE.toMillis()));
}

Duration cpuTime(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow();
}

/** Makes a folder with a copy of a script under this name, and with the files that it includes. */
Workshop workshop(Path checkout, Path script, String name) throws IOException {
    Path folder = Files.createTempDirectory(scratch, "workshop");
    String source = Files.readString(home.resolve(script));
    for (String line : source.lines().filter(each -> each.startsWith("//SOURCES ")).toList()) {
        Path included = checkout.resolve(script).resolveSibling(line.substring("//SOURCES ".length())).normalize();
        Files.copy(included, Files.createDirectories(folder.resolve("lib")).resolve(included.getFileName()));
        source = source.replace(line, "//SOURCES lib/" + included.getFileName());
    }
    Workshop workshop = new Workshop(checkout, folder.resolve(name), source);
    workshop.edit();
    return workshop;
}

double save(Process watch, Workshop workshop) throws IOException {
    workshop.edit();
    long begin = System.nanoTime();
    await(watch, " is passed");
    double seconds = (System.nanoTime() - begin) / 1e9;
    await(watch, "Keys:");
    return seconds;
}

/** Reads up to a line with this text. Fails if the test ends without one. */
void await(Process command, String text) throws IOException {
    BufferedReader lines = command.inputReader(StandardCharsets.UTF_8);
    StringBuilder seen = new StringBuilder();
    for (String line = ""; !line.contains(text); line = Objects.requireNonNull(lines.readLine(), seen::toString)) {
        seen.append(line).append('\n');
        if (line.startsWith("Keys:")) {
            throw new IllegalStateException("'" + text + "' is missing from:" + seen);
        }
    }
}

List<String> jcmd(ProcessHandle jvm, String command) throws IOException {
    return output(System.getProperty("java.home") + "/bin/jcmd", Long.toString(jvm.pid()), command);
}

List<String> output(String... command) throws IOException {
    return new ProcessBuilder(command).redirectErrorStream(true).start().inputReader().readAllLines();
}

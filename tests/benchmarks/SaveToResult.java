///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES save/Workshop.java save/UsageMeter.java save/KotlinCompiler.java

// What it costs to get a level's result after an edit, with this checkout and as a ratio to another one: after a save
// in `maelstrom watch`, and with a new `maelstrom challenge`. It tests our solutions, the naive nodes that learners
// write first, and costly nodes. Each checkout uses its own solutions, helper and version of Jackson. All other nodes
// are those of this checkout. It needs Linux.
//
//     lib/bin/jbang tests/benchmarks/SaveToResult.java [--limit SECONDS] [--seed N] OTHER-CHECKOUT [PAIRS [ROW ...]]
//
// There are 5 pairs by default. They have the search seeds N, N + 1 and so on, from 1 by default, which also decide
// the official runs. `watch` takes no seed, so its rows are random. No test sees the failures of an earlier one.
//
// A ROW selects rows by any part of their first cell, such as "7d" or one of these groups:
//
//     solution   the six solutions
//     naive      first attempts
//     costly     the nodes that keep a user waiting longest; tune the bench on these
//     control    other costly nodes, which show whether such a gain holds in general
//
// "To failure" is the time until the headline of a failure is printed, and "to end" includes its explanation.
// A test that has no verdict after the limit, 120 s by default, is stopped, and its checkout leaves that row.
//
// With --saves, it shows what a long session costs: the worker's heap and threads, store/, and CPU time while idle.
//
//     lib/bin/jbang tests/benchmarks/SaveToResult.java --saves 200 3c broadcast.java [a script in its place]

static final int DEFAULT_PAIRS = 5;
static final int SAMPLES = 5;
static final Duration IDLE = Duration.ofSeconds(10);
static final Path NODES = Path.of("tests/benchmarks/nodes");
static final Path PLAIN_RAFT = Path.of("lib/examples/plain_raft.java");
static final Path MICRORAFT = Path.of("lib/examples/microraft");

static final List<Row> ROWS = List.of(
        Row.solution("watch", "3c", "broadcast.java"),
        Row.solution("watch", "5c", "kafka.java"),
        Row.solution("challenge", "1", "echo.java"),
        Row.solution("challenge", "2", "unique_ids.java"),
        Row.solution("challenge", "3c", "broadcast.java"),
        Row.solution("challenge", "3d", "broadcast.java"),
        Row.solution("challenge", "4", "counter.java"),
        Row.solution("challenge", "5c", "kafka.java"),
        Row.solution("challenge", "6c", "txn.java"),
        Row.naive("challenge", "3d", "broadcast.java", "whole_set.java").every(400),
        Row.naive("watch", "3d", "broadcast.java", "forward_with_retries.java"),
        Row.naive("watch", "3d", "broadcast.java", "whole_set.java").every(100),
        Row.naive("watch", "3d", "broadcast.java", "whole_set.java").every(400),
        Row.naive("watch", "3d", "broadcast.py", "whole_set.py"),
        Row.naive("watch", "4", "counter.java", "one_key_counter.java"),
        Row.naive("watch", "5b", "kafka.java", "key_per_message.java"),
        Row.naive("watch", "5b", "kafka.java", "key_per_log.java"),
        Row.naive("watch", "6b", "txn.java", "whole_store.java"),
        Row.costly("3d", NODES.resolve("pinger.java")),
        Row.costly("5c", NODES.resolve("threaded_kafka.java")),
        Row.costly("7c", PLAIN_RAFT),
        Row.costly("7d", PLAIN_RAFT),
        Row.costly("7c", MICRORAFT.resolve("microraft_0_7.java")),
        Row.control("3c", NODES.resolve("coroutines.kt")),
        Row.control("3c", NODES.resolve("coroutines.kt")).withBug(),
        Row.control("5c", NODES.resolve("threaded_kafka.java")).withBug(),
        Row.control("7c", PLAIN_RAFT).edited("that votes for any log", Pattern.quote(" || !isUpToDate(request)"), ""),
        Row.control("7d", PLAIN_RAFT).edited("with forgetful followers", Pattern.quote("save(first + known);"), ""),
        Row.control("7c", MICRORAFT.resolve("microraft_kv.java")));

static final List<Metric> METRICS = List.of(
        new Metric("to failure (s)", "%.1f", result -> result.secondsToFailure().orElse(Double.NaN)),
        new Metric("to end (s)", "%.1f", result -> result.usage().seconds()),
        new Metric("CPU time (s)", "%.1f", result -> result.usage().cpuSeconds()),
        new Metric("peak memory (MB)", "%.0f", result -> result.usage().peakMegabytes()),
        new Metric("disk (MB)", "%.1f", Workshop.Result::diskMegabytes));

final Path home = Path.of("").toAbsolutePath();
Path scratch;
Duration timeLimit = Duration.ofSeconds(120);
long firstSeed = 1;

/**
 * One row of the table.
 *
 * @param fileName the name under which the level expects the node
 * @param adapt changes the node's source, such as to plant a bug
 */
record Row(String title, String command, String level, String fileName, Path node, UnaryOperator<String> adapt) {

    static Row solution(String command, String level, String script) {
        String title = "%s %s solution %s".formatted(command, level, script);
        return new Row(title, command, level, script, Path.of(script), UnaryOperator.identity());
    }

    static Row naive(String command, String level, String fileName, String node) {
        String title = "%s %s naive %s".formatted(command, level, node);
        return new Row(title, command, level, fileName, NODES.resolve(node), UnaryOperator.identity());
    }

    static Row costly(String level, Path node) {
        return challenge("costly", level, node);
    }

    static Row control(String level, Path node) {
        return challenge("control", level, node);
    }

    private static Row challenge(String group, String level, Path node) {
        String fileName = node.getFileName().toString();
        String title = "challenge %s %s %s".formatted(level, group, fileName);
        return new Row(title, "challenge", level, fileName, node, UnaryOperator.identity());
    }

    /** Whether the node is one of the six scripts at the top of a checkout. */
    boolean isSolution() {
        return node.getParent() == null;
    }

    /** Returns this row with another interval of gossip. */
    Row every(int millis) {
        return edited("every " + millis + " ms", "INTERVAL_MILLIS = \\d+", "INTERVAL_MILLIS = " + millis);
    }

    Row withBug() {
        return edited("with its bug", "HAS_BUG = false", "HAS_BUG = true");
    }

    /** Returns this row with the first match of a regular expression replaced in the node's source. */
    Row edited(String description, String regex, String replacement) {
        UnaryOperator<String> edit = source -> {
            Matcher match = Pattern.compile(regex).matcher(source);
            if (!match.find()) {
                throw new IllegalStateException(node + " has no " + regex);
            }
            return match.replaceFirst(replacement);
        };
        return new Row(title + " " + description, command, level, fileName, node, edit);
    }
}

/** @param value returns NaN if a test has no such value */
record Metric(String header, String format, ToDoubleFunction<Workshop.Result> value) {}

/** The measurements of one row with one checkout. They end with the first test that has no verdict. */
class Series implements AutoCloseable {

    final Row row;
    final Workshop workshop;
    final List<Workshop.Result> results = new ArrayList<>();
    boolean hasTimedOut;

    Series(Path checkout, Row row) throws IOException, InterruptedException {
        this.row = row;
        this.workshop = createWorkshop(checkout, row);
        if (row.command().equals("watch")) {
            hasTimedOut = workshop.startWatch(row.level()).verdict() == Workshop.Verdict.NONE;
        }
    }

    void measure(long seed) throws IOException, InterruptedException {
        if (hasTimedOut) {
            return;
        }
        boolean isWatch = row.command().equals("watch");
        Workshop.Result result = isWatch ? workshop.save() : workshop.challenge(row.level(), seed);
        hasTimedOut = result.verdict() == Workshop.Verdict.NONE;
        results.add(result);
    }

    String verdict() {
        if (hasTimedOut) {
            return "none in " + timeLimit.toSeconds() + " s";
        }
        return results.stream().map(result -> result.verdict().name().toLowerCase(Locale.ROOT)).distinct().sorted()
                .collect(Collectors.joining(" or "));
    }

    double[] values(Metric metric) {
        return results.stream().mapToDouble(metric.value()).toArray();
    }

    @Override
    public void close() {
        workshop.close();
    }
}

void main(String... args) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(args));
    takeOption(arguments, "--limit").ifPresent(seconds -> timeLimit = Duration.ofSeconds(seconds));
    takeOption(arguments, "--seed").ifPresent(seed -> firstSeed = seed);
    if (arguments.isEmpty() || !Files.isDirectory(Path.of("/proc/self"))) {
        System.err.println(
                "Usage, on Linux: SaveToResult.java [--limit SECONDS] [--seed N] OTHER-CHECKOUT [PAIRS [ROW ...]]");
        System.exit(2);
    }

    scratch = Files.createTempDirectory("save-to-result");
    try {
        if (arguments.getFirst().equals("--saves")) {
            Path node = Path.of(arguments.getLast());
            Row row = new Row("", "watch", arguments.get(2), arguments.get(3), node, UnaryOperator.identity());
            printLongSession(row, Integer.parseInt(arguments.get(1)));
        } else {
            Path other = Path.of(arguments.removeFirst()).toRealPath();
            int pairs = arguments.isEmpty() ? DEFAULT_PAIRS : Integer.parseInt(arguments.removeFirst());
            printComparison(other, pairs, selectRows(arguments));
        }
    } finally {
        output("rm", "-rf", scratch.toString());
    }
}

/** Removes an option and its number from the arguments, and returns the number. */
OptionalLong takeOption(List<String> arguments, String name) {
    int index = arguments.indexOf(name);
    if (index < 0) {
        return OptionalLong.empty();
    }
    arguments.remove(index);
    return OptionalLong.of(Long.parseLong(arguments.remove(index)));
}

List<Row> selectRows(List<String> selection) {
    for (String part : selection) {
        if (ROWS.stream().noneMatch(row -> row.title().contains(part))) {
            String titles = ROWS.stream().map(Row::title).collect(Collectors.joining("\n"));
            throw new IllegalArgumentException("No row contains '" + part + "'. The rows are:\n" + titles);
        }
    }
    return ROWS.stream().filter(row -> selection.isEmpty() || selection.stream().anyMatch(row.title()::contains))
            .toList();
}

void printComparison(Path other, int pairs, List<Row> rows) throws Exception {
    buildAndFillCaches(other);
    buildAndFillCaches(home);

    String headers = METRICS.stream().map(metric -> metric.header() + " | ratio").collect(Collectors.joining(" | "));
    IO.println("| command | verdict | other checkout's verdict | " + headers + " |");
    IO.println("| --- | --- | --- |" + " ---: | ---: |".repeat(METRICS.size()));
    for (Row row : rows) {
        awaitIdle(other);
        try (Series theirs = new Series(other, row); Series ours = new Series(home, row)) {
            for (int pair = 0; pair < pairs; pair++) {
                for (Series series : List.of(theirs, ours)) { // they take turns, so that both see the same machine
                    awaitIdle(other);
                    series.measure(firstSeed + pair);
                }
            }
            printRow(row, ours, theirs);
        }
    }
}

void buildAndFillCaches(Path checkout) throws IOException, InterruptedException {
    output(checkout.resolve("lib/bin/maelstrom").toString(), "--version"); // a build has no time limit
    try (Workshop workshop = createWorkshop(checkout, Row.solution("challenge", "1", "echo.java"))) {
        requirePass(workshop.challenge("1", firstSeed));
    }
}

/** Prints the median of each metric, and the median of its ratios. Without a verdict, there is nothing to compare. */
void printRow(Row row, Series ours, Series theirs) {
    List<String> cells = new ArrayList<>(List.of(row.title(), ours.verdict(), theirs.verdict()));
    for (Metric metric : METRICS) {
        double[] ourValues = ours.values(metric);
        double[] theirValues = theirs.values(metric);
        boolean isComparable = !ours.hasTimedOut && !theirs.hasTimedOut;
        cells.add(ours.hasTimedOut ? "" : formatMedian(metric.format(), DoubleStream.of(ourValues)));
        cells.add(isComparable ? formatMedian("%.2f", ratios(ourValues, theirValues)) : "");
    }
    IO.println("| " + String.join(" | ", cells) + " |");
}

DoubleStream ratios(double[] ours, double[] theirs) {
    return IntStream.range(0, ours.length).mapToDouble(pair -> ours[pair] / theirs[pair]);
}

/** Returns the median of the values that are not NaN, or an empty cell if there are none. */
String formatMedian(String format, DoubleStream values) {
    double[] sorted = values.filter(value -> !Double.isNaN(value)).sorted().toArray();
    return sorted.length == 0 ? "" : format.formatted(sorted[sorted.length / 2]);
}

/**
 * Waits until the JVMs of both checkouts are idle, as they are while somebody edits. A first command leaves a JVM
 * behind that makes the start-up archives, and a session warms up after a test.
 */
void awaitIdle(Path other) throws InterruptedException {
    long before;
    do {
        before = jvmCpuMillis(other);
        Thread.sleep(700);
    } while (Math.abs(jvmCpuMillis(other) - before) > 100);
}

long jvmCpuMillis(Path other) {
    long millis = 0;
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
        ProcessHandle.Info info = process.info();
        String commandLine = info.commandLine().orElse("");
        boolean namesCheckout = commandLine.contains(home + " ") || commandLine.contains(other + " ");
        if (commandLine.contains("/bin/java") && namesCheckout) {
            millis += info.totalCpuDuration().orElse(Duration.ZERO).toMillis();
        }
    }
    return millis;
}

Workshop createWorkshop(Path checkout, Row row) throws IOException {
    Path node = (row.isSolution() ? checkout : home).resolve(row.node());
    Path copy = Files.createTempDirectory(scratch, "workshop").resolve(row.fileName());
    return new Workshop(checkout, copy, row.adapt().apply(Files.readString(node)), node.getParent(), timeLimit);
}

void printLongSession(Row row, int saves) throws Exception {
    try (Workshop workshop = createWorkshop(home, row)) {
        requirePass(workshop.startWatch(row.level()));
        ProcessHandle watch = workshop.process();
        ProcessHandle worker = watch.children()
                .filter(child -> child.info().command().orElse("").endsWith("java")).findFirst().orElseThrow();
        IO.println("| saves | heap after a full GC (MB) | resident (MB) | threads | store/ (MB) |");
        IO.println("| ---: | ---: | ---: | ---: | ---: |");
        for (int save = 1; save <= saves; save++) {
            requirePass(workshop.save());
            if (save % Math.ceilDiv(saves, SAMPLES) == 0 || save == saves) {
                printSessionRow(save, worker, workshop);
            }
        }

        Thread.sleep(IDLE); // the JIT compiler finishes its queue
        Duration before = cpuTime(watch).plus(cpuTime(worker));
        Thread.sleep(IDLE);
        Duration used = cpuTime(watch).plus(cpuTime(worker)).minus(before);
        IO.println("%nIdle: %.1f %% of one core".formatted(100.0 * used.toMillis() / IDLE.toMillis()));
    }
}

void requirePass(Workshop.Result result) {
    if (result.verdict() != Workshop.Verdict.PASSES) {
        throw new IllegalStateException("The node has not passed: " + result);
    }
}

void printSessionRow(int saves, ProcessHandle worker, Workshop workshop) throws IOException {
    String total = jcmd(worker, "GC.class_histogram").getLast(); // collects the garbage first
    long heapBytes = Long.parseLong(total.split(" +")[2]);
    long threads = jcmd(worker, "Thread.print").stream().filter(line -> line.startsWith("\"")).count();
    IO.println("| %d | %.1f | %.0f | %d | %.1f |".formatted(saves, heapBytes / 1e6,
            UsageMeter.residentBytes(worker) / 1e6, threads, workshop.storedMegabytesSince(Instant.EPOCH)));
}

Duration cpuTime(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow();
}

List<String> jcmd(ProcessHandle jvm, String command) throws IOException {
    return output(System.getProperty("java.home") + "/bin/jcmd", Long.toString(jvm.pid()), command);
}

List<String> output(String... command) throws IOException {
    return new ProcessBuilder(command).redirectErrorStream(true).start().inputReader().readAllLines();
}

///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

// How long `maelstrom challenge` keeps somebody waiting, with this checkout and with another one, in pairs. Each cell
// has the median here, and in parentheses the median of its ratio to the other checkout. At the levels with one node,
// the last column is the floor: the same requests, sent to the node one at a time by a driver that checks nothing.
// A second table has commands that fail, with and without --json. A third has the nodes that cost the most: one
// that sends many large messages at 3d, and an endless loop at 5a. It needs Linux, GNU time, Go and Python.
//
//     lib/bin/jbang tests/benchmarks/Wait.java OTHER-CHECKOUT [pairs, 3 by default] [selection ...]
//
// The selection has languages, levels, and "passing", "failing" or "costly".

static final List<String> LEVELS = List.of("1", "2", "3a", "3b", "3c", "3d", "4", "5a", "5c", "6a", "6c");
static final Set<String> ONLY_IN_JAVA = Set.of("1", "3c", "4");
static final List<String> LANGUAGES = List.of("Java", "Go", "Python");
static final Map<Character, String> SCRIPTS = Map.of('1', "echo.java", '2', "unique_ids.java", '3', "broadcast.java",
        '4', "counter.java", '5', "kafka.java", '6', "txn.java");
/** By level. Each passes the quiet run, so that a run of full length is checked, shrunk and explained. */
static final Map<String, String> BUGGY_NODES = Map.of("3c", "lib/examples/flooding.java",
        "6a", "tests/benchmarks/nodes/unlocked_txn.java");
static final int VALID = 0;
static final int INVALID = 1;
static final int BROKEN = 255;
/** By level. With gossip every 150 ms, the first sends twice as many messages as its level allows. */
static final Map<String, CostlyNode> COSTLY_NODES = Map.of(
        "3d", new CostlyNode("whole_set.java", List.of("--", "150"), INVALID),
        "5a", new CostlyNode("endless_poll.java", List.of(), BROKEN));
static final Duration ARCHIVE_PATIENCE = Duration.ofMinutes(3);

final Path here = Path.of("").toAbsolutePath();
final Path nodes = here.resolve("tests/benchmarks/nodes");
Path other;
int pairCount;
Path folder;

record CostlyNode(String file, List<String> options, int status) {}
record Sample(double endSeconds, double cpuSeconds, double megabytes) {}
record Pair(Sample ours, Sample theirs) {}

/** @param node relative to the checkout that tests it, or absolute */
record Challenge(String level, Path node, int status) {}

void main(String... args) throws Exception {
    other = Path.of(args[0]).toAbsolutePath();
    pairCount = args.length > 1 ? Integer.parseInt(args[1]) : 3;
    folder = Files.createTempDirectory("wait");
    List<String> tables = chosen(List.of("passing", "failing", "costly"), args);
    List<String> languages = chosen(LANGUAGES, args);
    if (tables.contains("passing")) {
        printPassing(chosen(LEVELS, args), languages);
    }
    if (tables.contains("failing") && languages.contains("Java")) {
        printFailing(chosen(LEVELS, args).stream().filter(BUGGY_NODES::containsKey).toList());
    }
    if (tables.contains("costly") && languages.contains("Java")) {
        printCostly(chosen(LEVELS, args).stream().filter(COSTLY_NODES::containsKey).toList());
    }
    delete(folder);
}

void delete(Path tree) throws Exception {
    new ProcessBuilder("rm", "-rf", tree.toString()).start().waitFor();
}

/** Each checkout tests its own solution in Java, and both test the same nodes in Go and Python. */
void printPassing(List<String> levels, List<String> languages) throws Exception {
    IO.println("| level | node | end (s) | CPU time (s) | memory (MB) | bare driver (s) |");
    IO.println("| --- | --- | --- | --- | --- | --- |");
    for (String level : levels) {
        for (String language : ONLY_IN_JAVA.contains(level) ? List.of("Java") : languages) {
            Path node = language.equals("Java") ? Path.of(SCRIPTS.get(level.charAt(0)))
                    : nodes.resolve(language.equals("Go") ? "all_levels.go" : "all_levels.py");
            Challenge challenge = new Challenge(level, node, VALID);
            warmUp(challenge, "--once", "--time-limit", "1");
            IO.println("| %s | %s | %s | %s |".formatted(level, language, compare(challenge),
                    level.endsWith("a") && !language.equals("Java") ? "%.1f".formatted(bareDriver(language)) : ""));
        }
    }
    IO.println();
}

/** With a seed, both checkouts explain the same history, and neither begins with a remembered failure. */
void printFailing(List<String> levels) throws Exception {
    IO.println("| level | buggy node | --json | end (s) | CPU time (s) | memory (MB) |");
    IO.println("| --- | --- | --- | --- | --- | --- |");
    for (String level : levels) {
        Path node = here.resolve(BUGGY_NODES.get(level));
        Challenge challenge = new Challenge(level, node, INVALID);
        warmUp(challenge, "--seed", "1");
        IO.println("| %s | %s | no | %s |".formatted(level, node.getFileName(), compare(challenge, "--seed", "1")));
        IO.println("| %s | %s | yes | %s |".formatted(level, node.getFileName(),
                compare(challenge, "--seed", "1", "--json", "result.json")));
    }
    IO.println();
}

/** These commands have a search seed, because a seed would leave out the search. */
void printCostly(List<String> levels) throws Exception {
    IO.println("| level | costly node | end (s) | CPU time (s) | memory (MB) |");
    IO.println("| --- | --- | --- | --- | --- |");
    for (String level : levels) {
        CostlyNode node = COSTLY_NODES.get(level);
        Challenge challenge = new Challenge(level, nodes.resolve(node.file()), node.status());
        String[] options = Stream.concat(Stream.of("--search-seed", "1"), node.options().stream())
                .toArray(String[]::new);
        warmUp(challenge, options);
        IO.println("| %s | %s | %s |".formatted(level, node.file(), compare(challenge, options)));
    }
}

/** Builds what is not built yet. */
void warmUp(Challenge challenge, String... options) throws Exception {
    measure(other, challenge, options);
    measure(here, challenge, options);
    awaitStartupArchives();
}

/** The cells for the elapsed time, the CPU time and the memory. */
String compare(Challenge challenge, String... options) throws Exception {
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < pairCount) {
        Sample theirs = measure(other, challenge, options);
        pairs.add(new Pair(measure(here, challenge, options), theirs));
    }
    return String.join(" | ", cell("%.1f", pairs, Sample::endSeconds), cell("%.1f", pairs, Sample::cpuSeconds),
            cell("%.0f", pairs, Sample::megabytes));
}

List<String> chosen(List<String> all, String... args) {
    List<String> named = all.stream().filter(List.of(args).subList(Math.min(2, args.length), args.length)::contains)
            .toList();
    return named.isEmpty() ? all : named;
}

String cell(String format, List<Pair> pairs, ToDoubleFunction<Sample> metric) {
    return (format + " (%.2f)").formatted(median(pairs, pair -> metric.applyAsDouble(pair.ours())),
            median(pairs, pair -> metric.applyAsDouble(pair.ours()) / metric.applyAsDouble(pair.theirs())));
}

double median(List<Pair> pairs, ToDoubleFunction<Pair> metric) {
    return pairs.stream().mapToDouble(metric).sorted().toArray()[pairs.size() / 2];
}

Sample measure(Path checkout, Challenge challenge, String... options) throws Exception {
    delete(folder.resolve(".maelstrom-failures")); // otherwise a search would begin with the last failure
    Path usage = folder.resolve("usage");
    List<String> command = new ArrayList<>(List.of("time", "-q", "-o", usage.toString(), "-f", "%e %U %S %M",
            checkout.resolve("lib/bin/maelstrom").toString(), "challenge", challenge.level(),
            checkout.resolve(challenge.node()).toString(), "--engine", "sim"));
    command.addAll(List.of(options));
    Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    if (process.waitFor() != challenge.status()) {
        throw new IllegalStateException("expected status %d, but got %d: %s"
                .formatted(challenge.status(), process.exitValue(), String.join(" ", command)));
    }
    double[] used = Stream.of(Files.readString(usage).strip().split(" ")).mapToDouble(Double::parseDouble).toArray();
    return new Sample(used[0], used[1] + used[2], used[3] / 1_000);
}

/** The first command of a checkout leaves a JVM behind that makes the start-up archive. */
void awaitStartupArchives() throws InterruptedException {
    Thread.sleep(2_000); // until it has started
    Instant end = Instant.now().plus(ARCHIVE_PATIENCE);
    while (Instant.now().isBefore(end) && ProcessHandle.allProcesses().anyMatch(process ->
            process.info().commandLine().orElse("").contains("-XX:AOTCacheOutput"))) {
        Thread.sleep(500);
    }
}

/** Sends the requests of the last official run to a new node, and waits for each reply. */
double bareDriver(String language) throws Exception {
    List<String> requests = new ArrayList<>();
    for (String line : Files.readAllLines(folder.resolve("store/latest/journal.jsonl"))) {
        JsonNode event = JsonMapper.shared().readTree(line);
        if (event.path("event").asString().equals("send") && event.path("src").asString().startsWith("c")) {
            requests.add(((ObjectNode) event).retain("src", "dest", "body") + "\n");
        }
    }
    List<String> command = List.of("python3", nodes.resolve("all_levels.py").toString());
    if (language.equals("Go")) {
        command = List.of(folder.resolve("node").toString());
        new ProcessBuilder("go", "build", "-o", command.getFirst(), nodes.resolve("all_levels.go").toString())
                .inheritIO().start().waitFor();
    }
    long begin = System.nanoTime();
    Process node = new ProcessBuilder(command).start();
    for (String request : requests) {
        node.outputWriter().append(request).flush();
        Objects.requireNonNull(node.inputReader().readLine(), "the node has ended");
    }
    node.destroy();
    return secondsSince(begin);
}

double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
}

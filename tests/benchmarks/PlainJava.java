///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// What a level costs for one algorithm in plain Java with threads, and on the helper, in pairs. Each cell has the
// median for plain Java, and in parentheses the median of its ratio to the helper. It needs Linux and GNU time.
//
//     lib/bin/jbang tests/benchmarks/PlainJava.java [pairs, 3 by default]

static final List<String> LEVELS = List.of("3c", "3d", "5c");
static final Pattern RUNS = Pattern.compile("also in (\\d+) randomized");

final Path here = Path.of("").toAbsolutePath();
Path folder;

record Sample(double runs, double cpuSeconds, double megabytes) {}
record Pair(Sample plain, Sample helper) {}

void main(String... args) throws Exception {
    int count = args.length > 0 ? Integer.parseInt(args[0]) : 3;
    folder = Files.createTempDirectory("plain-java");
    pair("3a"); // builds both
    IO.println("| level | randomized runs | CPU time (s) | memory (MB) |");
    IO.println("| --- | ---: | ---: | ---: |");
    for (String level : LEVELS) {
        List<Pair> pairs = new ArrayList<>();
        while (pairs.size() < count) {
            pairs.add(pair(level));
        }
        IO.println("| %s | %s | %s | %s |".formatted(level, cell("%.0f", pairs, Sample::runs),
                cell("%.1f", pairs, Sample::cpuSeconds), cell("%.0f", pairs, Sample::megabytes)));
    }
    new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor();
}

String cell(String format, List<Pair> pairs, ToDoubleFunction<Sample> metric) {
    double[] plain = pairs.stream().map(Pair::plain).mapToDouble(metric).sorted().toArray();
    double[] ratios = pairs.stream()
            .mapToDouble(pair -> metric.applyAsDouble(pair.plain()) / metric.applyAsDouble(pair.helper())).sorted()
            .toArray();
    return (format + " (%.2f)").formatted(plain[plain.length / 2], ratios[ratios.length / 2]);
}

Pair pair(String level) throws Exception {
    return new Pair(measure(level, "hub_with_threads.java"), measure(level, "hub.java"));
}

Sample measure(String level, String node) throws Exception {
    Path usage = folder.resolve("usage");
    Process process = new ProcessBuilder("time", "-o", usage.toString(), "-f", "%U %S %M",
            here.resolve("lib/bin/maelstrom").toString(), "challenge", level,
            here.resolve("tests/benchmarks/nodes").resolve(node).toString(), "--engine", "sim", "--search-seed", "1")
            .directory(folder.toFile()).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    Matcher runs = RUNS.matcher(output);
    if (process.waitFor() != 0 || !runs.find()) {
        throw new IllegalStateException(node + " has not passed a search:\n" + output);
    }
    double[] used = Stream.of(Files.readString(usage).strip().split(" ")).mapToDouble(Double::parseDouble).toArray();
    return new Sample(Double.parseDouble(runs.group(1)), used[0] + used[1], used[2] / 1_000);
}

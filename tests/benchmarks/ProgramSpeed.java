///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// How fast the simulator is with programs in several languages, beside a script in Java and beside real time. Each
// figure comes with its ratio to the script's.
//
//     lib/bin/jbang tests/benchmarks/ProgramSpeed.java [seeds, 100 by default]

static final Pattern SPEED = Pattern.compile("([0-9.]+) per second");
static final int RUNS = 3;
static final String CHALLENGE_3C = "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition";
static final String CHALLENGE_3D = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";
static final String ROW = "%-14s %8s %7s   %8s %7s   %8s %7s%n";

Path folder;

void main(String... args) throws Exception {
    String seeds = "1.." + (args.length > 0 ? args[0] : "100");
    folder = Files.createTempDirectory("programs");
    run("cc", "-O2", "-o", folder.resolve("c").toString(), "tests/programs/gossip.c", "-lpthread");
    run("rustc", "-O", "-o", folder.resolve("rust").toString(), "tests/programs/gossip.rs");
    run("rustc", "-O", "-o", folder.resolve("star").toString(), "tests/programs/star.rs");
    Map<String, String> nodes = new LinkedHashMap<>();
    nodes.put("Java, script", "tests/broken/broadcast_sent_once.java");
    nodes.put("C", folder.resolve("c") + " once");
    nodes.put("Rust", folder.resolve("rust") + " once");
    nodes.put("Go", "go run tests/programs/gossip.go once");
    nodes.put("Python", "python3 tests/programs/gossip.py once");
    System.out.printf(ROW, "3c", "verdict", "ratio", "seeds/s", "ratio", "why", "ratio");
    double[] first = null;
    for (Map.Entry<String, String> node : nodes.entrySet()) {
        List<String> test = test(node.getValue(), CHALLENGE_3C);
        double[] figures = {verdict(test), seeds(test, seeds), seconds(words("why", test, "--seed", "1"))};
        first = first == null ? figures : first;
        System.out.printf(ROW, node.getKey(), "%.2f s".formatted(figures[0]), "%.1f".formatted(figures[0] / first[0]),
                "%.1f".formatted(figures[1]), "%.2f".formatted(figures[1] / first[1]),
                "%.1f s".formatted(figures[2]), "%.1f".formatted(figures[2] / first[2]));
    }
    System.out.printf("live, real time: %.1f s%n", seconds(words("test", test(nodes.get("C"), CHALLENGE_3C),
            "--engine", "live")));
    System.out.printf("25 nodes of 3d in Rust, 1.3 messages an operation: %.2f s%n",
            verdict(test(folder.resolve("star").toString(), CHALLENGE_3D)));
}

List<String> test(String bin, String options) {
    return Stream.concat(Stream.of("--bin", bin), Stream.of(options.split(" "))).toList();
}

List<String> words(String command, List<String> test, String... more) {
    List<String> words = new ArrayList<>(List.of("lib/bin/maelstrom", command));
    words.addAll(test);
    words.addAll(List.of(more));
    return words;
}

/** How long one test takes, from the command to its end; the median. */
double verdict(List<String> test) throws Exception {
    List<String> command = words("test", test, "--engine", "sim", "--seed", "1");
    seconds(command); // builds what is not built yet
    List<Double> times = new ArrayList<>();
    for (int i = 0; i < RUNS; i++) {
        times.add(seconds(command));
    }
    return times.stream().sorted().toList().get(RUNS / 2);
}

double seeds(List<String> test, String seeds) throws Exception {
    Matcher speed = SPEED.matcher(run(words("test", test, "--seeds", seeds, "--keep-going").toArray(String[]::new)));
    return speed.find() ? Double.parseDouble(speed.group(1)) : Double.NaN;
}

double seconds(List<String> command) throws Exception {
    long start = System.nanoTime();
    run(command.toArray(String[]::new));
    return (System.nanoTime() - start) / 1e9;
}

String run(String... command) throws IOException {
    return new ProcessBuilder(command).redirectErrorStream(true).start().inputReader().readAllAsString();
}

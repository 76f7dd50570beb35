///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// What the rewriting of classes costs at level 3c. It compares a script that calls the JDK's clock and random numbers
// with its twin that calls the helper's (the goal is a CPU ratio of at most 1.3), and the twin with itself on another
// checkout (at most 1.05). It needs Linux and GNU time.
//
//     lib/bin/jbang tests/benchmarks/JdkCalls.java OTHER_CHECKOUT [seeds, 3 by default]

static final Pattern RUNS = Pattern.compile("(\\d+) randomized runs");
static final String SCRIPT = """
        //JAVA 25+
        //DEPS tools.jackson.core:jackson-databind:3.3.1
        //SOURCES %s/lib/Maelstrom.java
        record Topology() {}
        record TopologyOk() {}
        record Broadcast(long message) {}
        record BroadcastOk() {}
        record Read() {}
        record ReadOk(Set<Long> messages) {}
        record Gossip(Set<Long> values) {}
        Set<Long> seen = new HashSet<>();
        void main() {
            Maelstrom.serve(node -> {
                node.on(Topology.class, _ -> new TopologyOk());
                node.on(Read.class, _ -> new ReadOk(seen));
                node.on(Broadcast.class, request -> {
                    node.log(%s + " " + %s);
                    seen.add(request.message());
                    return new BroadcastOk();
                });
                node.hear(Gossip.class, (gossip, _) -> { for (long value : gossip.values()) { seen.add(value); } });
                node.every(500, () -> node.peers().forEach(peer -> node.send(peer, new Gossip(Set.copyOf(seen)))));
            });
        }
        """;

/** A script on a checkout, and the sums of its measurements. */
static final class Subject {
    final Path folder = Files.createTempDirectory("jdk-calls");
    final Path checkout;
    double cpuSeconds;
    double runs;

    Subject(Path checkout, String clock, String random) throws Exception {
        this.checkout = checkout.toAbsolutePath();
        Files.writeString(folder.resolve("node.java"), SCRIPT.formatted(this.checkout, clock, random));
        challenge("--once"); // builds the script
    }

    void measure(int seed) throws Exception {
        String output = challenge("--search-seed=" + seed);
        runs += Integer.parseInt(RUNS.matcher(output).results().toList().getLast().group(1));
        cpuSeconds += Stream.of(Files.readString(folder.resolve("cpu")).split(" ")).mapToDouble(Double::valueOf).sum();
    }

    String challenge(String option) throws Exception {
        Process bench = new ProcessBuilder("time", "-o", "cpu", "-f", "%U %S", checkout + "/lib/bin/maelstrom",
                "challenge", "3c", "node.java", "--engine", "sim", option)
                .directory(folder.toFile()).redirectErrorStream(true).start();
        String output = bench.inputReader().readAllAsString();
        if (bench.waitFor() != 0) {
            throw new IllegalStateException(output);
        }
        return output;
    }

    String ratiosTo(Subject other) {
        return "%.2f | %.2f".formatted(cpuSeconds / other.cpuSeconds, runs / other.runs);
    }
}

void main(String... args) throws Exception {
    if (args.length == 0) {
        System.err.println("Usage: JdkCalls.java OTHER_CHECKOUT [seeds]");
        System.exit(2);
    }
    int seeds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
    Subject jdk = new Subject(Path.of(""), "System.currentTimeMillis()", "UUID.randomUUID()");
    Subject twin = new Subject(Path.of(""), "node.now()", "node.random().nextLong()");
    Subject other = new Subject(Path.of(args[0]), "node.now()", "node.random().nextLong()");
    for (int seed = 1; seed <= seeds; seed++) {
        for (Subject subject : List.of(jdk, twin, other)) {
            subject.measure(seed);
        }
    }
    IO.println("| comparison | CPU time (ratio) | randomized runs (ratio) |");
    IO.println("| --- | ---: | ---: |");
    IO.println("| the JDK's calls, to the helper's | " + jdk.ratiosTo(twin) + " |");
    IO.println("| the helper's calls, to the other checkout | " + twin.ratiosTo(other) + " |");
    new ProcessBuilder("rm", "-rf", "" + jdk.folder, "" + twin.folder, "" + other.folder).start().waitFor();
}

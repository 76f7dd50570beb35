///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// The CPU time in which `maelstrom challenge` explains a message storm or a timer leak, as a ratio to the time in which
// the same node passes without that bug. The goal is at most 2. It needs Linux, GNU time, Go and Python.
//
//     lib/bin/jbang tests/benchmarks/Runaway.java [seeds, 3 by default]

static final List<String> NODES = List.of("traffic.java", "traffic.go", "traffic.py");
static final int VALID = 0;
static final int INVALID = 1;

final Path home = Path.of("").toAbsolutePath();

void main(String... args) throws Exception {
    int seeds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
    IO.println("| node | storm at 3b (ratio) | timer leak at 4 (ratio) |");
    IO.println("| --- | ---: | ---: |");
    for (String node : NODES) {
        cpuSeconds(node, "3a", "correct", 0, VALID); // builds the node
        IO.println("| %s | %.1f | %.1f |".formatted(node, ratio(node, "3b", "storm", seeds),
                ratio(node, "4", "leak", seeds)));
    }
}

double ratio(String node, String level, String bug, int seeds) throws Exception {
    double buggy = 0;
    double correct = 0;
    for (int seed = 1; seed <= seeds; seed++) {
        buggy += cpuSeconds(node, level, bug, seed, INVALID);
        correct += cpuSeconds(node, level, "correct", seed, VALID);
    }
    return buggy / correct;
}

/** Each command has a folder of its own, so that it finds no remembered failure. */
double cpuSeconds(String node, String level, String mode, int seed, int expectedStatus) throws Exception {
    Path folder = Files.createTempDirectory("runaway");
    int status = new ProcessBuilder("time", "-o", "usage", "-f", "%U %S", home + "/lib/bin/maelstrom", "challenge",
            level, home + "/tests/benchmarks/nodes/" + node, "--engine", "sim", "--search-seed", "" + seed, "--", mode)
            .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(folder.resolve("output").toFile())
            .start().waitFor();
    if (status != expectedStatus) {
        throw new IllegalStateException("%s %s ended with status %d; see %s".formatted(node, mode, status, folder));
    }
    String usage = Files.readAllLines(folder.resolve("usage")).getLast();
    new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor();
    return Stream.of(usage.split(" ")).mapToDouble(Double::parseDouble).sum();
}

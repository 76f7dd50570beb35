///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// The time of the README's first command with an empty cache and an empty Maven repository, in this checkout and as a
// ratio to another one. It downloads the libraries each time.
//
//     lib/bin/jbang tests/benchmarks/FirstStart.java OTHER-CHECKOUT [pairs, 5 by default]

record Pair(double theirs, double ours) {}

void main(String... args) throws Exception {
    int count = args.length > 1 ? Integer.parseInt(args[1]) : 5;
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < count) {
        pairs.add(new Pair(seconds(Path.of(args[0]).toAbsolutePath()), seconds(Path.of("").toAbsolutePath())));
    }
    IO.println("| median (s) | other checkout (s) | median ratio |");
    IO.println("| ---: | ---: | ---: |");
    IO.println("| %.0f | %.0f | %.2f |".formatted(median(pairs, Pair::ours), median(pairs, Pair::theirs),
            median(pairs, pair -> pair.ours / pair.theirs)));
}

double median(List<Pair> pairs, ToDoubleFunction<Pair> metric) {
    return pairs.stream().mapToDouble(metric).sorted().toArray()[pairs.size() / 2];
}

double seconds(Path checkout) throws Exception {
    Path empty = Files.createTempDirectory("first-start");
    ProcessBuilder command = new ProcessBuilder(checkout + "/lib/bin/maelstrom", "test", "-w", "broadcast",
            "--bin", checkout + "/broadcast.java", "--node-count", "5", "--time-limit", "20", "--rate", "10");
    for (String variable : List.of("XDG_CACHE_HOME", "JBANG_DIR", "JBANG_REPO")) {
        command.environment().put(variable, empty.resolve(variable).toString());
    }
    long begin = System.nanoTime();
    Process process = command.directory(empty.toFile()).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    if (process.waitFor() != 0) {
        throw new IllegalStateException(output);
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    endTraining(empty);
    new ProcessBuilder("rm", "-rf", empty.toString()).start().waitFor();
    return seconds;
}

/** The command leaves a process behind that makes the start-up archives, and would slow down the next one. */
void endTraining(Path folder) {
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
        if (process.info().commandLine().orElse("").contains(folder.toString())) {
            process.destroy();
            process.onExit().join();
        }
    }
}

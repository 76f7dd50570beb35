///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// The CPU time of one turn of a simulated process, in the bench and the node together, as a ratio to a bare round trip
// through pipes. It is the difference between a long and a short run, so the start does not count. It needs Linux, GNU
// time and a C compiler.
//
//     lib/bin/jbang tests/benchmarks/Turn.java [the checkout to measure, this one by default]
//
// A process takes a turn for each message that it receives, and each time a timer wakes it. No turn can cost less than
// the round trip between two processes on one core.
//
// A message also costs parsing, the network, the journal and the report. Before a process waits, it makes up to five
// system calls to find threads, child processes and output that have bypassed virtual time, and to count its unread
// input. Each further thread that continues costs a context switch.

static final int ROUND_TRIPS = 200_000;
/** As in nodes/ticker.c. */
static final int TICKS_PER_SECOND = 100;
/** In virtual time. The short run is long enough for the JVM to compile the code of a turn. */
static final int SHORT_SECONDS = 100;
static final int LONG_SECONDS = 1_100;

final Path home = Path.of("").toAbsolutePath();
Path folder;
Path checkout;

void main(String... args) throws Exception {
    checkout = args.length > 0 ? home.resolve(args[0]) : home;
    folder = Files.createTempDirectory("turn");
    cpuMicros("cc", "-O2", "-o", "round_trip", home + "/tests/benchmarks/round_trip.c");
    cpuMicros("cc", "-O2", "-o", "ticker", home + "/tests/benchmarks/nodes/ticker.c");
    test("timer", 1); // builds the bench and its library
    double limit = cpuMicros("./round_trip", "" + ROUND_TRIPS) / ROUND_TRIPS;
    IO.println("| action | CPU time (µs) | to the round trip (ratio) |");
    IO.println("| --- | ---: | ---: |");
    print("a bare round trip through pipes", limit, limit);
    print("a turn for a timer", tickMicros("timer"), limit);
    print("a turn that sends or receives a message", tickMicros("message") / 2, limit);
    new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor();
}

void print(String step, double micros, double limit) {
    IO.println("| %s | %.1f | %.1f |".formatted(step, micros, micros / limit));
}

double tickMicros(String mode) throws Exception {
    return (test(mode, LONG_SECONDS) - test(mode, SHORT_SECONDS)) / ((LONG_SECONDS - SHORT_SECONDS) * TICKS_PER_SECOND);
}

double test(String mode, int seconds) throws Exception {
    return cpuMicros(checkout + "/lib/bin/maelstrom", "test", "--once", "--engine", "sim", "--seed", "1", "-w", "echo",
            "--node-count", "1", "--rate", "1", "--time-limit", "" + seconds, "--bin", "./ticker " + mode);
}

double cpuMicros(String... command) throws Exception {
    List<String> timed = new ArrayList<>(List.of("time", "-o", "usage", "-f", "%U %S"));
    timed.addAll(List.of(command));
    int status = new ProcessBuilder(timed).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile()).start().waitFor();
    if (status != 0) {
        throw new IllegalStateException("%s ended with status %d; see %s".formatted(command[0], status, folder));
    }
    String usage = Files.readAllLines(folder.resolve("usage")).getLast();
    return 1e6 * Stream.of(usage.split(" ")).mapToDouble(Double::parseDouble).sum();
}

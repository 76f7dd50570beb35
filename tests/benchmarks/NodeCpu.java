///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// The CPU time that one process of broadcast.java needs for its start, for its first messages, and in its steady state,
// in this checkout and as ratios to another one. The node is one of 25, as at level 3d, and is started as upstream
// Maelstrom would start it after `maelstrom build`. The time is that of all its threads, so this needs Linux.
//
//     lib/bin/jbang tests/benchmarks/NodeCpu.java OTHER-CHECKOUT [pairs, 5 by default]

static final List<String> NODES = IntStream.range(0, 25).mapToObj(number -> "n" + number).toList();
/** With a pause after each, these last long enough for five batches and the first digest. */
static final int FIRST_ROUNDS = 5;
static final int PAUSE_MILLIS = 250;
/** As many again come before these, so that the JVM has compiled the handlers. */
static final int STEADY_ROUNDS = 5_000;
/** About as many nodes get a value during one batch at 3d. */
static final int ORIGINS = 12;

enum Phase { START, FIRST_MESSAGES, STEADY_STATE }

record Pair(Map<Phase, Double> theirs, Map<Phase, Double> ours) {}

void main(String... args) throws Exception {
    if (args.length == 0) {
        System.err.println("Usage: lib/bin/jbang tests/benchmarks/NodeCpu.java OTHER-CHECKOUT [PAIRS]");
        System.exit(2);
    }
    int count = args.length > 1 ? Integer.parseInt(args[1]) : 5;
    Path folder = Files.createTempDirectory("node-cpu");
    Path theirs = build(Path.of(args[0]).toAbsolutePath(), folder.resolve("theirs"));
    Path ours = build(Path.of("").toAbsolutePath(), folder.resolve("ours"));
    IO.println("| node | phase | median (ms) | other checkout (ms) | median ratio |");
    IO.println("| --- | --- | ---: | ---: | ---: |");
    for (String id : List.of("n0", "n1")) {
        List<Pair> pairs = new ArrayList<>();
        while (pairs.size() < count) {
            pairs.add(new Pair(measure(theirs, id), measure(ours, id)));
        }
        for (Phase phase : Phase.values()) {
            IO.println("| %s | %s | %.0f | %.0f | %.2f |".formatted(id.equals("n0") ? "hub" : "follower",
                    phase.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    median(pairs, pair -> pair.ours.get(phase)), median(pairs, pair -> pair.theirs.get(phase)),
                    median(pairs, pair -> pair.ours.get(phase) / pair.theirs.get(phase))));
        }
    }
    new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor();
}

double median(List<Pair> pairs, ToDoubleFunction<Pair> metric) {
    return pairs.stream().mapToDouble(metric).sorted().toArray()[pairs.size() / 2];
}

/** Returns the launcher of the checkout's script. */
Path build(Path checkout, Path folder) throws IOException, InterruptedException {
    Process build = new ProcessBuilder(checkout + "/lib/bin/maelstrom", "build", checkout + "/broadcast.java")
            .directory(Files.createDirectory(folder).toFile()).redirectErrorStream(true).start();
    String output = build.inputReader().readAllAsString();
    if (build.waitFor() != 0) {
        throw new IllegalStateException(output);
    }
    return folder.resolve("broadcast");
}

Map<Phase, Double> measure(Path launcher, String id) throws IOException, InterruptedException {
    Map<Phase, Double> millis = new EnumMap<>(Phase.class);
    try (NodeProcess node = new NodeProcess(launcher, id)) {
        node.ask("init", "'node_id': '%s', 'node_ids': ['%s']".formatted(id, String.join("', '", NODES)));
        millis.put(Phase.START, node.takeCpuMillis());

        node.ask("topology", "'topology': {}");
        for (int i = 0; i < FIRST_ROUNDS; i++) {
            node.playRound();
            node.tell("n2", "digest", "'lengths': " + node.lengths());
            Thread.sleep(PAUSE_MILLIS);
        }
        millis.put(Phase.FIRST_MESSAGES, node.takeCpuMillis());

        for (int part = 0; part < 2; part++) { // the second replaces the first
            for (int i = 0; i < STEADY_ROUNDS; i++) {
                node.playRound();
            }
            millis.put(Phase.STEADY_STATE, node.takeCpuMillis());
        }
    }
    return millis;
}

/** A node on pipes. JSON is written with single quotes, so that it is readable in Java. */
static final class NodeProcess implements AutoCloseable {
    private final Process process;
    private final String id;
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    /** Includes the threads that have ended. */
    private final Map<Path, Long> nanosByThread = new HashMap<>();
    private long takenNanos;
    private int rounds;

    NodeProcess(Path launcher, String id) throws IOException {
        this.id = id;
        process = new ProcessBuilder(launcher.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Thread.ofPlatform().daemon().start(() -> process.inputReader().lines()
                .filter(line -> line.contains("in_reply_to")).forEach(replies::add));
    }

    /** Gossip, a broadcast and a read. The values repeat, so that a read costs the same in each round. */
    void playRound() throws IOException, InterruptedException {
        tell("n2", "gossip", "'segments': " + IntStream.range(0, ORIGINS)
                .mapToObj(origin -> "['o%d', %d, [%d]]".formatted(origin, rounds, origin)).toList());
        rounds++;
        ask("broadcast", "'message': 0");
        ask("read");
    }

    String lengths() {
        return IntStream.range(0, ORIGINS).mapToObj(origin -> "'o%d': %d".formatted(origin, rounds))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    void tell(String from, String type, String... fields) throws IOException {
        process.outputWriter().write("{'src': '%s', 'dest': '%s', 'body': {'type': '%s', %s}}\n"
                .formatted(from, id, type, String.join(", ", fields)).replace('\'', '"'));
        process.outputWriter().flush();
    }

    void ask(String type, String... fields) throws IOException, InterruptedException {
        tell("c1", type, Stream.concat(Stream.of("'msg_id': 1"), Stream.of(fields)).toArray(String[]::new));
        String reply = replies.poll(1, TimeUnit.MINUTES);
        if (reply == null || !reply.contains(type + "_ok")) {
            throw new IllegalStateException("the reply to " + type + " is " + reply);
        }
    }

    /** The CPU time since the last call. It first lets the JVM's compiler finish. */
    double takeCpuMillis() throws IOException, InterruptedException {
        Thread.sleep(PAUSE_MILLIS);
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads) {
                nanosByThread.put(thread, Long.valueOf(Files.readString(thread.resolve("schedstat")).split(" ")[0]));
            }
        }
        long before = takenNanos;
        takenNanos = nanosByThread.values().stream().mapToLong(Long::longValue).sum();
        return (takenNanos - before) / 1e6;
    }

    @Override
    public void close() throws IOException {
        process.outputWriter().close(); // a node exits at the end of its input
        process.onExit().join();
    }
}

package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.ProcessTimeout;
import bench.course.WorkloadPage;
import bench.node.LaunchSpec;
import bench.report.explain.log.LastWords;
import bench.workload.Transactions;
import bench.workload.Workloads;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts a program as a single Maelstrom node and sends it sample requests, to find out which workloads it serves.
 * Every workload gets a process of its own, because many nodes exit on a request that they do not know.
 *
 * @param launch how to start the program
 */
record WorkloadProbe(Context context, LaunchSpec launch) {

    /** The workloads that have sample requests, which are those of fly.io's levels. */
    static final List<String> WORKLOADS =
            Workloads.names().stream().filter(workload -> !sampleRequests(workload).isEmpty()).toList();

    private static final String INIT = "{\"type\":\"init\",\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}";

    // Some nodes ignore unknown requests, so each wait needs a limit. The values are upstream Maelstrom's. They count
    // only the time in which the node is idle, so that a busy machine gets the same results.
    private static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

    /** How much of a file is searched for reply types. A larger binary is mostly debug information, at its end. */
    private static final int MAX_SEARCHED_BYTES = 16 << 20;

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Returns a probe that starts the same program with additional command-line arguments. */
    WorkloadProbe withArguments(List<String> arguments) {
        List<String> command = Stream.concat(launch.commandLine().stream(), arguments.stream()).toList();
        return new WorkloadProbe(context, new LaunchSpec(command, launch.folder(), launch.environment()));
    }

    /** Starts the program without sending it anything. Returns how it exits, or empty if it waits, as a node does. */
    Optional<EarlyExit> startAndAwaitEarlyExit() throws IOException, InterruptedException {
        try (TemporaryFolder scratch = TemporaryFolder.create("probe-")) {
            Path log = scratch.path().resolve("log");
            ProcessBuilder builder =
                    launch.builder(scratch.path())
                            .redirectError(log.toFile())
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD);

            Process node = Children.start(builder);
            try {
                Duration maxProcessorTime = context.stuckTimeout();
                ProcessTimeout timeout = new ProcessTimeout(node, maxProcessorTime);
                Optional<Integer> exitStatus = timeout.await(node::waitFor, REPLY_TIMEOUT);
                return exitStatus.map(status -> new EarlyExit(status, LastWords.readTail(log).lines().toList()));
            } finally {
                Children.kill(node);
            }
        }
    }

    boolean answersInit() throws IOException, InterruptedException {
        return exchange(List.of()).isPresent();
    }

    /** Whether the program acknowledges all sample requests of a workload. */
    boolean serves(String workload) throws IOException, InterruptedException {
        return exchange(sampleRequests(workload)).isPresent();
    }

    /** Tries all workloads at the same time, and returns those that the program serves. */
    Set<String> probeAllWorkloads() throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Map<String, Future<Boolean>> isServed = new TreeMap<>();
            for (String workload : WORKLOADS) {
                isServed.put(workload, threads.submit(() -> serves(workload)));
            }

            Set<String> served = new TreeSet<>();
            for (String workload : isServed.keySet()) {
                if (isServed.get(workload).get()) {
                    served.add(workload);
                }
            }
            return served;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    /** Whether the program's transactions work on lists, as in Maelstrom's tutorial, and not on registers. */
    boolean servesOnlyListTransactions() throws IOException, InterruptedException {
        boolean servesLists = valueReadBy(Transactions.APPEND_AND_READ).isArray();
        if (!servesLists) {
            return false;
        }
        boolean servesRegisters = valueReadBy(Transactions.WRITE_AND_READ).isNumber();
        return !servesRegisters;
    }

    /** Sends a transaction whose second step is a read, and returns the value read; missing if there is no reply. */
    private JsonNode valueReadBy(String transaction) throws IOException, InterruptedException {
        JsonNode reply = exchange(List.of(transaction)).orElse(JSON.missingNode());
        return reply.at("/txn/1/2"); // each step has the form [function, key, value]
    }

    /** Returns the workloads whose reply types, such as {@code broadcast_ok}, occur as text in a script or a binary. */
    static Set<String> workloadsMentionedIn(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String code = new String(in.readNBytes(MAX_SEARCHED_BYTES), StandardCharsets.ISO_8859_1);
            return WORKLOADS.stream()
                    .filter(workload -> code.contains(replyType(workload)))
                    .collect(Collectors.toSet());
        }
    }

    /** Returns the type of the reply to a workload's last sample request. */
    private static String replyType(String workload) {
        JsonNode request = JSON.readTree(sampleRequests(workload).getLast());
        return request.get("type").asString() + "_ok";
    }

    /** Returns the JSON bodies of a few requests that every node of a workload must acknowledge. */
    private static List<String> sampleRequests(String workload) {
        return WorkloadPage.of(workload).orElseThrow().probe();
    }

    /**
     * Starts a new process, and sends it {@code init} and then the requests, one at a time. Returns the body of the
     * last reply, or empty as soon as a request is not acknowledged.
     */
    private Optional<JsonNode> exchange(List<String> requests) throws IOException, InterruptedException {
        try (TemporaryFolder scratch = TemporaryFolder.create("probe-")) {
            ProcessBuilder builder = launch.builder(scratch.path()).redirectError(ProcessBuilder.Redirect.DISCARD);
            Process node = Children.start(builder);
            try {
                Duration maxProcessorTime = context.stuckTimeout();
                ProbeClient client = new ProbeClient(node, maxProcessorTime);
                Optional<JsonNode> reply = client.request(INIT, INIT_TIMEOUT);
                for (String request : requests) {
                    if (reply.isEmpty()) {
                        break;
                    }
                    reply = client.request(request, REPLY_TIMEOUT);
                }
                return reply;
            } finally {
                Children.kill(node);
            }
        }
    }
}

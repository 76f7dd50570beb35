package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.ProcessTimeout;
import bench.course.WorkloadPage;
import bench.net.Service;
import bench.node.LaunchSpec;
import bench.report.explain.log.LastWords;
import bench.search.pool.SimulationPool;
import bench.workload.Transactions;
import bench.workload.Workloads;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks a program which workloads it serves, by sending it {@code init} and a request of each. Every workload gets a
 * process of its own, because many nodes exit on a request that they do not know.
 */
record WorkloadProbe(Context context, LaunchSpec launch) {

    private static final String INIT = "{\"type\":\"init\",\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}";

    static final List<String> WORKLOADS = Workloads.names().stream().filter(name -> !requests(name).isEmpty()).toList();

    /**
     * Some nodes ignore unknown requests, so silence has to end. These are Maelstrom's timeouts. They count
     * only while the node is idle, so that a busy machine finds the same.
     */
    private static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

    /** Each probe starts up to six processes. */
    private static final int MAX_PROBES = 12;

    /** A larger binary is mostly debug information, which comes last. */
    private static final int LARGEST_PROGRAM_BYTES = 16 << 20;

    private static final JsonMapper JSON = JsonMapper.shared();

    /**
     * How a program ended although it had got no message, and its stdin was open.
     *
     * @param log what it wrote to stderr
     */
    record EarlyExit(int status, List<String> log) {}

    /** A program may take seconds to stay silent, so probes overlap. */
    static <T> List<T> inParallel(Context context, String activity, List<Callable<T>> probes)
            throws InterruptedException {
        List<T> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(MAX_PROBES);
                var _ = context.activities().begin(activity)) {
            for (Future<T> result : threads.invokeAll(probes)) {
                results.add(SimulationPool.await(result));
            }
        }
        return results;
    }

    /** Starts the program without any input. Empty if it waits, as a node does. */
    Optional<EarlyExit> earlyExit() throws IOException, InterruptedException {
        try (TemporaryFolder work = TemporaryFolder.create("probe-")) {
            Path log = work.path().resolve("log");
            Process node =
                    Children.start(
                            launch.builder(work.path())
                                    .redirectError(log.toFile())
                                    .redirectOutput(ProcessBuilder.Redirect.DISCARD));
            try {
                return new ProcessTimeout(node, context.patience())
                        .await(node::waitFor, REPLY_TIMEOUT)
                        .map(status -> new EarlyExit(status, LastWords.end(log).lines().toList()));
            } finally {
                Children.kill(node);
            }
        }
    }

    WorkloadProbe withArguments(List<String> arguments) {
        return new WorkloadProbe(
                context,
                new LaunchSpec(
                        Stream.concat(launch.words().stream(), arguments.stream()).toList(),
                        launch.folder(),
                        launch.environment()));
    }

    private static List<String> requests(String workload) {
        return WorkloadPage.of(workload).orElseThrow().probe();
    }

    boolean serves(String workload) throws IOException, InterruptedException {
        return answers(requests(workload));
    }

    boolean answersInit() throws IOException, InterruptedException {
        return answers(List.of());
    }

    /** The workloads whose requests the program acknowledges. */
    Set<String> workloads() throws IOException, InterruptedException {
        Map<String, Future<Boolean>> answers = new TreeMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            WORKLOADS.forEach(workload -> answers.put(workload, threads.submit(() -> serves(workload))));
            Set<String> served = new TreeSet<>();
            for (String workload : answers.keySet()) {
                if (answers.get(workload).get()) {
                    served.add(workload);
                }
            }
            return served;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    /** Whether the program's transactions work on lists, as in Maelstrom's tutorial, and not on registers. */
    boolean servesOnlyLists() throws IOException, InterruptedException {
        return valueRead(Transactions.APPEND_AND_READ).isArray() && !valueRead(Transactions.WRITE_AND_READ).isNumber();
    }

    private JsonNode valueRead(String transaction) throws IOException, InterruptedException {
        return lastReply(List.of(transaction)).orElse(JSON.missingNode()).at("/txn/1/2");
    }

    /** The workloads whose replies, such as {@code broadcast_ok}, occur as text in a script or a binary. */
    static Set<String> mentionedIn(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String code = new String(in.readNBytes(LARGEST_PROGRAM_BYTES), StandardCharsets.ISO_8859_1);
            return WORKLOADS.stream()
                    .filter(workload ->
                            code.contains(JSON.readTree(requests(workload).getLast()).get("type").asString() + "_ok"))
                    .collect(Collectors.toSet());
        }
    }

    private boolean answers(List<String> requests) throws IOException, InterruptedException {
        return lastReply(requests).isPresent();
    }

    /** Empty unless a new process acknowledges {@code init} and all these requests. */
    private Optional<JsonNode> lastReply(List<String> requests) throws IOException, InterruptedException {
        try (TemporaryFolder disk = TemporaryFolder.create("probe-")) {
            return lastReply(
                    requests,
                    Children.start(launch.builder(disk.path()).redirectError(ProcessBuilder.Redirect.DISCARD)));
        }
    }

    private Optional<JsonNode> lastReply(List<String> requests, Process node) throws InterruptedException {
        try {
            Conversation conversation = new Conversation(node, context.patience());
            Optional<JsonNode> reply = conversation.acknowledgement(INIT, INIT_TIMEOUT);
            for (String request : requests) {
                reply = reply.isEmpty() ? reply : conversation.acknowledgement(request, REPLY_TIMEOUT);
            }
            return reply;
        } finally {
            Children.kill(node);
        }
    }

    /** The client of one node. It also runs Maelstrom's services, which a node may need for its reply. */
    private static final class Conversation {

        private final Process node;
        private final ProcessTimeout limit;
        private final Map<String, Service> services = Service.all(new SplittableRandom(0), false);
        private int lastId;

        /** @param patience how much processor time the node may use */
        Conversation(Process node, Duration patience) {
            this.node = node;
            this.limit = new ProcessTimeout(node, patience);
        }

        Optional<JsonNode> acknowledgement(String request, Duration timeout) throws InterruptedException {
            ObjectNode body = ((ObjectNode) JSON.readTree(request)).put("msg_id", ++lastId);
            return limit.await(() -> call(body), timeout).filter(reply -> acknowledges(body, reply));
        }

        /** Returns the body of the reply, which is missing if the node exits without one. */
        private JsonNode call(ObjectNode request) throws IOException {
            send("c1", request);
            for (String line; (line = node.inputReader().readLine()) != null; ) {
                JsonNode message = parse(line);
                String destination = message.path("dest").asString("");
                if (services.containsKey(destination) && message.path("body") instanceof ObjectNode body) {
                    serve(destination, body);
                } else if (destination.equals("n0") && message.path("body") instanceof ObjectNode body) {
                    send("n0", body); // it may be its own leader
                } else if (destination.equals("c1") && isReplyTo(request, message.path("body"))) {
                    return message.path("body");
                }
            }
            return JSON.missingNode();
        }

        /** A reply of the right type shows the workload. If its id is wrong, the test reports that. */
        private boolean isReplyTo(ObjectNode request, JsonNode body) {
            return body.path("in_reply_to").asInt(0) == lastId || acknowledges(request, body);
        }

        private static boolean acknowledges(ObjectNode request, JsonNode reply) {
            return reply.path("type").asString("").equals(request.get("type").asString() + "_ok");
        }

        /** The test reports a line that is not JSON; here it does not matter. */
        private static JsonNode parse(String line) {
            try {
                return JSON.readTree(line);
            } catch (JacksonException e) {
                return JSON.missingNode();
            }
        }

        private void serve(String service, ObjectNode request) throws IOException {
            ObjectNode reply = services.get(service).handle("n0", request);
            if (reply != null) {
                send(service, reply.set("in_reply_to", request.get("msg_id")));
            }
        }

        private void send(String source, ObjectNode body) throws IOException {
            node.outputWriter()
                    .write(
                            JSON.createObjectNode()
                                            .put("id", lastId)
                                            .put("src", source)
                                            .put("dest", "n0")
                                            .set("body", body)
                                    + "\n");
            node.outputWriter().flush();
        }
    }
}

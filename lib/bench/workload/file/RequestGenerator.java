package bench.workload.file;

import module java.base;
import bench.check.FileOperation;
import bench.history.Op;
import bench.spec.WorkloadSpec;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/** Asks a workload file for the requests of one run, and moves on to the next key before one gets hard to check. */
final class RequestGenerator implements Generator {

    /** The states of a model such as a queue multiply with the requests that overlap, so a key gets only a few. */
    private static final int MAX_REQUESTS_PER_KEY = 20;

    /** Each request with an unknown outcome stays open to the end, and may double the orders to try on its key. */
    private static final int MAX_UNKNOWN_OUTCOMES_PER_KEY = 4;

    private final LoadedSpec spec;
    private final Settings settings;
    private final RandomGenerator random;

    private long number;
    private long key;
    private int requestsOnKey;
    private int unknownOutcomesOnKey;

    RequestGenerator(LoadedSpec spec, Settings settings, RandomGenerator random) {
        this.spec = spec;
        this.settings = settings;
        this.random = random;
    }

    static Invocation toInvocation(Map<?, ?> body) {
        FileOperation operation = FileOperation.ofRequest(body);
        return new Invocation(operation.type(), operation.value());
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        return toInvocation(nextBody(thread));
    }

    Map<String, Object> nextBody(int thread) {
        if (requestsOnKey == MAX_REQUESTS_PER_KEY || unknownOutcomesOnKey >= MAX_UNKNOWN_OUTCOMES_PER_KEY) {
            key++;
            requestsOnKey = 0;
            unknownOutcomesOnKey = 0;
        }
        requestsOnKey++;
        number++;

        List<String> nodes = List.copyOf(settings.nodes());
        String node = settings.nodeOf(thread);
        int clientOfNode = thread / nodes.size(); // threads are assigned to the nodes round-robin
        String name = clientOfNode == 0 ? node : node + "/" + clientOfNode;
        long seed = random.nextLong();
        return spec.request(() -> new WorkloadSpec.Client(name, node, nodes, number, key, new SplittableRandom(seed)));
    }

    @Override
    public void update(int thread, Op op) {
        if (op.isInfo()) {
            unknownOutcomesOnKey++;
        }
    }
}

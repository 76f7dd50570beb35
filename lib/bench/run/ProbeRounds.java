package bench.run;

import module java.base;
import bench.history.FaultType;
import bench.history.Partition;
import bench.net.EventLoop;
import bench.run.probe.RestMonitor;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * Drives a run with {@code --rounds}. Each round has a few seconds of chaos, which end abruptly, and then probes
 * whether the cluster makes progress.
 *
 * <p>Other runs ask for progress only at their end, when all nodes are back and later writes have repaired the state.
 * They miss a cluster that needs its third node to elect a leader, or a write to repair a follower.
 */
final class ProbeRounds {

    /** The chaos of a round lasts from one to this many fault intervals: enough for a few changes of the leader. */
    private static final int MAX_INTERVALS_OF_CHAOS = 4;

    /** The pause between two steps of a round. A replay could not tell the order of steps at the same time. */
    private static final long STEP_NANOS = 1_000;

    private final Testbed bed;
    private final EventLoop loop;
    private final TestOptions options;
    private final Rounds question;
    private final List<String> nodes;
    private final long intervalNanos;
    private final RestMonitor restMonitor;

    /** Chooses the requests of the chaos and of the probes, so that both use the same keys. */
    private final Generator generator;

    /** How much of the time limit is left. Only the chaos counts, and not the probes. */
    private long remainingChaosNanos;

    ProbeRounds(Testbed bed) {
        this.bed = bed;
        this.loop = bed.loop;
        this.options = bed.options;
        this.question = options.get(TestOption.ROUNDS);
        this.nodes = bed.nodes();
        this.intervalNanos = (long) (options.nemesisIntervalSeconds() * 1e9);
        this.restMonitor = new RestMonitor(loop, bed.network, intervalNanos, bed::note);
        this.generator = options.chosen(bed.stress.generator(bed.workload.requests()).create(bed.random));
        this.remainingChaosNanos = TimeUnit.SECONDS.toNanos(options.timeLimitSeconds());
    }

    /** Runs rounds until the time limit is used up or a probe fails. */
    void run() {
        if (question == Rounds.IDLE) {
            warmUp();
        }
        while (remainingChaosNanos > 0 && !bed.prober.hasFailed()) {
            switch (question) {
                case MAJORITY -> majorityRound();
                case IDLE -> idleRound();
            }
        }
    }

    /**
     * Lets clients work under aimed faults for a random time, and returns when all clients are idle.
     *
     * @param afterFaults runs as soon as the faults have ended, while clients may still wait for replies
     */
    private void runChaos(Runnable afterFaults) {
        long chaosNanos = bed.random.nextLong(intervalNanos, MAX_INTERVALS_OF_CHAOS * intervalNanos);
        remainingChaosNanos -= chaosNanos;
        bed.drawFaults(chaosNanos);

        // The faults are stopped one step after the chaos, and the clients one step after the faults.
        long faultsNanos = chaosNanos + STEP_NANOS;
        long clientsNanos = faultsNanos + STEP_NANOS;
        Runnable stopFaults =
                () -> {
                    bed.faults.stop(options.nemesis());
                    afterFaults.run();
                };
        loop.firstAt(loop.now() + faultsNanos, stopFaults);
        runClients(clientsNanos);
    }

    /** Lets clients work for this long, and returns when their last operation has ended. */
    private void runClients(long nanos) {
        long pauseNanos = (long) (1e9 / options.rate());
        bed.interpreter.run(generator, bed.stress.stagger(bed.random, pauseNanos), nanos);
    }

    // ---- a bare majority ----

    /** Runs chaos, and then partitions off one minority after another. The other nodes must serve a write. */
    private void majorityRound() {
        Deque<List<String>> minorities = drawMinorities();
        runChaos(() -> isolate(minorities.getFirst()));

        while (!minorities.isEmpty()) {
            List<String> minority = minorities.removeFirst();
            List<String> majority = nodes.stream().filter(node -> !minority.contains(node)).toList();
            probe(majority.get(bed.random.nextInt(majority.size())), "write");
            if (bed.prober.hasFailed()) {
                return;
            }
            bed.faults.end(FaultType.PARTITION);
            if (!minorities.isEmpty()) {
                isolate(minorities.getFirst());
            }
            loop.sleep(STEP_NANOS);
        }
    }

    /** Returns minorities of the largest size, in random order, so that each node is in at least one of them. */
    private Deque<List<String>> drawMinorities() {
        List<String> order = new ArrayList<>(nodes);
        Collections.shuffle(order, bed.random);
        int size = (nodes.size() - 1) / 2;

        Deque<List<String>> minorities = new ArrayDeque<>();
        for (int covered = 0; covered < nodes.size(); covered += size) {
            minorities.add(List.copyOf(order.subList(0, size)));
            Collections.rotate(order, -size);
        }
        return minorities;
    }

    private void isolate(List<String> minority) {
        bed.faults.begin(FaultType.PARTITION, Partition.separating(minority, nodes));
    }

    // ---- an idle cluster ----

    /** Measures the traffic at rest. That may depend on a leader, and on the data, so the cluster first gets both. */
    private void warmUp() {
        probe(nodes.getFirst(), "write");
        if (!bed.prober.hasFailed()) {
            runClients(MAX_INTERVALS_OF_CHAOS * intervalNanos);
        }
        restMonitor.calibrate();
    }

    /** Runs chaos, waits until the traffic has come to rest, and then asks each node for a read. */
    private void idleRound() {
        runChaos(() -> {});
        restMonitor.awaitRest();
        for (String node : nodes) {
            probe(node, "read");
            if (bed.prober.hasFailed()) {
                return;
            }
        }
    }

    // ---- for both kinds ----

    /** Probes a node with an operation of this type. Returns one step after the probe is served or has failed. */
    private void probe(String node, String type) {
        bed.prober.probe(node, drawOperation(type));
        loop.sleep(STEP_NANOS);
    }

    /**
     * Returns the generator's next operation of this type, and discards the operations before it. The loop ends because
     * the generator of {@code --chaos}, unlike the official one, gives both reads and writes to every thread.
     */
    private Invocation drawOperation(String type) {
        while (true) {
            Invocation operation = generator.next(/* thread= */ 0, loop.now());
            if (operation != null && operation.f().equals(type)) {
                return operation;
            }
        }
    }
}

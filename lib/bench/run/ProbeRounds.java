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
    private final RestMonitor traffic;

    /** Chooses the requests of the chaos and of the probes, so that both use the same keys. */
    private final Generator generator;

    /** How much of the time limit is left. Only the chaos counts, and not the probes. */
    private long remainingNanos;

    ProbeRounds(Testbed bed) {
        this.bed = bed;
        this.loop = bed.loop;
        this.options = bed.options;
        this.question = options.get(TestOption.ROUNDS);
        this.nodes = bed.nodes();
        this.intervalNanos = (long) (options.nemesisIntervalSeconds() * 1e9);
        this.traffic = new RestMonitor(loop, bed.network, intervalNanos, bed::note);
        this.generator = options.chosen(bed.stress.generator(bed.workload.requests()).create(bed.random));
        this.remainingNanos = TimeUnit.SECONDS.toNanos(options.timeLimitSeconds());
    }

    /** Runs rounds until the time limit is used up or a probe fails, and then calls {@code done}. */
    void run(Runnable done) {
        bed.phase = "sending requests";
        if (question == Rounds.IDLE) {
            warmUp(() -> traffic.calibrate(() -> nextRound(done)));
        } else {
            nextRound(done);
        }
    }

    private void nextRound(Runnable done) {
        if (remainingNanos <= 0 || bed.prober.hasFailed()) {
            done.run();
            return;
        }
        Runnable next = () -> nextRound(done);
        switch (question) {
            case MAJORITY -> majorityRound(next);
            case IDLE -> idleRound(next);
        }
    }

    /**
     * Lets clients work under aimed faults.
     *
     * @param atEnd runs as soon as the faults have ended, while clients may still wait for replies
     * @param done runs after that, when all clients are idle
     */
    private void chaos(Runnable atEnd, Runnable done) {
        long chaosNanos = bed.random.nextLong(intervalNanos, MAX_INTERVALS_OF_CHAOS * intervalNanos);
        remainingNanos -= chaosNanos;
        bed.drawFaults(chaosNanos);
        loop.firstAt(
                loop.now() + chaosNanos + STEP_NANOS,
                () -> {
                    bed.faults.stop(options.nemesis());
                    atEnd.run();
                });

        work(chaosNanos + 2 * STEP_NANOS, done);
    }

    /** Lets clients work for this long, and calls {@code done} when their last operation has ended. */
    private void work(long nanos, Runnable done) {
        long pauseNanos = (long) (1e9 / options.rate());
        bed.interpreter.run(generator, bed.stress.stagger(bed.random, pauseNanos), nanos, done);
    }

    // ---- a bare majority ----

    private void majorityRound(Runnable done) {
        Deque<List<String>> minorities = drawMinorities();
        chaos(() -> cutOff(minorities.getFirst()), () -> probeMajorities(minorities, done));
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

    /** Asks the nodes outside the first minority for a write, and then moves the partition to the next minority. */
    private void probeMajorities(Deque<List<String>> minorities, Runnable done) {
        List<String> minority = minorities.removeFirst();
        List<String> majority = nodes.stream().filter(node -> !minority.contains(node)).toList();
        String node = majority.get(bed.random.nextInt(majority.size()));
        bed.prober.probe(node, draw("write"), () -> afterStep(() -> moveOn(minorities, done)));
    }

    private void moveOn(Deque<List<String>> minorities, Runnable done) {
        if (bed.prober.hasFailed()) {
            done.run();
            return;
        }
        bed.faults.end(FaultType.PARTITION);
        if (minorities.isEmpty()) {
            afterStep(done);
        } else {
            cutOff(minorities.getFirst());
            afterStep(() -> probeMajorities(minorities, done));
        }
    }

    private void cutOff(List<String> minority) {
        bed.faults.begin(FaultType.PARTITION, Partition.separating(minority, nodes));
    }

    // ---- an idle cluster ----

    /** Gives the cluster a leader, if it needs one, and a round's amount of data. Traffic may depend on both. */
    private void warmUp(Runnable done) {
        Runnable addData =
                () -> {
                    if (bed.prober.hasFailed()) {
                        done.run();
                    } else {
                        work(MAX_INTERVALS_OF_CHAOS * intervalNanos, done);
                    }
                };
        bed.prober.probe(nodes.getFirst(), draw("write"), () -> afterStep(addData));
    }

    private void idleRound(Runnable done) {
        Runnable nothing = () -> {};
        chaos(nothing, () -> traffic.awaitRest(() -> probeReads(nodes, done)));
    }

    private void probeReads(List<String> unasked, Runnable done) {
        if (unasked.isEmpty() || bed.prober.hasFailed()) {
            done.run();
            return;
        }
        List<String> others = unasked.subList(1, unasked.size());
        bed.prober.probe(unasked.getFirst(), draw("read"), () -> afterStep(() -> probeReads(others, done)));
    }

    // ---- for both kinds ----

    /** Returns the generator's next operation of this type. */
    private Invocation draw(String type) {
        while (true) {
            Invocation operation = generator.next(/* thread= */ 0, loop.now());
            if (operation != null && operation.f().equals(type)) {
                return operation;
            }
        }
    }

    private void afterStep(Runnable action) {
        loop.after(STEP_NANOS, action);
    }
}

package bench.run;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.finding.Frame;
import bench.finding.NodeError.Type;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.SimulatedNode;
import bench.node.SimulationAbortedException;
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import bench.run.simulation.BusyLineSampler;
import bench.run.simulation.SimulatedLauncher;
import bench.workload.model.QuietRun;
import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/** Runs a test in virtual time: the same program, options and seed give the same history, byte for byte. */
public final class Simulator {

    /** No event of a simulation takes so long, unless a node loops. */
    private static final Duration CARRIER_PATIENCE = Duration.ofMillis(500);

    /** Several times the initial capacity of a queue in the scheduler of virtual threads. */
    private static final int MOST_QUEUED_TASKS = 1_024;

    /** The carriers that the JVM began with, plus the reserved ones; 0 until the first reservation. */
    private static int carriers;

    private Simulator() {
    }

    /**
     * Makes room for this many more simulations at the same time, or takes it back if the number is negative. Each
     * keeps one core busy, because its threads take turns. The JVM must not have more carriers of virtual threads than
     * simulations, or they would take threads from each other.
     */
    public static synchronized void reserveCarriers(int count) {
        carriers = (carriers == 0 ? scheduler().getParallelism() : carriers) + count;
        scheduler().setParallelism(carriers); // drops those that have replaced a carrier which is free again
        replaceCarrier();
    }

    private static VirtualThreadSchedulerMXBean scheduler() {
        return ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    }

    /**
     * From now on, the end of the program counts as a broken test, until the result is closed. A simulated script can
     * end the JVM by reflection, in a library, or on a thread of its own. Signals end the bench as usual.
     */
    public static ShutdownHook guardExit(Runnable onExit) {
        return ShutdownHook.of(() -> {
            if (!ShutdownHook.endsBySignal()) {
                onExit.run();
                Runtime.getRuntime().halt(Status.BROKEN.status());
            }
        });
    }

    /**
     * Runs a test to its end. A node that gets stuck breaks it; an interrupt of this thread cancels it.
     *
     * @param disks    the folder of each node, by its name
     * @param patience how long a node may compute, or wait for anything but input, before it counts as stuck
     */
    public static RunResult run(TestOptions options, NodeFactory nodes, Function<String, Path> disks,
                                      Journal journal, TestRun.Observer observer, Duration patience) {
        var launcher = new SimulatedLauncher(options, nodes, disks, journal, patience, List.of(), EarlyStops.NONE);
        return run(options, launcher, journal, observer);
    }

    /** Runs a test with the nodes and the invariants of this launcher. */
    public static RunResult run(TestOptions options, SimulatedLauncher launcher, Journal journal,
                                TestRun.Observer observer) {
        return run(options, launcher, journal, observer, TestRun::run);
    }

    /** Makes a quiet run whose requests this client chooses. */
    public static RunResult runQuietly(TestOptions options, SimulatedLauncher launcher, Journal journal,
                                       Consumer<QuietRun.Transport> client) {
        return run(options, launcher, journal, TestRun.Observer.NOBODY, test -> test.drivenBy(client).run());
    }

    private static RunResult run(TestOptions options, SimulatedLauncher launcher, Journal journal,
                                 TestRun.Observer observer, Function<TestRun, RunResult> runner) {
        Testbed bed = new Testbed(options, launcher.loop, launcher, launcher.wallClocks, launcher.stops,
                Journal.all(List.of(journal, launcher.budget, launcher.invariants, launcher.handlers.journal())));
        return launcher.complete(watch(launcher, observer, () -> runner.apply(new TestRun(bed, observer)), failure -> {
            launcher.longTurns.noteStop(launcher, failure);
            return bed.abandon(launcher.budget.diagnose(failure));
        }));
    }

    /**
     * Runs a simulation of the launcher's nodes on a thread of its own, and returns its result.
     *
     * @param abandon gives the result if a node is stuck, or cannot be simulated
     */
    public static <T> T watch(SimulatedLauncher launcher, TestRun.Observer observer, Callable<T> simulation,
                              Function<NodeFailure, T> abandon) {
        FutureTask<T> run = new FutureTask<>(simulation);
        Thread simulator = launcher.factory.thread().name("simulator").start(run);
        try (BusyLineSampler sampler = new BusyLineSampler(launcher)) {
            Optional<NodeFailure> stuck = new Watchdog(launcher, observer, sampler).await(simulator);
            if (stuck.isPresent()) {
                cancel(simulator); // killing the node has ended its turn, so the test would go on
                return abandon.apply(stuck.get());
            }
            return outcome(run, abandon);
        } catch (InterruptedException e) {
            launcher.nodes.values().forEach(SimulatedNode::cancel);
            cancel(simulator);
            throw new CancellationException("interrupted");
        }
    }

    /** Waits until the nodes are gone, unless one is stuck: those of the next run may need their files or ports. */
    private static void cancel(Thread simulator) {
        simulator.interrupt();
        try {
            simulator.join(CARRIER_PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        replaceCarrier();
    }

    private static <T> T outcome(FutureTask<T> ended, Function<NodeFailure, T> abandon) {
        if (ended.state() == Future.State.SUCCESS) {
            return ended.resultNow();
        } else if (ended.exceptionNow() instanceof SimulationAbortedException aborted) {
            return abandon.apply(aborted.failure());
        }
        throw ended.exceptionNow() instanceof RuntimeException e ? e : new IllegalStateException(ended.exceptionNow());
    }

    /** A node that loops never gives back the thread that carries virtual threads; the next run needs another one. */
    private static void replaceCarrier() {
        while (!hasFreeCarrier()) {
            addCarrier();
        }
    }

    /**
     * A higher parallelism starts no carrier by itself. The JDK starts one when a task enters an empty queue or fills
     * one, and the queue in front of a looping node is not empty. So this fills it.
     */
    private static void addCarrier() {
        VirtualThreadSchedulerMXBean scheduler = scheduler();
        int before = scheduler.getPoolSize();
        scheduler.setParallelism(scheduler.getParallelism() + 1);
        for (int i = 0; i < MOST_QUEUED_TASKS && scheduler.getPoolSize() == before; i++) {
            Thread.startVirtualThread(() -> { });
        }
    }

    /** Also for a thread that has been interrupted: the run after it needs one. */
    private static boolean hasFreeCarrier() {
        return CompletableFuture.supplyAsync(() -> true, Thread::startVirtualThread)
                .completeOnTimeout(false, CARRIER_PATIENCE.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /**
     * Notices a stuck node: one that loops, or waits for something that no other thread will do. Computation is
     * measured in the node's own processor time, not in real time, because it takes longer on a busy machine, and a
     * node stopped by a debugger uses none. Waiting is measured in the watchdog's ticks, so a pause of the whole JVM
     * counts as one tick.
     */
    private static final class Watchdog {

        private static final Duration LONGEST_TICK = Duration.ofSeconds(1);
        /** The innermost frame is often in a small function that the loop calls. */
        private static final int SHOWN_FRAMES = 3;
        /** A start script may compile its node, so it gets a minute where a node gets ten seconds. */
        private static final int SCRIPT_FACTOR = 6;

        private final SimulatedLauncher launcher;
        private final BusyLineSampler sampler;
        private final EventLoop loop;
        private final TestRun.Observer observer;
        private final Map<String, SimulatedNode> nodes;

        /**
         * A node in its turn.
         *
         * @param events how many the loop had handled by then
         * @param time   since some moment: the sum of the ticks if the node waits, and processor time if it computes
         */
        private record Sight(String node, SimulatedNode.Activity activity, long events, Duration time) {

            /** Whether the node is still in the same turn. */
            private boolean continues(Sight before) {
                return before != null && node.equals(before.node) && events == before.events
                        && activity.waits() == before.activity.waits()
                        && activity.isOfScript() == before.activity.isOfScript();
            }
        }

        Watchdog(SimulatedLauncher launcher, TestRun.Observer observer, BusyLineSampler sampler) {
            this.launcher = launcher;
            this.sampler = sampler;
            this.loop = launcher.loop;
            this.nodes = launcher.nodes;
            this.observer = observer;
        }

        Optional<NodeFailure> await(Thread simulator) throws InterruptedException {
            Sight first = null;
            long second = -1;
            Duration watched = Duration.ZERO;
            for (Duration tick = nextTick(); !endsWithin(tick, simulator); tick = nextTick()) {
                watched = watched.plus(tick);
                Sight now = look(watched);
                if (now == null || !now.continues(first)) {
                    first = now;
                } else if (launcher.longTurns.knownEnd(launcher).orElse(null) instanceof NodeFailure known) {
                    stop(now.node);
                    return Optional.of(known);
                } else if (now.time.minus(first.time).compareTo(limit(now)) >= 0 || deadlock(now).isPresent()) {
                    return Optional.of(failure(now, stop(now.node)));
                }
                long before = second;
                second = TimeUnit.NANOSECONDS.toSeconds(loop.now());
                if (now != null && second == before) { // the test itself reports only once in a virtual second
                    observer.progress(now == first ? "running the nodes" : "waiting for " + now.node);
                }
            }
            return Optional.empty();
        }

        private Duration nextTick() {
            Duration longest = launcher.longTurns.hasLooped(launcher) ? BusyLineSampler.INTERVAL : LONGEST_TICK;
            return Collections.min(List.of(launcher.turnTimeout(), longest));
        }

        private Duration limit(Sight sight) {
            Duration timeout = launcher.turnTimeout();
            return sight.activity.isOfScript() ? timeout.multipliedBy(SCRIPT_FACTOR) : timeout;
        }

        private boolean endsWithin(Duration tick, Thread simulator) throws InterruptedException {
            long samples = Math.max(1, tick.dividedBy(BusyLineSampler.INTERVAL));
            for (int i = 0; i < samples; i++) {
                if (simulator.join(tick.dividedBy(samples))) {
                    return true;
                }
                sampler.sample();
            }
            return false;
        }

        private Optional<NodeFailure> deadlock(Sight sight) {
            return sight.activity.waits() ? nodes.get(sight.node).deadlock() : Optional.empty();
        }

        private Sight look(Duration watched) {
            long events = loop.handled();
            for (Map.Entry<String, SimulatedNode> node : nodes.entrySet()) {
                SimulatedNode.Activity activity = node.getValue().activity();
                if (activity != null) {
                    return new Sight(node.getKey(), activity, events,
                            activity.waits() ? watched : activity.processor());
                }
            }
            return null;
        }

        /** Kills a node, so that it does nothing more if it returns after all. Returns where it was. */
        private List<Frame> stop(String node) throws InterruptedException {
            try {
                return nodes.get(node).interrupt();
            } finally {
                nodes.get(node).kill();
            }
        }

        private NodeFailure failure(Sight sight, List<Frame> stack) {
            Optional<NodeFailure> deadlock = deadlock(sight);
            if (deadlock.isPresent()) {
                return deadlock.get();
            }
            SimulatedNode.Activity activity = sight.activity;
            String what = stack.isEmpty() ? activity.what() : stack.stream().limit(SHOWN_FRAMES)
                    .map(frame -> Path.of(frame.file()).getFileName() + ":" + frame.line())
                    .collect(Collectors.joining(", called from ", "at ", ", " + activity.what()));
            if (activity.waits()) {
                return new NodeFailure(NodeFailure.Kind.STUCK, sight.node,
                        Type.ENDLESS_WAIT.with(what, nodes.get(sight.node).placesToWait()));
            } else if (activity.isOfScript()) {
                return new NodeFailure(NodeFailure.Kind.LOOP, sight.node,
                        Type.SLOW_SCRIPT.with(limit(sight).toSeconds(), what));
            }
            return new NodeFailure(NodeFailure.Kind.LOOP, sight.node,
                    Type.LONG_TURN.with(limit(sight).toSeconds(), what))
                    .withLoopingTurn(sight.node + " " + what);
        }
    }
}

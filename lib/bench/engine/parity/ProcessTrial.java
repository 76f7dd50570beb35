package bench.engine.parity;

import module java.base;
import bench.history.Event;
import bench.net.EventLoop;
import bench.net.Node;
import bench.net.nemesis.WallClocks;
import bench.node.LaunchSpec;
import bench.node.NodeDisks;
import bench.node.live.ProcessNode;
import bench.program.BuildException;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.Testbed;
import bench.run.budget.EarlyStops;
import bench.workload.model.QuietRun.Transport;

/**
 * Starts a program's nodes as real processes, sends them the requests of a {@link TrialClient}, and records the
 * outcomes as a {@link Trial}. The trial runs in real time on a thread of its own, from {@link #start} on.
 *
 * <p>Its timeouts count only the time in which the processes are idle, so they mean the same on a busy machine.
 */
final class ProcessTrial implements AutoCloseable {

    /** How often the trial's thread checks whether the processes are idle. */
    private static final long TICK_MILLIS = 100;

    /** How often a waiting caller checks the trial's progress. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /**
     * The trial ends when the processes have been idle for this long after a request. This is the time that upstream
     * Maelstrom gives a node for init. It also limits processor time: once a process has used this much, it counts as
     * idle even while it computes, so that an endless loop ends the trial too.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * How long to wait for a reply at the point where the simulated nodes have failed. It is short, because the process
     * nearly always fails there too, and the user is waiting.
     */
    private static final long SHORT_GRACE_MILLIS = 500;

    /** The longer wait if only the simulated nodes have thrown an exception, as a difference is then likelier. */
    private static final long LONG_GRACE_MILLIS = 2_000;

    private final TrialRecorder recorder = new TrialRecorder();
    private final List<Node> nodes = new ArrayList<>();
    private final Thread thread;

    /** The idle time since the last expected reply. The trial's thread writes it, and the caller's thread reads it. */
    private volatile IdleTime sinceReply = new IdleTime(0, 0);

    /** The idle time since the last request. Only the trial's thread uses it. */
    private IdleTime sinceRequest = new IdleTime(0, 0);

    /**
     * How long the processes have been idle since a count, of replies or of requests, last changed.
     *
     * @param count the current value of that count
     */
    private record IdleTime(int count, long millis) {

        IdleTime afterTick(int newCount, boolean isIdle) {
            if (newCount != count) {
                return new IdleTime(newCount, 0);
            }
            return isIdle ? new IdleTime(count, millis + TICK_MILLIS) : this;
        }
    }

    private ProcessTrial(Supplier<LaunchSpec> launch, TestOptions options) {
        thread = Thread.ofPlatform().daemon().name("process-trial").unstarted(() -> run(launch, options));
    }

    /**
     * Starts a trial in the background.
     *
     * @param launch is called on the trial's thread, so the caller does not wait for it
     */
    static ProcessTrial start(Supplier<LaunchSpec> launch, TestOptions options) {
        ProcessTrial trial = new ProcessTrial(launch, options);
        trial.thread.start();
        return trial;
    }

    // ---- on the trial's thread ----

    private void run(Supplier<LaunchSpec> launch, TestOptions options) {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Wall());
        try (NodeDisks disks = NodeDisks.temporary()) {
            Node.Launcher launcher = launcher(loop, launch.get(), disks);
            scheduleTick(loop);

            Testbed testbed = new Testbed(options, loop, launcher, new WallClocks(), EarlyStops.NONE, recorder);
            Consumer<Transport> client = transport -> sendRequests(transport, options);
            TestRun run = new TestRun(testbed.withoutTimeouts(), TestRun.Observer.NOBODY).drivenBy(client);
            recorder.runEnded(run.run());
        } catch (CancellationException | BuildException _) {
            // The recorder keeps what has happened so far, and that is the trial's result.
        }
    }

    /** Returns a launcher that passes the log of each process to the recorder, and adds the process to the nodes. */
    private Node.Launcher launcher(EventLoop loop, LaunchSpec launch, NodeDisks disks) {
        Node.Launcher processes =
                ProcessNode.launcher(
                        loop, launch, disks::of, (id, line) -> recorder.record(loop.now(), new Event.Log(id, line)));
        return (id, output) -> {
            Node node = processes.launch(id, output);
            nodes.add(node);
            return node;
        };
    }

    private void sendRequests(Transport transport, TestOptions options) {
        Duration timerWait = SimulatedTrial.TIMER_WAIT.multipliedBy(2); // with a margin for real time
        new TrialClient(recorder, transport, Duration.ZERO).run(options, timerWait);
    }

    private void scheduleTick(EventLoop loop) {
        loop.after(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS), () -> tick(loop));
    }

    /** Counts the idle time, and cancels the run if a node has crashed or the timeout has passed. */
    private void tick(EventLoop loop) {
        boolean isIdle = nodes.stream().noneMatch(node -> node.isStarved(TIMEOUT));
        Trial trial = recorder.trialSoFar();
        sinceReply = sinceReply.afterTick(trial.progress(), isIdle);
        sinceRequest = sinceRequest.afterTick(trial.outcomes().size(), isIdle);

        boolean hasCrashed = trial.problems().anyMatch(problem -> problem.type() == Problem.Type.CRASH);
        if (hasCrashed || sinceRequest.millis >= TIMEOUT.toMillis()) {
            throw new CancellationException("no reply will come");
        }
        scheduleTick(loop);
    }

    // ---- on the caller's thread ----

    /** Waits until the processes can be compared with a simulated trial. Then kills them, and returns their trial. */
    Trial awaitComparableTo(Trial simulated) {
        awaitEndOr(real -> isComparable(real, simulated));
        close();
        return recorder.trialSoFar();
    }

    /**
     * Whether more waiting would show nothing new. Either the processes have had all the problems of the simulated
     * nodes and have got far enough, or they have stopped answering where the simulated nodes failed.
     */
    private boolean isComparable(Trial real, Trial simulated) {
        if (simulated.problems().allMatch(real::has)) {
            return real.progress() >= simulated.requiredProgress();
        }
        boolean isAtFailure = simulated.hasFailed() && real.progress() == simulated.progress();
        if (!isAtFailure || real.has(Trial.Flag.COMPLETE)) {
            return false;
        }
        return hasIdledSinceReply(simulated.throwsMoreThan(real) ? LONG_GRACE_MILLIS : SHORT_GRACE_MILLIS);
    }

    /** Waits for the processes, and returns whether they answered all requests without ever being idle for long. */
    boolean awaitPromptCompletion() {
        awaitEndOr(trial -> trial.has(Trial.Flag.COMPLETE) || hasIdledSinceReply(SHORT_GRACE_MILLIS));
        return recorder.trialSoFar().has(Trial.Flag.COMPLETE);
    }

    private boolean hasIdledSinceReply(long millis) {
        IdleTime idle = sinceReply;
        boolean isUpToDate =
                idle.count == recorder.trialSoFar().progress(); // a reply may have come since the last tick
        return isUpToDate && idle.millis >= millis;
    }

    /** Waits until the trial's thread has ended, or the trial so far meets a condition. */
    private void awaitEndOr(Predicate<Trial> condition) {
        try {
            while (thread.isAlive() && !condition.test(recorder.trialSoFar())) {
                thread.join(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            throw new CancellationException("interrupted");
        }
    }

    /** Kills the processes, as upstream Maelstrom does, and returns when their logs have been read. */
    @Override
    public void close() {
        thread.interrupt();
        awaitEndOr(_ -> false);
    }
}

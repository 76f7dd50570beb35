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

/**
 * Makes a {@link Trial} on processes, in real time and on a thread of its own. Its timeouts count only the time in
 * which the processes are idle, so they mean the same on a busy machine.
 */
final class ProcessTrial implements AutoCloseable {

    private static final long TICK_MILLIS = 100;
    private static final Duration POLL = Duration.ofMillis(5);

    /** A node has this long for init on upstream Maelstrom. A process that has computed for longer counts as idle. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** For a request that simulated nodes leave unanswered. Nearly always the process does too, and the user waits. */
    private static final long SHORT_GRACE_MILLIS = 500;

    /** If they have thrown an exception that the process has not shown, a difference is more likely. */
    private static final long LONG_GRACE_MILLIS = 2_000;

    private final TrialRecorder recorder = new TrialRecorder();
    private final List<Node> nodes = new ArrayList<>();
    private final Thread thread;

    /** Since the last expected reply, and since the last request. */
    private volatile Idleness sinceReply = new Idleness(0, 0);

    private Idleness sinceRequest = new Idleness(0, 0);

    /** For how long the processes have been idle while a counter of replies or requests had this value. */
    private record Idleness(int counter, long millis) {

        Idleness tick(int now, boolean isIdle) {
            return new Idleness(now, now != counter ? 0 : millis + (isIdle ? TICK_MILLIS : 0));
        }
    }

    ProcessTrial(Supplier<LaunchSpec> launch, TestOptions options) {
        thread = Thread.ofPlatform().daemon().name("process-trial").start(() -> run(launch, options));
    }

    private void run(Supplier<LaunchSpec> launch, TestOptions options) {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Wall());
        try (NodeDisks disks = NodeDisks.temporary()) {
            Node.Launcher processes =
                    ProcessNode.launcher(
                            loop,
                            launch.get(),
                            disks::of,
                            (node, line) -> recorder.record(loop.now(), new Event.Log(node, line)));
            Node.Launcher launcher =
                    (id, output) -> {
                        nodes.add(processes.launch(id, output));
                        return nodes.getLast();
                    };
            watch(loop);
            Duration forTimers = SimulatedTrial.FOR_TIMERS.multipliedBy(2);
            Testbed bed = new Testbed(options, loop, launcher, new WallClocks(), false, recorder).withoutTimeouts();
            recorder.ended(
                    new TestRun(bed, TestRun.Observer.NOBODY)
                            .drivenBy(to -> new TrialClient(recorder, to, Duration.ZERO).run(options, forTimers))
                            .run());
        } catch (CancellationException | BuildException _) {
            // The trial has all that happened until now.
        }
    }

    private void watch(EventLoop loop) {
        loop.after(
                TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS),
                () -> {
                    boolean isIdle = nodes.stream().noneMatch(node -> node.isStarved(TIMEOUT));
                    Trial trial = recorder.trial();
                    sinceReply = sinceReply.tick(trial.progress(), isIdle);
                    sinceRequest = sinceRequest.tick(trial.outcomes().size(), isIdle);
                    boolean hasCrashed = trial.problems().anyMatch(problem -> problem.type() == Problem.Type.CRASH);
                    if (hasCrashed || sinceRequest.millis >= TIMEOUT.toMillis()) {
                        throw new CancellationException("no reply will come");
                    }
                    watch(loop);
                });
    }

    /** Waits until the processes have done enough to be compared with this simulated trial, and ends them. */
    Trial awaitMatchFor(Trial simulated) {
        await(trial -> {
            if (simulated.problems().allMatch(trial::has)) {
                return trial.progress() >= simulated.requiredProgress();
            }
            return simulated.hasFailed()
                    && trial.progress() == simulated.progress()
                    && !trial.has(Trial.Flag.COMPLETE)
                    && hasIdled(simulated.throwsMoreThan(trial) ? LONG_GRACE_MILLIS : SHORT_GRACE_MILLIS);
        });
        close();
        return recorder.trial();
    }

    /** Whether the processes get through all requests without a longer wait. */
    boolean completesPromptly() {
        await(trial -> trial.has(Trial.Flag.COMPLETE) || hasIdled(SHORT_GRACE_MILLIS));
        return recorder.trial().has(Trial.Flag.COMPLETE);
    }

    private boolean hasIdled(long millis) {
        Idleness idleness = sinceReply;
        return idleness.counter == recorder.trial().progress() && idleness.millis >= millis;
    }

    private void await(Predicate<Trial> condition) {
        try {
            while (thread.isAlive() && !condition.test(recorder.trial())) {
                thread.join(POLL);
            }
        } catch (InterruptedException e) {
            throw new CancellationException("interrupted");
        }
    }

    /** Kills the processes, as upstream Maelstrom does, and returns when their logs are read. */
    @Override
    public void close() {
        thread.interrupt();
        await(_ -> false);
    }
}

package bench.run;

import module java.base;
import bench.net.EventLoop;
import bench.run.client.RetryDeadline;
import bench.workload.FinalSession;
import bench.workload.generator.Invocation;

/**
 * Runs a workload's final session, and starts it again for as long as the nodes may still be recovering. It draws no
 * random numbers, so a scenario needs no lines for it.
 */
final class FinalSessionTries {

    private final Testbed bed;
    private final EventLoop loop;

    /** For how long the session itself has slept. That is no time that the nodes have taken. */
    private long sleptNanos;

    FinalSessionTries(Testbed bed) {
        this.bed = bed;
        this.loop = bed.loop;
    }

    void run(FinalSession session) {
        bed.phase = "final session";
        loop.sleep(bed.stress.recoveryNanos());
        if (session.tryOnce(1, bed.recorder.history(), this::call)) {
            return;
        }
        loop.sleepUntil(bed.network.limitLatency(FinalRetries.LOW_LATENCY_MILLIS)); // a correct node may only be slow

        long beginNanos = awakeNanos();
        for (int number = 2; awakeNanos() - beginNanos < bed.servingTimeoutNanos(); number++) {
            // The pauses grow, because a try may be long, but so slowly that the tries reach each node several times.
            long grownPauseNanos = (awakeNanos() - beginNanos) / (2L * bed.nodes().size());
            loop.sleep(Math.max(RetryDeadline.PAUSE_NANOS, grownPauseNanos));
            if (session.tryOnce(number, bed.recorder.history(), this::call)) {
                return;
            }
        }
    }

    private long awakeNanos() {
        return loop.now() - sleptNanos;
    }

    private FinalSession.Ended call(long pauseNanos, Invocation invocation) {
        sleptNanos += pauseNanos;
        Plan.Call call = new Plan.Call(loop.now() + pauseNanos, bed.nodes().getFirst(), /* worker= */ 0, invocation);
        int invocationIndex = bed.recorder.size();
        bed.interpreter.play(List.of(call));
        bed.endWaitingRequests();
        return new FinalSession.Ended(bed.recorder.get(invocationIndex), bed.recorder.lastOfClient());
    }
}

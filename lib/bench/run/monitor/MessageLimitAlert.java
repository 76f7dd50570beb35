package bench.run.monitor;

import module java.base;
import bench.base.ActivityListener;
import bench.base.ActivityListener.Activity;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Header;
import bench.net.Message;
import bench.run.RunRules;
import bench.run.TestOptions;
import bench.workload.Broadcast;

/**
 * Says that a run can no longer meet its limit on messages per operation, while the run goes on. That needs a bound on
 * the operations to come, which is known for the plain runs of broadcast: the only workload whose levels have a limit.
 */
public final class MessageLimitAlert implements Journal, AutoCloseable {

    /** Pauses are random. By Hoeffding's inequality, less than one run in a billion exceeds (√expected + this)². */
    private static final int MARGIN = 4;

    /** A final read that fails may be repeated once. */
    private static final int FINAL_READS_PER_CLIENT = 2;

    private final TestOptions test;
    private final ActivityListener listener;

    /** In the order of their first use, so that a request wins a tie with its reply. */
    private final Map<String, Long> sentByType = new LinkedHashMap<>();

    private Activity alert = Activity.NONE;
    private boolean isCounting;
    private long sent;
    private long operations;
    private long beginNanos;
    private double allowed = Double.POSITIVE_INFINITY;

    public MessageLimitAlert(TestOptions test, ActivityListener listener) {
        this.test = test;
        this.listener = listener;
        this.isCounting =
                test.limits().maxMsgsPerOp() != null
                        && test.newWorkload() instanceof Broadcast
                        && test.rules().driver() == RunRules.Driver.GENERATOR
                        && !test.stress();
    }

    @Override
    public void record(long nanos, Event event) {
        if (!isCounting) {
            return;
        }
        if (event instanceof Event.Operation(Op op, _, _) && op.isInvoke()) {
            isCounting = !op.isFinal(); // the checker stops counting soon after that
            countOperation(nanos);
        } else if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            countMessage(Header.of(send.body()).type());
        }
    }

    private void countOperation(long nanos) {
        if (operations++ == 0) {
            beginNanos = nanos;
        }
        double expected = test.rate() * Math.max(0, test.timeLimitSeconds() - (nanos - beginNanos) / 1e9);
        double toCome =
                Math.pow(Math.sqrt(expected) + MARGIN, 2) + FINAL_READS_PER_CLIENT * test.settings().concurrency();
        allowed = test.limits().maxMsgsPerOp() * (operations + toCome);
    }

    private void countMessage(String type) {
        sentByType.merge(type, 1L, Long::sum);
        if (++sent > allowed) {
            isCounting = false;
            alert =
                    listener.alert(
                            "over the message limit, most often "
                                    + Collections.max(sentByType.entrySet(), Map.Entry.comparingByValue()).getKey());
        }
    }

    @Override
    public void close() {
        alert.close();
    }
}

package bench.run.monitor;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.run.RunRules;
import bench.run.TestOptions;
import bench.workload.Broadcast;

/**
 * Notices the moment from which a run can no longer meet its limit on messages per operation.
 *
 * <p>That is the case if the nodes have already sent more messages than the limit allows for all past and future
 * operations together. An upper bound on the future operations is known only for the plain runs of broadcast, which is
 * also the only workload whose levels have a limit. In other runs, this class does nothing.
 */
public final class MessageLimitMonitor implements Journal {

    /**
     * The pauses between operations are random. By Hoeffding's inequality, less than one run in a billion has more than
     * (√expected + MARGIN)² operations.
     */
    private static final int MARGIN = 4;

    /** A final read that fails may be repeated once. */
    private static final int FINAL_READS_PER_CLIENT = 2;

    private final TestOptions options;
    private final Listener listener;

    /** In the order of each type's first use, so that a request wins a tie with its reply. */
    private final Map<String, Long> messagesByType = new LinkedHashMap<>();

    private boolean isCounting;
    private long messages;
    private long operations;
    private long firstOperationNanos;

    /** The most messages with which the run could still meet its limit. */
    private double allowedMessages = Double.POSITIVE_INFINITY;

    /** Is told at most once per run, while the message that exceeds the limit is being sent. */
    public interface Listener {
        void limitExceeded(String mostFrequentType);
    }

    public MessageLimitMonitor(TestOptions options, Listener listener) {
        this.options = options;
        this.listener = listener;
        // maxMsgsPerOp is null if the test has no limit on messages.
        this.isCounting = options.limits().maxMsgsPerOp() != null && isPlainBroadcastRun(options);
    }

    private static boolean isPlainBroadcastRun(TestOptions options) {
        return options.newWorkload() instanceof Broadcast
                && options.rules().driver() == RunRules.Driver.GENERATOR
                && !options.stress();
    }

    @Override
    public void record(long nanos, Event event) {
        if (!isCounting) {
            return;
        }
        if (event instanceof Event.Operation(Op op, _, _) && op.isInvoke()) {
            isCounting = !op.isFinal(); // the checker stops counting soon after the final reads begin
            countOperation(nanos);
        } else if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            countMessage(send.header().type());
        }
    }

    private void countOperation(long nanos) {
        if (operations == 0) {
            firstOperationNanos = nanos;
        }
        operations++;
        allowedMessages = options.limits().maxMsgsPerOp() * (operations + maxFutureOperations(nanos));
    }

    private double maxFutureOperations(long nowNanos) {
        double elapsedSeconds = (nowNanos - firstOperationNanos) / 1e9;
        double expected = options.rate() * Math.max(0, options.timeLimitSeconds() - elapsedSeconds);
        int finalReads = FINAL_READS_PER_CLIENT * options.settings().concurrency();
        return Math.pow(Math.sqrt(expected) + MARGIN, 2) + finalReads;
    }

    private void countMessage(String type) {
        messages++;
        messagesByType.merge(type, 1L, Long::sum);
        if (messages > allowedMessages) {
            isCounting = false;
            String mostFrequent = Collections.max(messagesByType.entrySet(), Map.Entry.comparingByValue()).getKey();
            listener.limitExceeded(mostFrequent);
        }
    }
}

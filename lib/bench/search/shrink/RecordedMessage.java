package bench.search.shrink;

import module java.base;
import bench.net.DeliveryCost;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.MessageFault;
import bench.net.nemesis.MessageFault.Kind;

/**
 * Collects what happens to one message of a run, and turns that into the {@link MessageFault} that makes the same
 * happen in a replay.
 *
 * <p>A replay delivers the message at a planned time, and drops it if a partition blocks its link then. So near a
 * partition, the planned time is not the time of an observed arrival, but one that gives the same outcome.
 */
final class RecordedMessage {
    /** The value of {@link #plannedNanos} until an arrival, a delay or a drop has been recorded. */
    private static final long UNKNOWN = -1;

    private final Fingerprint fingerprint;
    private final long sentNanos;

    private int arrivals;
    private boolean isLost;

    /** Whether a fault held the message back, beyond the usual latency. */
    private boolean isHeldBack;

    /** When a replay must try to deliver the message, or {@link #UNKNOWN}. */
    private long plannedNanos = UNKNOWN;

    /** Whether a replay lets later messages of the same link pass this one. Otherwise they wait behind it. */
    private boolean letsOthersPass;

    RecordedMessage(Fingerprint fingerprint, long sentNanos) {
        this.fingerprint = fingerprint;
        this.sentNanos = sentNanos;
    }

    // ---- what happens to the message ----

    /** Records that a fault other than a partition has lost the message. */
    void recordLoss() {
        isLost = true;
    }

    void recordDelayUntil(long nanos) {
        isHeldBack = true;
        plannedNanos = nanos;
        // A partition may still drop the message, and then nothing waits behind it. An arrival decides this again.
        letsOthersPass = true;
    }

    /**
     * Records that the message has arrived.
     *
     * @param wasOvertaken whether a message that was sent later on the same link has arrived first
     * @param wasLaterMessageDropped whether a message that was sent later on the same link was dropped. A replay must
     *     not let that later message wait behind a held one, or it might arrive after the partition has ended
     */
    void recordArrival(long nanos, boolean wasOvertaken, boolean wasLaterMessageDropped) {
        arrivals++;
        plannedNanos = nanos;
        letsOthersPass = wasOvertaken || (isHeldBack && wasLaterMessageDropped);
    }

    /**
     * Records that a partition has dropped the message.
     *
     * <p>For example, the message is sent at 10 ms, a partition begins at 12 ms, and drops it at 15 ms. A quicker
     * message would get through, so a replay must also wait until 15 ms. As the message never arrives, no other message
     * waits behind it. A message that is dropped as soon as it is sent needs no planned time, unless the partition has
     * only just begun. It may then answer a message that has {@linkplain #recordPartitionEscape escaped}, so a replay
     * sends it before the partition.
     */
    void recordPartitionDrop(long nanos, long partitionStartNanos) {
        boolean mayBeSentBeforePartition = sentNanos <= partitionStartNanos + DeliveryCost.NORMAL_NANOS;
        if (nanos > sentNanos) {
            plannedNanos = nanos;
            letsOthersPass = true;
        } else if (mayBeSentBeforePartition) {
            plannedNanos = sentNanos + DeliveryCost.NORMAL_NANOS; // the earliest time at which it could arrive
            letsOthersPass = true;
        }
    }

    /**
     * Records that the message has arrived although its link was blocked, because the receiver had already taken it.
     *
     * <p>For example, a partition begins at 12 ms, and the journal has the arrival at 13 ms. A replay would drop a
     * message that is planned for 13 ms, so it delivers the message just before 12 ms.
     */
    void recordPartitionEscape(long partitionStartNanos) {
        plannedNanos = Math.max(sentNanos, partitionStartNanos - 1);
    }

    // ---- how a replay repeats that ----

    long sentNanos() {
        return sentNanos;
    }

    /** Whether the message was lost, duplicated or held back. */
    boolean hasFault() {
        return isLostOrDuplicated() || isHeldBack;
    }

    /** Whether there is anything to repeat. There is not, for example, if the run ended with the message in flight. */
    boolean hasKnownOutcome() {
        return isLostOrDuplicated() || plannedNanos != UNKNOWN;
    }

    private boolean isLostOrDuplicated() {
        return isLost || arrivals > 1;
    }

    /** Returns the message fault that repeats what happened to this message. */
    MessageFault asFault() {
        if (isLostOrDuplicated()) {
            Kind kind = isLost ? Kind.LOSS : Kind.DUPLICATION;
            return new MessageFault(fingerprint, kind, sentNanos, /* transitNanos= */ 0);
        }
        Kind kind = letsOthersPass ? Kind.REORDERING : Kind.DELAY;
        return new MessageFault(fingerprint, kind, plannedNanos, plannedNanos - sentNanos);
    }
}

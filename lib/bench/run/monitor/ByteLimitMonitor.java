package bench.run.monitor;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.run.RunRules;
import bench.run.TestOptions;

/**
 * Notices the moment at which a run passes its limit on bytes. Parsing and storing messages is what makes a wasteful
 * run take minutes, and its journal fill the disk.
 *
 * <p>The limit is for the bodies of all messages that nodes and services send. A character counts as one byte. It
 * follows from the rate and the time limit, so a run that has neither, such as a scenario, has no limit.
 */
public final class ByteLimitMonitor implements Journal {

    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    /** For what a node sends on a timer. Ten times a second, it may send 50 KB. */
    private static final long BYTES_PER_NODE_SECOND = 500_000;

    /**
     * For a node's state, which grows with the operations. With both constants, a first attempt that gossips its whole
     * set at level 3d, or its whole store at 6b, sends a fifth of the limit.
     */
    private static final long BYTES_PER_NODE_OPERATION = 4_000;

    /** After the clients' time limit, a run of upstream Maelstrom waits this long before its final reads. */
    private static final long RECOVERY_SECONDS = 10;

    /**
     * How a run has passed its limit.
     *
     * @param type the type of message that has the most bytes
     * @param percent the share of that type among all bytes
     * @param sender the node or service that has sent the most bytes of that type
     */
    public record Excess(long nanos, long limitBytes, String type, long percent, String sender) {

        /** Returns the sentence that tells the user what was sent. */
        public String describe() {
            return "The nodes passed the run's limit of %d MB at %s: %d %% of the bytes are %s messages, most from %s."
                    .formatted(
                            limitBytes / BYTES_PER_MEGABYTE,
                            Times.seconds(nanos),
                            percent,
                            type.isEmpty() ? "untyped" : Printable.brief(type),
                            Printable.brief(sender));
        }
    }

    private final int nodes;
    private final long plannedSeconds;
    private final double plannedOperations;
    private final Consumer<Excess> listener;

    /** By type, and then by sender. Both are in the order of first use, which decides a tie. */
    private final Map<String, Map<String, Long>> bytesByType = new LinkedHashMap<>();

    private long totalBytes;
    private boolean isCounting;

    /** The listener is told at most once per run, while the message that passes the limit is being sent. */
    public ByteLimitMonitor(TestOptions options, Consumer<Excess> listener) {
        this.nodes = options.settings().nodes().size();
        this.plannedSeconds = options.timeLimitSeconds() + RECOVERY_SECONDS;
        this.plannedOperations = options.rate() * options.timeLimitSeconds();
        this.listener = listener;
        this.isCounting = options.rules().driver() == RunRules.Driver.GENERATOR;
    }

    @Override
    public void record(long nanos, Event event) {
        if (isCounting && event instanceof Event.Send send && !Message.isClient(send.src())) {
            count(send);
            if (totalBytes > limitAt(nanos)) {
                isCounting = false;
                listener.accept(excessAt(nanos));
            }
        }
    }

    private void count(Event.Send send) {
        long bytes = send.body().length();
        totalBytes += bytes;
        bytesByType
                .computeIfAbsent(send.header().type(), _ -> new LinkedHashMap<>())
                .merge(send.src(), bytes, Long::sum);
    }

    /** Returns the limit in bytes. It grows if the run lasts longer than planned, as when it waits for a slow node. */
    private long limitAt(long nanos) {
        long seconds = Math.max(plannedSeconds, Math.ceilDiv(nanos, TimeUnit.SECONDS.toNanos(1)));
        double bytesPerNode = BYTES_PER_NODE_SECOND * seconds + BYTES_PER_NODE_OPERATION * plannedOperations;
        return (long) (nodes * bytesPerNode);
    }

    private Excess excessAt(long nanos) {
        String type = Collections.max(bytesByType.keySet(), Comparator.comparingLong(this::bytesOfType));
        String sender = Collections.max(bytesByType.get(type).entrySet(), Map.Entry.comparingByValue()).getKey();
        long percent = 100 * bytesOfType(type) / totalBytes;
        return new Excess(nanos, limitAt(nanos), type, percent, sender);
    }

    private long bytesOfType(String type) {
        return bytesByType.get(type).values().stream().mapToLong(Long::longValue).sum();
    }
}

package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Partition;
import bench.report.explain.FaultSummary;
import bench.report.explain.trace.timeline.Entry;

/** The text for a fault in a trace: a fault of the nemesis, a restart, a crash, or what a power failure has lost. */
final class FaultText {

    /** Enough for a log, a state file and a snapshot. If more files lose bytes in one restart, they are summed up. */
    private static final int MAX_DESCRIBED_FILES = 3;

    private FaultText() {}

    /** Returns a text such as {@code partition: n0 | n1, until 1.500}. */
    static String describe(Entry.Fault fault, List<String> nodes) {
        String text =
                fault.event.target() instanceof Partition partition
                        ? "partition: " + partition.describe(nodes)
                        : FaultSummary.describe(fault.event, nodes);
        return fault.end().isEmpty() ? text : text + ", until " + Times.exact(fault.end().get().nanos());
    }

    static String describe(Entry.NodeChange change) {
        return switch (change.event.state()) {
            case STARTED -> "restarts";
            case DEAF -> "goes deaf";
            default -> "aborts the test"; // a crash; the other changes have no entries
        };
    }

    static String describe(Entry.PowerLoss restart) {
        List<Event.PowerLoss> losses = restart.events;
        if (losses.size() <= MAX_DESCRIBED_FILES) {
            return "power loss: " + losses.stream().map(FaultText::describeFile).collect(Collectors.joining("; "));
        }

        List<String> files = losses.stream().map(loss -> Printable.brief(loss.file())).toList();
        long lostBytes = losses.stream().mapToLong(Event.PowerLoss::lostBytes).sum();
        return "power loss: %s have lost %s in all (%s)"
                .formatted(Nouns.count(files.size(), "file"), Nouns.count(lostBytes, "byte"), Nouns.list(files));
    }

    private static String describeFile(Event.PowerLoss loss) {
        String file = Printable.brief(loss.file());
        String sizeBefore = Nouns.count(loss.lostBytes() + loss.keptBytes(), "byte");
        String lastSync =
                loss.syncedNanos().isEmpty()
                        ? "no sync since the start"
                        : "last synced at " + Times.exact(loss.syncedNanos().getAsLong());
        return "the file %s has lost %,d of %s (%s)".formatted(file, loss.lostBytes(), sizeBefore, lastSync);
    }
}

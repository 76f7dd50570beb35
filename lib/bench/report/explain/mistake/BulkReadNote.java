package bench.report.explain.mistake;

import module java.base;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Journal;
import bench.node.threads.NodeStdin;
import bench.report.explain.Run;

/**
 * Points out that a node got several lines in one read of stdin, under {@code --bulk-input}. A shrunk run keeps that
 * option only if its failure needs it.
 */
public record BulkReadNote(Run run) {

    /** Returns the note on the first read that ends inside a line, or else on the first of several lines, if any. */
    public List<String> lines() {
        BulkReads reads = run.replay(new BulkReads());
        if (reads.firstSplit.isPresent()) {
            return List.of(
                    reads.firstSplit.get(),
                    "A read may end anywhere, also from a real pipe. Keep what follows its last newline for the next",
                    "read, or read all lines from one BufferedReader.");
        }
        if (reads.first.isPresent()) {
            return List.of(
                    reads.first.get(),
                    "Lines that arrive together are read together, also from a real pipe. A BufferedReader or a",
                    "Scanner keeps the later lines in its buffer, so create it once, and read all lines from it.");
        }
        return List.of();
    }

    /** Describes the first lines in the nodes' logs that record a read of several messages. */
    private static final class BulkReads implements Journal {
        private Optional<String> first = Optional.empty();
        private Optional<String> firstSplit = Optional.empty();

        @Override
        public void record(long nanos, Event event) {
            if (!(event instanceof Event.Log log) || !log.line().startsWith(NodeStdin.BULK_READ_PREFIX)) {
                return;
            }
            String read = log.line().substring(NodeStdin.BULK_READ_PREFIX.length());
            String description = "On the stdin of %s, at %s s, %s.".formatted(log.node(), Times.exact(nanos), read);
            if (first.isEmpty()) {
                first = Optional.of(description);
            }
            if (firstSplit.isEmpty() && read.endsWith(NodeStdin.SPLIT_READ_SUFFIX)) {
                firstSplit = Optional.of(description);
            }
        }
    }
}

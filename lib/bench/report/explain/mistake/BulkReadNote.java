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

    /** Returns the note on the run's first such read, or no lines if it has none. */
    public List<String> lines() {
        Optional<String> firstRead = run.replay(new FirstBulkRead()).description;
        if (firstRead.isEmpty()) {
            return List.of();
        }
        return List.of(
                firstRead.get(),
                "Lines that arrive together are read together, also from a real pipe. A BufferedReader or a Scanner",
                "keeps the later lines in its buffer, so create it once, and read all lines from it.");
    }

    /** Finds the first line in the nodes' logs that records a read of several messages. */
    private static final class FirstBulkRead implements Journal {
        private Optional<String> description = Optional.empty();

        @Override
        public void record(long nanos, Event event) {
            if (description.isEmpty()
                    && event instanceof Event.Log log
                    && log.line().startsWith(NodeStdin.BULK_READ_PREFIX)) {
                String read = log.line().substring(NodeStdin.BULK_READ_PREFIX.length());
                description =
                        Optional.of("On the stdin of %s, at %s s, %s.".formatted(log.node(), Times.exact(nanos), read));
            }
        }
    }
}

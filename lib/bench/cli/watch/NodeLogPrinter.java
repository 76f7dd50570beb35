package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.run.log.HelperLine;
import bench.run.storage.Store;

/** Prints the first lines of the nodes' logs from a stored run, limited to about one screen. */
record NodeLogPrinter(Context context) {

    /** The most logs to print. With more logs on one screen, each would get too few lines. */
    private static final int MAX_LOGS = 5;

    /** About one screen. These lines are divided evenly among the logs. */
    private static final int MAX_TOTAL_LINES = 30;

    /**
     * Prints the logs that are not empty.
     *
     * @param run   the run's folder in {@code store/}
     * @param nodes the ids of the run's nodes, such as {@code n0}
     */
    void print(Path run, List<String> nodes) {
        List<Path> logs =
                nodes.stream()
                        .map(node -> Store.nodeLog(run, node))
                        .filter(log -> log.toFile().length() > 0)
                        .limit(MAX_LOGS)
                        .toList();
        if (logs.isEmpty()) {
            context.out().println("The nodes printed nothing in the last run.");
            return;
        }

        int linesPerLog = MAX_TOTAL_LINES / logs.size();
        for (Path log : logs) {
            printFirstLines(log, linesPerLog);
        }
    }

    private void printFirstLines(Path log, int count) {
        TerminalStream out = context.out();
        out.println(out.dim("The first lines of " + context.shown(log)));
        try (Stream<String> lines = Files.lines(log)) {
            lines.limit(count).forEach(line -> out.println("  " + Printable.brief(HelperLine.stripTags(line))));
        } catch (IOException | UncheckedIOException e) {
            out.println("  It cannot be read: " + e.getMessage());
        }
    }
}

package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.run.log.HelperLine;
import bench.run.storage.Store;

/** Prints the beginning of what the nodes of a run have printed, on about one screen. */
record NodeLogPrinter(Context context) {

    private static final int MAX_NODES = 5;
    private static final int MAX_LINES = 30;

    void print(Path run, List<String> nodes) {
        List<Path> logs =
                nodes.stream()
                        .map(node -> Store.nodeLog(run, node))
                        .filter(log -> log.toFile().length() > 0)
                        .limit(MAX_NODES)
                        .toList();
        if (logs.isEmpty()) {
            context.out().println("The nodes printed nothing in the last run.");
        }
        for (Path log : logs) {
            context.out().println(context.out().dim("The first lines of " + context.shown(log)));
            try (Stream<String> lines = Files.lines(log)) {
                lines.limit(MAX_LINES / logs.size())
                        .forEach(line -> context.out().println("  " + Printable.brief(HelperLine.withoutCodes(line))));
            } catch (IOException | UncheckedIOException e) {
                context.out().println("  It cannot be read: " + e.getMessage());
            }
        }
    }
}

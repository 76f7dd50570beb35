package bench.cli.print;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Journal;
import bench.run.log.HelperLine;

/** Prints events as they happen: {@code --log-stderr}, {@code --log-net-send} and {@code --log-net-recv}. */
public final class JournalPrinter implements Journal {

    private final PrintStream out;
    private final boolean logs;
    private final boolean sends;
    private final boolean receipts;
    private final Map<Long, String> underWay = new HashMap<>();

    public JournalPrinter(PrintStream out, boolean logs, boolean sends, boolean receipts) {
        this.out = out;
        this.logs = logs;
        this.sends = sends;
        this.receipts = receipts;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send(long id, String src, String dest, String body, _, _, _) -> {
                underWay.put(id, body);
                print(sends, nanos, "send", src, dest, body);
            }
            case Event.Recv(long id, String src, String dest) -> print(receipts, nanos, "recv", src, dest, body(id));
            case Event.Lost(long id, String src, String dest, Event.Loss why) ->
                    print(receipts, nanos, "lost (" + why.name().toLowerCase() + ")", src, dest, body(id));
            case Event.Log(String node, String line, _, _) when logs ->
                    out.printf(
                            "%s s  %s: %s%n", Times.exact(nanos), node, Printable.text(HelperLine.withoutCodes(line)));
            default -> {}
        }
    }

    /** The body of a message, the first time that it arrives. Bodies of a whole run would fill the memory. */
    private String body(long id) {
        String body = underWay.remove(id);
        return body == null ? "(for the second time)" : body;
    }

    private void print(boolean wanted, long nanos, String what, String src, String dest, String body) {
        if (wanted) {
            out.printf("%s s  %s %s -> %s %s%n", Times.exact(nanos), what, src, dest, Printable.text(body));
        }
    }
}

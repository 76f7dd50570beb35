package bench.cli.print;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Body;
import bench.history.Event;
import bench.history.Journal;
import bench.run.log.HelperLine;

/**
 * Prints the events of a run as they happen: the nodes' log lines for {@code --log-stderr}, and messages for {@code
 * --log-net-send} and {@code --log-net-recv}.
 */
public final class JournalPrinter implements Journal {

    private final PrintStream out;
    private final boolean printsLogs;
    private final boolean printsSends;

    /** Whether to print messages when they are received, and also when they are lost. */
    private final boolean printsReceipts;

    /** The bodies of the messages in flight, by id. Only the event of sending has a message's body. */
    private final Map<Long, String> bodiesInFlight = new HashMap<>();

    public JournalPrinter(PrintStream out, boolean printsLogs, boolean printsSends, boolean printsReceipts) {
        this.out = out;
        this.printsLogs = printsLogs;
        this.printsSends = printsSends;
        this.printsReceipts = printsReceipts;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send(long id, String src, String dest, Body body, _, _, _) -> {
                bodiesInFlight.put(id, body.text());
                if (printsSends) {
                    printMessage(nanos, "send", src, dest, body.text());
                }
            }
            case Event.Recv(long id, String src, String dest) -> {
                String body = takeBody(id);
                if (printsReceipts) {
                    printMessage(nanos, "recv", src, dest, body);
                }
            }
            case Event.Lost(long id, String src, String dest, Event.Loss cause) -> {
                String body = takeBody(id);
                if (printsReceipts) {
                    printMessage(nanos, "lost (" + cause.name().toLowerCase() + ")", src, dest, body);
                }
            }
            case Event.Log(String node, String line, _, _) when printsLogs -> printLogLine(nanos, node, line);
            default -> {}
        }
    }

    /**
     * Returns the body of a message and forgets it, because the bodies of a whole run would fill the memory. The second
     * copy of a duplicated message therefore gets a placeholder.
     */
    private String takeBody(long id) {
        String body = bodiesInFlight.remove(id);
        return body == null ? "(for the second time)" : body;
    }

    private void printMessage(long nanos, String action, String src, String dest, String body) {
        out.printf("%s s  %s %s -> %s %s%n", Times.exact(nanos), action, src, dest, Printable.text(body));
    }

    private void printLogLine(long nanos, String node, String line) {
        out.printf("%s s  %s: %s%n", Times.exact(nanos), node, Printable.text(HelperLine.stripTags(line)));
    }
}

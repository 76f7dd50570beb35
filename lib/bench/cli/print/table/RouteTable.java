package bench.cli.print.table;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import bench.base.text.Times;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Route;

/** The table of a run's profile that says where the time went: the hops on which a value reached the last node. */
public record RouteTable(Route route) {

    private static final List<Column> COLUMNS =
            List.of(
                    Column.number("sent (s)"),
                    Column.number("waited (ms)"),
                    Column.number("travelled (ms)"),
                    Column.text("hop"),
                    Column.text("type"),
                    Column.text("sent at"),
                    Column.text("waited for"));

    /** The most hops to print. If a route has more, the table shows only the slowest ones. */
    private static final int MAX_HOPS = 12;

    /** Returns the hops in their order. If the route is long, the table has only its slowest hops. */
    public Table toTable() {
        Comparator<Route.Hop> slowestFirst =
                Comparator.comparingLong(hop -> -(hop.waitedNanos() + hop.travelledNanos()));
        List<Route.Hop> slowest = route.hops().stream().sorted(slowestFirst).limit(MAX_HOPS).toList();
        List<List<String>> rows = route.hops().stream().filter(slowest::contains).map(RouteTable::hopCells).toList();
        return new Table(COLUMNS, rows).withoutEmptyColumns();
    }

    /** Returns a remark for below the table, if it leaves out some hops. */
    public Optional<String> remark() {
        boolean isLong = route.hops().size() > MAX_HOPS;
        return isLong
                ? Optional.of("(the " + MAX_HOPS + " longest of " + route.hops().size() + " hops)")
                : Optional.empty();
    }

    /** Returns the lines that have sent the messages of the route, and the lines that have begun its waits. */
    public List<SourceLine> sourceLines() {
        List<SourceLine> lines = new ArrayList<>();
        route.hops().forEach(hop -> lines.addAll(hop.sentAt()));
        for (Route.Hop hop : route.hops()) {
            hop.endedBy().flatMap(Route.Waker::setAt).ifPresent(lines::add);
        }
        return lines;
    }

    private static List<String> hopCells(Route.Hop hop) {
        return List.of(
                Times.exact(hop.sentNanos()),
                Long.toString(Route.millis(hop.waitedNanos())),
                Long.toString(Route.millis(hop.travelledNanos())),
                hop.src() + " → " + hop.dest(),
                ProfileCells.shortType(hop.type()),
                ProfileCells.formatSourceLines(hop.sentAt()),
                describeWait(hop));
    }

    /**
     * Returns what the sender of a hop waited for, such as {@code a timer, line 24}, or "" if that is unknown. The line
     * gets its file name only if the message was sent from another file.
     */
    private static String describeWait(Route.Hop hop) {
        if (hop.endedBy().isEmpty()) {
            return "";
        }
        Route.Waker waker = hop.endedBy().get();
        String cause = Printable.brief(waker.text());
        if (waker.setAt().isEmpty()) {
            return cause;
        }
        SourceLine setAt = waker.setAt().get();
        boolean isInSameFile = hop.sentAt().stream().anyMatch(sentAt -> sentAt.file().equals(setAt.file()));
        return cause + ", " + (isInSameFile ? "line " + setAt.line() : ProfileCells.formatSourceLines(List.of(setAt)));
    }
}

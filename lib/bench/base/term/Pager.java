package bench.base.term;

import module java.base;
import bench.base.text.Nouns;

/** Shows a long text from its top, one window at a time. A pipe gets all of it at once. */
public final class Pager {

    private static final int MIN_ROWS = 5;

    private final TerminalStream out;
    private final Deque<String> rest = new ArrayDeque<>();

    public Pager(TerminalStream out) {
        this.out = out;
    }

    /** Pages through a text until its end, or until the key q. */
    public static void read(String text, TerminalStream out, InputStream in) {
        Pager pager = new Pager(out);
        pager.show(page -> page.println(page.reflowed(text)), 0);
        if (pager.hasMore()) {
            try (Keys keys = new Keys(in)) {
                while (pager.hasMore() && keys.read() != 'q') {
                    pager.next();
                }
            }
        }
    }

    /** Prints the first page, and leaves this many rows for what follows it. */
    public void show(Screen.Page text, int reservedRows) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        text.print(out.redirectedTo(printed));
        rest.clear();
        printed.toString(StandardCharsets.UTF_8).lines().forEach(rest::add);
        print(reservedRows);
    }

    public void clear() {
        rest.clear();
    }

    public boolean hasMore() {
        return !rest.isEmpty();
    }

    public void next() {
        print(2);
    }

    private void print(int reservedRows) {
        int rows = out.isTerminal() ? Math.max(MIN_ROWS, out.rows() - reservedRows - 2) : rest.size();
        for (int row = 0; row < rows && hasMore(); row++) {
            out.println(rest.remove());
        }
        if (hasMore()) {
            out.println(out.doubtful("-- %s: press Space --".formatted(Nouns.count(rest.size(), "more line"))));
        }
    }
}

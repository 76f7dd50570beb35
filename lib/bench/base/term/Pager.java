package bench.base.term;

import module java.base;
import bench.base.text.Nouns;

/** Prints a long text one page at a time, like {@code more}. If the output is not a terminal, it prints all at once. */
public final class Pager {

    /** The size of a page in a window that is too small for more. */
    private static final int MIN_PAGE_ROWS = 5;

    /** The rows below a page: one for the prompt to press Space, and one for the cursor. */
    private static final int PROMPT_ROWS = 2;

    /** How many rows of the earlier output stay visible above each page after the first. */
    private static final int OVERLAP_ROWS = 2;

    private final TerminalStream out;
    private final Deque<String> remainingLines = new ArrayDeque<>();

    public Pager(TerminalStream out) {
        this.out = out;
    }

    /** Lets the user page through a text. Returns at the end of the text, or when the user presses q. */
    public static void read(String text, TerminalStream out, InputStream in) {
        Pager pager = new Pager(out);
        int reservedRows = 0;
        pager.show(stream -> stream.println(stream.reflowed(text)), reservedRows);
        if (!pager.hasMore()) {
            return;
        }

        try (Keys keys = new Keys(in)) {
            while (pager.hasMore()) {
                int key = keys.read();
                if (key == 'q') {
                    return;
                }
                pager.printNextPage();
            }
        }
    }

    /**
     * Replaces the current text, and prints the first page of the new one.
     *
     * @param reservedRows how many rows of the window to leave for what the caller prints afterwards
     */
    public void show(Screen.Page text, int reservedRows) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        text.print(out.redirectedTo(buffer));
        remainingLines.clear();
        buffer.toString(StandardCharsets.UTF_8).lines().forEach(remainingLines::add);
        printPage(reservedRows);
    }

    /** Discards the pages that have not been printed yet. */
    public void clear() {
        remainingLines.clear();
    }

    public boolean hasMore() {
        return !remainingLines.isEmpty();
    }

    /** Prints the next page. */
    public void printNextPage() {
        printPage(OVERLAP_ROWS);
    }

    private void printPage(int reservedRows) {
        int pageRows = remainingLines.size();
        if (out.isTerminal()) {
            pageRows = Math.max(MIN_PAGE_ROWS, out.rows() - reservedRows - PROMPT_ROWS);
        }
        for (int row = 0; row < pageRows && hasMore(); row++) {
            out.println(remainingLines.remove());
        }

        if (hasMore()) {
            String remaining = Nouns.count(remainingLines.size(), "more line");
            out.println(out.doubtful("-- %s: press Space --".formatted(remaining)));
        }
    }
}

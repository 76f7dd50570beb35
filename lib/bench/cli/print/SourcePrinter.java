package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.report.explain.SourceExcerpt;

/** Prints the lines of the user's program that an explanation points to. */
public record SourcePrinter(TerminalStream out) {

    /** A wrapped line of code goes on to the right of the line numbers. */
    private static final int CODE_INDENT = 14;

    /** Prints an empty line before each excerpt. */
    public void print(List<SourceExcerpt> excerpts) {
        for (SourceExcerpt excerpt : excerpts) {
            out.println("\n" + out.fitted("  " + Printable.text(excerpt.text()), 4));
            excerpt.listing().forEach(line -> out.println(out.fitted("    " + line, CODE_INDENT)));
        }
    }
}

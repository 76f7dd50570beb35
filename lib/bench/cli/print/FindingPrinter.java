package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;

/**
 * Prints errors and warnings so that they fit on one screen. The first is printed in full, and so are later ones while
 * there is room. The others get their title; the report has them all.
 */
public record FindingPrinter(TerminalStream out) {

    /** With verdict, metrics and commands, this fills a terminal of 40 lines. */
    private static final int MAX_LINES = 22;
    private static final int MAX_TITLES = 3;

    public void print(Explanations findings) {
        List<Explanation> problems = findings.problems();
        int shown = 0;
        int room = MAX_LINES;
        for (Explanation each : problems) {
            room -= height(each);
            if (shown > 0 && (room < 0 || isOvershadowed(each.finding(), problems.getFirst().finding()))) {
                break;
            }
            print(each);
            shown++;
        }
        printTitles(problems.subList(shown, problems.size()));
    }

    /** Prints a finding that belongs to no single run. */
    public void printAlone(Explanation explanation) {
        Finding finding = explanation.finding();
        if (finding.kind() == Kind.FALLBACK) {
            out.println(explanation.asNote());
        } else if (finding.is(Code.DIFFERS_AS_PROCESS)) {
            out.println("\n" + out.bad("The test broke: ") + Printable.lines(String.join("\n", explanation.text())));
        } else if (finding.is(Code.FLOOD)) {
            out.println("\n" + out.bad("✗ " + explanation.title())
                    + "\nThe rest of the run cannot make up for that. To run it to its end, add --engine live.");
        } else {
            out.println((finding.severity() == Severity.NOTE ? "Note        " : "\n") + explanation.title());
        }
    }

    public void printAlone(List<Finding> findings) {
        findings.forEach(finding -> printAlone(FindingText.of(finding)));
    }

    /** The advice for a violation misleads as long as its cause is there, and a warning can wait for a pass. */
    private static boolean isOvershadowed(Finding finding, Finding first) {
        return finding.severity() != first.severity() || first.kind().isCause() && finding.kind() == Kind.VIOLATION;
    }

    private static int height(Explanation story) {
        return 1 + story.text().size() + story.log().size() + story.hint().size()
                + story.source().stream().mapToInt(excerpt -> 2 + excerpt.code().size()).sum();
    }

    private void print(Explanation story) {
        out.println();
        out.println(story.finding().severity() == Severity.WARNING ? out.doubtful(line("Warning: " + story.title()))
                : line(story.title()));
        story.lines().forEach(text -> out.println(line(text)));
        story.log().forEach(text -> out.println("    | " + Printable.brief(text)));
        if (!story.hint().isEmpty()) {
            out.println(out.paragraph(Printable.lines(String.join("\n", story.hint())).indent(2).stripTrailing(), 4));
        }
        new SourcePrinter(out).print(story.source());
    }

    private void printTitles(List<Explanation> rest) {
        if (!rest.isEmpty()) {
            out.println();
        }
        rest.stream().limit(MAX_TITLES).forEach(finding -> out.println(line("Also: " + finding.title())));
        if (rest.size() > MAX_TITLES) {
            out.println(line("The report has %s.".formatted(Nouns.count(rest.size() - MAX_TITLES, "more finding"))));
        }
    }

    private String line(String text) {
        return out.fitted(Printable.lines(text).indent(2).stripTrailing(), 4);
    }
}

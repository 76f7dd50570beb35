package bench.report.console;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.report.explain.Story;
import bench.report.finding.Finding;
import bench.report.finding.Finding.Kind;
import bench.report.finding.Finding.Severity;
import bench.report.finding.Findings;

/**
 * Prints errors and warnings so that they fit on one screen. The first is printed in full, and so are later ones while
 * there is room. The others get their title; the report has them all.
 */
public record FindingPrinter(TerminalStream out) {

    /** With verdict, metrics and commands, this fills a terminal of 40 lines. */
    private static final int MAX_LINES = 22;
    private static final int MAX_TITLES = 3;

    public void print(Findings findings) {
        List<Finding> problems = findings.problems();
        int shown = 0;
        int room = MAX_LINES;
        for (Finding finding : problems) {
            room -= height(finding.evidence());
            if (shown > 0 && (room < 0 || isOvershadowed(finding, problems.getFirst()))) {
                break;
            }
            print(finding);
            shown++;
        }
        printTitles(problems.subList(shown, problems.size()));
    }

    /** The advice for a violation misleads as long as its cause is there, and a warning can wait for a pass. */
    private static boolean isOvershadowed(Finding finding, Finding first) {
        return finding.severity() != first.severity() || first.kind().isCause() && finding.kind() == Kind.VIOLATION;
    }

    private static int height(Story story) {
        return 1 + story.text().size() + story.clues().log().size() + story.hint().size()
                + story.clues().source().stream().mapToInt(excerpt -> 2 + excerpt.code().size()).sum();
    }

    private void print(Finding finding) {
        Story story = finding.evidence();
        out.println();
        out.println(finding.severity() == Severity.WARNING ? out.doubtful(line("Warning: " + story.title()))
                : line(story.title()));
        story.lines().forEach(text -> out.println(line(text)));
        story.clues().log().forEach(text -> out.println("    | " + Printable.brief(text)));
        if (!story.hint().isEmpty()) {
            out.println(out.paragraph(Printable.lines(String.join("\n", story.hint())).indent(2).stripTrailing(), 4));
        }
        new SourcePrinter(out).print(story.clues().source());
    }

    private void printTitles(List<Finding> rest) {
        if (!rest.isEmpty()) {
            out.println();
        }
        rest.stream().limit(MAX_TITLES).forEach(finding -> out.println(line("Also: " + finding.evidence().title())));
        if (rest.size() > MAX_TITLES) {
            out.println(line("The report has %s.".formatted(Nouns.count(rest.size() - MAX_TITLES, "more finding"))));
        }
    }

    private String line(String text) {
        return out.fitted(Printable.lines(text).indent(2).stripTrailing(), 4);
    }
}

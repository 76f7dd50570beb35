package bench.report;

import module java.base;
import bench.base.text.Printable;
import bench.check.Status;
import bench.report.ClassroomTable.Person;

/** Writes a teacher's overview of a class as Markdown. */
record ClassroomMarkdownRenderer(ClassroomTable table) {

    /** Returns a table of the progress, and another of the costs if there are any. */
    String render() {
        List<String> headings = List.of("name", "passed", "levels", "fails", "why");
        String progress = markdownTable(headings, table.people().stream().map(this::markdownCells).toList());

        List<List<String>> costs = table.costRows();
        if (costs.isEmpty()) {
            return progress;
        }
        return String.join(
                "\n\n", progress, ClassroomTable.COST_TITLE, markdownTable(ClassroomTable.costHeadings(), costs));
    }

    private List<String> markdownCells(Person person) {
        List<String> passedLevels =
                table.levels().stream().filter(level -> person.verdictsByLevel().get(level) == Status.VALID).toList();
        return List.of(
                person.name(),
                table.score(person),
                String.join(" ", passedLevels),
                person.firstFailedLevel(),
                person.explanationWithCopies());
    }

    private static String markdownTable(List<String> headings, List<List<String>> rows) {
        List<String> lines = new ArrayList<>();
        lines.add(markdownLine(headings));
        lines.add(markdownLine(Collections.nCopies(headings.size(), "---")));
        rows.forEach(row -> lines.add(markdownLine(row)));
        return String.join("\n", lines);
    }

    private static String markdownLine(List<String> cells) {
        return cells.stream()
                .map(ClassroomMarkdownRenderer::escapeMarkdown)
                .collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static String escapeMarkdown(String text) {
        return Printable.text(text).replace("&", "&amp;").replace("<", "&lt;").replace("|", "\\|");
    }
}

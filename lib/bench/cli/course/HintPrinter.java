package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.cli.print.Page;
import bench.course.Lesson;
import bench.course.ProgressFiles;
import bench.report.explain.Explanation;

/** Prints help for somebody who is stuck at a level: advice on the last failure, hints, and where to read more. */
public record HintPrinter(Context context) {

    /** The columns by which a hint is indented below its title. */
    private static final int INDENT = 2;

    /** Prints the advice for the failure of the last run: its hint, or its explanation if it has no hint. */
    public void advice(Explanation failure) {
        List<String> advice = failure.hint().isEmpty() ? failure.lines() : failure.hint();
        printSection("The last run: " + failure.title(), advice);
    }

    /**
     * Prints the first hint that the user has not seen, and records it as seen. If the user has seen all hints, prints
     * all of them again.
     */
    public void next(Lesson lesson, ProgressFiles progress) {
        List<String> hints = lesson.hints();
        int seen = progress.read().hints().getOrDefault(lesson.name(), 0);
        int nextNumber = seen + 1; // hints are numbered from 1

        if (seen < hints.size()) {
            String title =
                    "Hint %d of %d for %s, %s:".formatted(nextNumber, hints.size(), lesson.level(), lesson.title());
            printSection(title, hints.subList(seen, nextNumber));
            progress.update(before -> before.withHint(lesson.name(), nextNumber));
        } else {
            List<String> bullets = hints.stream().map(HintPrinter::asBullet).toList();
            printSection("All hints for %s, %s:".formatted(lesson.level(), lesson.title()), bullets);
        }

        boolean hasSeenAll = nextNumber >= hints.size();
        if (hasSeenAll) {
            guidePath(lesson).print(context.out());
        }
    }

    /** Puts a dash before a hint, and aligns the hint's further lines with its first word. */
    private static String asBullet(String hint) {
        String dash = "- ";
        return dash + hint.indent(dash.length()).strip();
    }

    /** Returns the line with the path of the guide's chapter for a level. */
    public Page guidePath(Lesson lesson) {
        return Page.builder().verbatim("Guide", context.shown(context.home().resolve(lesson.chapterPath()))).build();
    }

    /** Prints where to find this project's own solution of a level. */
    public void pointToSolution(Lesson lesson) {
        context.out().println("There are no more hints. For our solution, press s in maelstrom watch, or read");
        context.out().println("  " + context.shown(context.home().resolve(lesson.solution().script())));
    }

    private void printSection(String title, List<String> paragraphs) {
        context.out().println(context.out().fitted(title, INDENT));
        for (String paragraph : paragraphs) {
            String indented = paragraph.indent(INDENT).stripTrailing();
            context.out().println(context.out().wrappedParagraph(indented, INDENT));
        }
        context.out().println();
    }
}

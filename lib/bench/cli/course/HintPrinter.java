package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.cli.print.Page;
import bench.course.Lesson;
import bench.course.Progress;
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
     * Prints the first hint that the user has neither seen nor outgrown, and records all up to it as seen. If the user
     * has seen all hints, prints all of them again.
     *
     * @param failure of the user's last test of this level, which may have outgrown some hints
     * @return whether hints were skipped
     */
    public boolean next(Lesson lesson, ProgressFiles progress, Optional<Explanation> failure) {
        List<String> hints = lesson.hints();
        int seen = progress.read().hintsSeen(lesson);
        int firstUseful = lesson.isRaft() ? 0 : failure.map(Explanation::firstHint).orElse(0);
        int nextNumber = Math.max(seen + 1, firstUseful); // hints are numbered from 1
        if (nextNumber <= hints.size()) {
            String title =
                    "Hint %d of %d for %s, %s:".formatted(nextNumber, hints.size(), lesson.level(), lesson.title());
            printSection(title, List.of(hints.get(nextNumber - 1)));
            progress.update(before -> before.withHint(lesson.name(), nextNumber));
        } else {
            printList("All hints", lesson, hints);
        }

        boolean hasSeenAll = nextNumber >= hints.size();
        if (hasSeenAll) {
            guidePath(lesson).print(context.out());
        }
        return nextNumber > seen + 1;
    }

    /** Prints the hints up to the latest one that the user has seen, also those that were skipped. */
    public void earlier(Lesson lesson, Progress progress) {
        int seen = Math.min(progress.hintsSeen(lesson), lesson.hints().size());
        if (seen == 0) {
            context.out().println("You have seen no hint for level " + lesson.level() + " yet.");
        } else {
            printList("The hints so far", lesson, lesson.hints().subList(0, seen));
        }
    }

    private void printList(String title, Lesson lesson, List<String> hints) {
        List<String> bullets = hints.stream().map(HintPrinter::asBullet).toList();
        printSection("%s for %s, %s:".formatted(title, lesson.level(), lesson.title()), bullets);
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

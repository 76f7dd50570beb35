package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.course.Lesson;
import bench.course.ProgressFiles;
import bench.report.explain.Explanation;

/** Prints the advice for a failure, and the hints of a level one at a time. */
public record HintPrinter(Context context) {

    public void advice(Explanation failure) {
        print("The last run: " + failure.title(), failure.hint().isEmpty() ? failure.lines() : failure.hint());
    }

    /** Prints the next hint, and records that in the folder's progress. After the last one, prints all. */
    public void next(Lesson lesson, ProgressFiles progress) {
        String level = lesson.level();
        int shown = progress.read().hints().getOrDefault(lesson.name(), 0);
        List<String> hints = lesson.hints();
        if (shown < hints.size()) {
            print(
                    "Hint %d of %d for %s, %s:".formatted(shown + 1, hints.size(), level, lesson.title()),
                    hints.subList(shown, shown + 1));
            progress.update(before -> before.withHint(lesson.name(), shown + 1));
        } else {
            print(
                    "All hints for %s, %s:".formatted(level, lesson.title()),
                    hints.stream().map(hint -> "- " + hint.indent(2).strip()).toList());
        }
        if (shown + 1 >= hints.size()) {
            pointToGuide(lesson);
        }
    }

    public void pointToGuide(Lesson lesson) {
        context.out().println("Guide       " + context.shown(context.home().resolve(lesson.chapter())));
    }

    public void pointToSolution(Lesson lesson) {
        context.out().println("There are no more hints. For our solution, press s in maelstrom watch, or read");
        context.out().println("  " + context.shown(context.home().resolve(lesson.solution().script())));
    }

    private void print(String title, List<String> texts) {
        context.out().println(context.out().fitted(title, 2));
        texts.forEach(text -> context.out().println(context.out().paragraph(text.indent(2).stripTrailing(), 2)));
        context.out().println();
    }
}

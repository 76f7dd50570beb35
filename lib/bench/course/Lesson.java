package bench.course;

import module java.base;
import bench.base.io.Paragraph;

/** What a learner is told about a level, from {@code levels.txt}. None of the hints is a solution. */
public record Lesson(String level, String title, String asks, List<String> hints) {

    public static Lesson of(String level) {
        return Paragraph.read("bench/course/levels.txt").stream().map(Lesson::parse)
                .filter(lesson -> lesson.level.equals(level)).findFirst().orElseThrow();
    }

    /** A heading, an indented line, and each hint after a hyphen. */
    private static Lesson parse(Paragraph entry) {
        String[] heading = entry.headings().getFirst().split(" ", 2);
        return new Lesson(heading[0], heading[1], entry.body().getFirst(),
                Stream.of(String.join("\n", entry.lines()).split("\n- ")).skip(1)
                        .map(hint -> hint.replaceAll("\n +", "\n")).toList());
    }
}

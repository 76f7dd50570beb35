package bench.course;

import module java.base;
import bench.base.io.Resource;

/** What a learner is told about a level, from {@code levels.txt}. None of the hints is a solution. */
public record Lesson(String level, String title, String asks, List<String> hints) {

    public static Lesson of(String level) {
        return Stream.of(Resource.text("bench/course/levels.txt").split("\n\n"))
                .filter(section -> section.startsWith(level + " ")).findFirst().map(Lesson::parse).orElseThrow();
    }

    /** A head, a line that is indented, and a paragraph after a hyphen for each hint. */
    private static Lesson parse(String section) {
        String[] parts = section.stripTrailing().split("\n- ");
        String[] head = parts[0].split("[ \n]+", 2);
        String[] titleAndAsks = head[1].split("\n +");
        return new Lesson(head[0], titleAndAsks[0], titleAndAsks[1],
                Stream.of(parts).skip(1).map(hint -> hint.replaceAll("\n +", "\n")).toList());
    }
}

package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.io.Resource;

/** What a learner is told about a level, from {@code levels.txt} and {@code statements.txt}. No hint is a solution. */
public record Lesson(String level, String title, String asks, List<String> hints) {

    public static Lesson of(String level) {
        return Paragraph.read("bench/course/levels.txt").stream().map(Lesson::parse)
                .filter(lesson -> lesson.level.equals(level)).findFirst().orElseThrow();
    }

    /** The line above the statement. */
    public String heading() {
        return "Level " + level + ", " + title + ": " + asks;
    }

    /** The task, its messages, services, faults and checks, and a question, in lines of at most 100 columns. */
    public String statement() {
        Catalogue.Challenge challenge = Catalogue.require(level);
        String template = Stream.of(Resource.text("bench/course/statements.txt").split("\\R== "))
                .map(section -> section.split("\\R", 2)).filter(section -> section[0].equals(level))
                .findFirst().orElseThrow()[1].strip();
        String examples = WorkloadPage.of(challenge.workload()).orElseThrow().text().split("\n\n", 2)[1];
        String requirements = challenge.requirements().stream().sorted()
                .map(each -> "  %-13s%s".formatted(each, each.rule())).collect(Collectors.joining("\n"));
        return template.replace("{messages}", "Requests (>) and their replies (<):\n" + examples)
                .replace("{requirements}", requirements)
                + (challenge.isFlyIos() ? "\nAt fly.io:  https://fly.io/dist-sys/" + level + "/" : "");
    }

    /** A heading, an indented line, and each hint after a hyphen. */
    private static Lesson parse(Paragraph entry) {
        String[] heading = entry.headings().getFirst().split(" ", 2);
        return new Lesson(heading[0], heading[1], entry.body().getFirst(),
                Stream.of(String.join("\n", entry.lines()).split("\n- ")).skip(1)
                        .map(hint -> hint.replaceAll("\n +", "\n")).toList());
    }
}

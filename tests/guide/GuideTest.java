import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.course.Lesson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The guide's excerpts, outputs, numbers and pictures are real. The output of a chapter's commands must contain the
 * quoted lines, the chapter's decimal numbers, and the numbers in its tables. An excerpt of code must come from a file
 * that the chapter links to.
 *
 * <p>With {@code REWRITE=1}, this draws each picture from the run of the command above it, as its {@link Focus} says.
 * {@code CHAPTERS='raft|kafka'} runs only the commands of those chapters.
 */
class GuideTest {

    /** A number with a decimal point, or one that fills a cell of a table. */
    private static final Pattern MEASURED =
            Pattern.compile("(?<![\\w.])\\d+\\.\\d+(?!\\.?\\d)|(?<=\\| )\\d[\\d,]*(?= \\|)");

    @ParameterizedTest
    @MethodSource("Chapter#all")
    void eachExcerptIsInAFileThatTheChapterLinksTo(Chapter chapter) throws IOException {
        List<String> files = new ArrayList<>();
        for (Path file : chapter.linkedFiles()) {
            files.add(Files.readString(file));
        }
        for (String excerpt : chapter.blocks("java")) {
            List<String> pieces = List.of(excerpt.split("// …"));
            assertTrue(files.stream().anyMatch(file -> firstMissing(pieces, file).isEmpty()), excerpt);
        }
    }

    @Test
    void theChapterOfEachLevelHasItsClosingQuestion() throws IOException {
        for (Catalogue.Challenge level : Catalogue.levels()) {
            Lesson lesson = Lesson.of(level.level());
            String question = lesson.closingQuestion();
            String chapter = Files.readString(Shell.home().resolve(lesson.chapterPath())).replace("`", "");
            assertEquals(Optional.empty(), firstMissing(List.of(question, "<details>"), chapter), level.level());
        }
    }

    @Test
    void theReadmeAndEachSolutionNameItsChapter() throws IOException {
        for (Catalogue.Challenge level : Catalogue.levels()) {
            for (String file : level.isFlyIos() ? List.of("README.md", level.script()) : List.of("README.md")) {
                String chapter = Lesson.of(level.level()).chapterPath();
                assertTrue(Files.readString(Shell.home().resolve(file)).contains(chapter), file + ": " + chapter);
            }
        }
    }

    @Test
    void noPictureIsUnused() throws IOException {
        List<Path> used =
                Chapter.all().stream()
                        .flatMap(chapter -> chapter.parts().stream())
                        .flatMap(part ->
                                part instanceof Chapter.Picture(Path file, _) ? Stream.of(file) : Stream.empty())
                        .toList();
        try (Stream<Path> files = Files.list(Chapter.FOLDER.resolve("pictures"))) {
            assertEquals(List.of(), files.filter(file -> !used.contains(file)).toList());
        }
    }

    @Tag("slow")
    @Tag("real")
    @ParameterizedTest
    @MethodSource("Chapter#chosen")
    @Execution(ExecutionMode.CONCURRENT)
    void theCommandsGiveTheOutputsNumbersAndPictures(Chapter chapter, @TempDir Path folder) throws IOException {
        GuideSession session = new GuideSession(folder);
        StringBuilder printed = new StringBuilder();
        List<String> problems = new ArrayList<>();
        for (Chapter.Part part : chapter.parts()) {
            switch (part) {
                case Chapter.Command(String line, List<String> shown) -> {
                    String output = session.type(line);
                    printed.append(line).append('\n').append(output);
                    firstMissing(shown.stream().flatMap(each -> Stream.of(each.split("…"))).toList(), output)
                            .ifPresent(text -> problems.add(line + "\nlacks " + text + "\n" + output));
                }
                case Chapter.Picture(Path file, String focus) when TestSwitch.REWRITE.isOn() ->
                        Files.writeString(file, session.draw(file, new Focus(focus)));
                case Chapter.Picture(Path file, String focus) -> {
                    if (!session.draw(file, new Focus(focus)).equals(Files.readString(file))) {
                        problems.add(file.getFileName() + " is out of date; REWRITE=1 draws it again");
                    }
                }
            }
        }
        MEASURED.matcher(chapter.prose())
                .results()
                .map(MatchResult::group)
                .filter(number -> !has(printed, number))
                .forEach(number -> problems.add("no command prints " + number));
        chapter.blocks("json").stream()
                .flatMap(String::lines)
                .filter(message -> !session.hasSent(message))
                .forEach(message -> problems.add("no run has " + message));
        assertEquals("", String.join("\n", problems));
    }

    private static boolean has(CharSequence text, String number) {
        return Pattern.compile("(?<![\\d.])" + number.replace(".", "\\.").replace(",", ",?") + "(?!\\.?\\d)")
                .matcher(text)
                .find();
    }

    /** The first of these pieces that does not follow the earlier ones in the text. Spacing does not count. */
    private static Optional<String> firstMissing(List<String> pieces, String text) {
        String rest = text.replaceAll("\\s+", " ");
        for (String piece : pieces) {
            String wanted = piece.strip().replaceAll("\\s+", " ");
            if (!rest.contains(wanted)) {
                return Optional.of(piece);
            }
            rest = rest.substring(rest.indexOf(wanted) + wanted.length());
        }
        return Optional.empty();
    }
}

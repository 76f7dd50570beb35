import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the manual says is there, and what it tells a newcomer to type works. */
class DocsTest {

    private static final Pattern LINK = Pattern.compile("]\\((?!https?:|#)([^)#]+)");

    /** In a block of code, or in a line of text. */
    private static final Pattern COMMAND = Pattern.compile("(?<=^ {4}.{0,20}|`)maelstrom ([a-z][^`\n]*)",
            Pattern.MULTILINE);
    private static final Pattern CHALLENGE = Pattern.compile("^challenge \\S+ (?=\\S)");
    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(.*?)```");
    private static final Pattern OPTION = Pattern.compile("(?<= )--?[a-z][a-z-]*");

    private static final Path README = Shell.home().resolve("README.md");

    @RegisterExtension
    static final Workplace WORKPLACE = new Workplace();

    @Test
    void theReadmeShowsTheEchoScriptAsItIs() throws IOException {
        List<String> script = Files.readAllLines(Shell.home().resolve("echo.java")).stream()
                .filter(line -> !line.isEmpty() && !line.matches("//( .*|DESCRIPTION.*)?")).toList();
        String shown = JAVA.matcher(Files.readString(README)).results().findFirst().orElseThrow().group(1);
        assertEquals(script, shown.lines().filter(line -> !line.isEmpty()).toList());
    }

    @Test
    void everyLinkLeadsToAFile() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            LINK.matcher(Files.readString(page)).results().map(link -> link.group(1))
                    .filter(link -> !Files.exists(page.resolveSibling(link)))
                    .forEach(link -> dead.add(Shell.home().relativize(page) + ": " + link));
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void everyCommandAndItsOptionsAreInTheHelp() throws IOException {
        Map<String, String> help = new HashMap<>();
        List<String> unknown = new ArrayList<>();
        int commands = 0;
        for (Path page : pages()) {
            for (MatchResult found : COMMAND.matcher(Files.readString(page).replace("\\\n", "")).results().toList()) {
                String command = CHALLENGE.matcher(found.group(1)).replaceFirst("test "); // a test gets its options
                String text = help.computeIfAbsent(command.replaceFirst("\\W.*", ""), DocsTest::help);
                OPTION.matcher(command.replaceFirst(" -- .*", "")).results().map(MatchResult::group)
                        .filter(option -> !Pattern.compile(option + "\\b").matcher(text).find())
                        .forEach(option -> unknown.add(Shell.home().relativize(page) + ": " + command));
                commands++;
            }
        }
        assertEquals(List.of(), unknown);
        assertTrue(commands > pages().size());
    }

    /** What {@code maelstrom help} says of a command. */
    private static String help(String command) {
        Shell.Result help = MaelstromCommand.run(WORKPLACE.folder(), "help", command);
        assertEquals(0, help.status(), command);
        return help.out();
    }

    @Test
    void theFirstNodeDoesWhatTheManualShows() throws IOException {
        Path folder = WORKPLACE.folder();
        String page = Files.readString(Shell.home().resolve("lib/docs/first.md"));
        MaelstromCommand.run(folder, "new", "my_broadcast.java");
        Path script = folder.resolve("my_broadcast.java");
        String records = Files.readString(script).replaceFirst("(?s)(record ReadOk[^\n]*\n).*", "$1");
        List<String> code = JAVA.matcher(page).results().map(block -> block.group(1)).toList();
        Files.writeString(script, records + code.getFirst());
        assertEquals(0, challenge(folder, "3b").status());
        String shown = page.replaceFirst("(?s).*\n(    ✗ .*?)\n\n\\S.*", "$1");
        Shell.Result cut = challenge(folder, "3c");
        assertTrue(cut.out().contains(shown.replaceAll("(?m)^ {4}", "")), cut.out() + "\nis not\n" + shown);
        String handler = "        node.hear(";
        Files.writeString(script, Files.readString(script).replace(handler, code.getLast() + handler));
        assertEquals(0, challenge(folder, "3c").status(), "the line that mends it");
    }

    private static Shell.Result challenge(Path folder, String level) {
        return MaelstromCommand.run(folder, "challenge", level, "my_broadcast.java", "--engine", "sim", "--seed", "1");
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> lib = Files.walk(Shell.home().resolve("lib"))) {
            return Stream.concat(Stream.of(README), lib.filter(file -> file.toString().endsWith(".md"))).toList();
        }
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the manual says is there, and what it tells a newcomer to type works. */
class DocsTest {

    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    /** How output, comments and scripts name a page of the manual. */
    private static final Pattern MENTION = Pattern.compile("(?:lib|\\.\\.)/docs/([\\w/-]+\\.md(?:#[\\w-]+)?)");

    /** In a block of code, or in a line of text. */
    private static final Pattern COMMAND =
            Pattern.compile("(?<=^ {4}.{0,20}|`|^\\$ )maelstrom ([a-z][^`\n]*)", Pattern.MULTILINE);

    private static final Pattern CHALLENGE = Pattern.compile("^challenge \\S+ (?=\\S)");
    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(.*?)```");

    /** A command's arguments, and its output. */
    private static final Pattern CONSOLE = Pattern.compile("(?s)```console\n\\$ lib/bin/maelstrom (.*?)\n(.*?)```");

    private static final Pattern OPTION = Pattern.compile("(?<= )--?[a-z][a-z-]*");

    private static final Path MANUAL = Shell.home().resolve("lib/docs");
    private static final Path README = Shell.home().resolve("README.md");

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    @Test
    void theReadmeShowsTheEchoScriptAsItIs() throws IOException {
        List<String> script =
                Files.readAllLines(Shell.home().resolve("echo.java")).stream()
                        .filter(line -> !line.isEmpty() && !line.matches("//( .*|DESCRIPTION.*)?"))
                        .toList();
        String shown = javaBlocks(README).getFirst();
        assertEquals(script, shown.lines().filter(line -> !line.isEmpty()).toList());
    }

    @Tag("real")
    @Tag("slow")
    @Test
    void theReadmesFirstCommandGoesFromTheLauncherToAVerdict() throws IOException {
        for (String name : List.of("lib", "broadcast.java")) {
            Files.createSymbolicLink(WORKPLACE.folder().resolve(name), Shell.home().resolve(name));
        }
        String withoutCode = JAVA.matcher(Files.readString(README)).replaceAll("");
        String command = withoutCode.lines().filter(line -> line.startsWith("    ")).findFirst().orElseThrow();
        Shell.Result result = Shell.in(WORKPLACE.folder()).run("", "sh", "-c", command + " --engine sim");
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.out().contains("Everything looks good!"), result::toString);
    }

    @Test
    void theReadmeShowsAFailureAsItIsPrinted() throws IOException {
        Files.createDirectories(WORKPLACE.folder().resolve("lib/examples"));
        for (String file : List.of("lib/Maelstrom.java", "lib/examples/flooding.java")) { // a link gets another name
            Files.copy(Shell.home().resolve(file), WORKPLACE.folder().resolve(file));
        }
        MatchResult shown = CONSOLE.matcher(Files.readString(README)).results().findFirst().orElseThrow();
        Shell.Result result = MaelstromCommand.run(WORKPLACE.folder(), shown.group(1).split(" "));
        assertEquals(1, result.status(), result::toString);
        assertEquals(
                shown.group(2),
                result.out()
                        .replaceAll(Shell.Result.PROGRESS_LINE, "")
                        .replaceFirst("[^/]+/report\\.html", "…/report.html"));
    }

    @Test
    void everyLinkLeadsToAFileAndItsHeading() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            LINK.matcher(Files.readString(page))
                    .results()
                    .map(link -> link.group(1))
                    .filter(link -> !resolves(page, link))
                    .forEach(link -> dead.add(Shell.home().relativize(page) + ": " + link));
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void everyPageThatTheProgramNamesExists() throws IOException {
        Set<String> named = new TreeSet<>();
        try (Stream<Path> lib = Files.walk(Shell.home().resolve("lib"))) {
            for (Path file : lib.filter(Files::isRegularFile).toList()) {
                MENTION.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(found -> named.add(found.group(1)));
            }
        }
        assertTrue(named.contains("install.md"), named::toString);
        assertEquals(List.of(), named.stream().filter(link -> !resolves(README, "lib/docs/" + link)).toList());
    }

    /** Anchors are made of headings as on GitHub. */
    private static boolean resolves(Path page, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        try {
            return Files.exists(target)
                    && (parts.length == 1
                            || HEADING.matcher(Files.readString(target))
                                    .results()
                                    .map(heading ->
                                            heading.group(1).toLowerCase().replaceAll("[^\\w -]", "").replace(' ', '-'))
                                    .anyMatch(parts[1]::equals));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theReadmeLinksToEveryPageOfTheManual() throws IOException {
        String readme = Files.readString(README);
        assertEquals(
                List.of(),
                pages().stream()
                        .filter(page -> page.startsWith(MANUAL))
                        .filter(page -> !readme.contains("(lib/docs/" + MANUAL.relativize(page) + ")"))
                        .toList());
    }

    @Test
    void theHelpListsEveryCommand() {
        String help = MaelstromCommand.run(WORKPLACE.folder(), "--help").out();
        String completion = MaelstromCommand.run(WORKPLACE.folder(), "completion", "fish").out();
        assertEquals(matches("_subcommand -a (\\w+)", completion), matches("(?m)^  (\\w+)  ", help));
    }

    @Test
    void theOptionsInTheGlossaryAreAccepted() {
        for (String options : matches("options are (--[a-z -]+)", help("terms").replaceAll("\\s+", " "))) {
            String test = "-w echo --node-count 3 --nemesis partition " + options;
            Scripts.parse(List.of(test.split(" ")), 1).validated();
        }
    }

    /** The first group of each match; there must be one. */
    private static Set<String> matches(String pattern, String text) {
        Set<String> found =
                Pattern.compile(pattern)
                        .matcher(text)
                        .results()
                        .map(match -> match.group(1))
                        .collect(Collectors.toCollection(TreeSet::new));
        assertTrue(!found.isEmpty(), () -> pattern + " is not in " + text);
        return found;
    }

    /** GuideTest runs them. */
    @Test
    void everyWrongTurnOfTheWorkshopIsAFailureOfTheGuide() throws IOException {
        Set<String> commands =
                matches("`(maelstrom [^`]+java[^`]*)` \\|", Files.readString(MANUAL.resolve("workshop.md")));
        String guide = Chapter.all().stream().map(Chapter::text).collect(Collectors.joining());
        assertEquals(6, commands.size());
        commands.forEach(command -> assertTrue(guide.contains(command + "\n✗ Invalid"), command));
    }

    @Tag("slow")
    @Test
    void everyCommandAndItsOptionsAreInTheHelp() throws IOException {
        Map<String, String> help = new HashMap<>();
        List<String> unknown = new ArrayList<>();
        int commands = 0;
        for (Path page : pages()) {
            for (MatchResult found : COMMAND.matcher(Files.readString(page).replace("\\\n", "")).results().toList()) {
                String command = CHALLENGE.matcher(found.group(1)).replaceFirst("test "); // a test gets its options
                String text = help.computeIfAbsent(command.replaceFirst("\\W.*", ""), DocsTest::helpOnOptions);
                OPTION.matcher(command.replaceFirst(" -- .*", ""))
                        .results()
                        .map(MatchResult::group)
                        .filter(option -> !Pattern.compile("(?<![\\w-])" + option + "(?![\\w-])").matcher(text).find())
                        .forEach(option -> unknown.add(Shell.home().relativize(page) + ": " + command));
                commands++;
            }
        }
        assertEquals(List.of(), unknown);
        assertTrue(commands > pages().size());
    }

    /** Returns the help of a command, and the pages to which it refers for further options. */
    private static String helpOnOptions(String command) {
        boolean takesOptionsOfTest = List.of("test", "challenge", "why").contains(command);
        return takesOptionsOfTest ? help("test") + help("repeat") : help(command);
    }

    /** What {@code maelstrom help} says of a command. */
    private static String help(String command) {
        Shell.Result help = MaelstromCommand.run(WORKPLACE.folder(), "help", command);
        assertEquals(0, help.status(), command);
        return help.out();
    }

    @Tag("slow")
    @Test
    void theFirstNodeDoesWhatTheManualShows() throws IOException {
        Path folder = WORKPLACE.folder();
        String page = Files.readString(Shell.home().resolve("lib/docs/tutorial.md"));
        MaelstromCommand.run(folder, "new", "my_broadcast.java");
        Path script = folder.resolve("my_broadcast.java");
        String records = Files.readString(script).replaceFirst("(?s)(record ReadOk[^\n]*\n).*", "$1");
        List<String> code = javaBlocks(MANUAL.resolve("tutorial.md"));
        Files.writeString(script, records + code.getFirst());
        assertEquals(0, challenge(folder, "3b").status());
        String shown = page.replaceFirst("(?s).*\n(    ✗ .*?)\n\n\\S.*", "$1");
        Shell.Result cut = challenge(folder, "3c");
        assertTrue(cut.out().contains(shown.replaceAll("(?m)^ {4}", "")), cut.out() + "\nis not\n" + shown);
        String handler = "        node.hear(";
        Files.writeString(script, Files.readString(script).replace(handler, code.getLast() + handler));
        assertEquals(0, challenge(folder, "3c").status(), "the line that mends it");
    }

    @Test
    void theWholeNodeOfTheHelpersPageIsACorrectCounter() throws IOException {
        Files.createSymbolicLink(WORKPLACE.folder().resolve("lib"), Shell.home().resolve("lib"));
        Files.writeString(WORKPLACE.folder().resolve("sum.java"), javaBlocks(MANUAL.resolve("helper.md")).getFirst());
        Shell.Result result =
                MaelstromCommand.run(
                        WORKPLACE.folder(),
                        "test",
                        "-w",
                        "g-counter",
                        "--bin",
                        "sum.java",
                        "--node-count",
                        "2",
                        "--time-limit",
                        "2",
                        "--require",
                        "liveness,safety",
                        "--seed",
                        "1");
        assertEquals(0, result.status(), result::toString);
    }

    /** Types a line only after the reply to the last one. A request that waits for a slow start would get too old. */
    @Tag("real")
    @Tag("slow")
    @Test
    void theLinesToTypeOnTheHelpersPageGetTheirReplies() throws IOException {
        List<String> typed =
                Files.readAllLines(MANUAL.resolve("helper.md")).stream()
                        .filter(line -> line.startsWith("    {\"src\""))
                        .map(line -> line.strip() + "\n")
                        .toList();
        ProcessBuilder jbang = new ProcessBuilder("lib/bin/jbang", "echo.java").directory(Shell.home().toFile());
        Process node = jbang.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        node.onExit().orTimeout(5, TimeUnit.MINUTES).whenComplete((_, _) -> node.destroy());

        List<String> replies = new ArrayList<>();
        try (Writer keyboard = node.outputWriter()) {
            for (String line : typed) {
                keyboard.append(line).flush();
                replies.add(node.inputReader().readLine());
            }
        }
        assertEquals(Set.of("init_ok", "echo_ok"), matches("\"type\":\"(\\w+)\"", replies.toString()));
    }

    @Test
    void theScenarioOfTheHelpersPagePassesWithAScriptThatUsesAService() throws IOException {
        List<String> lines =
                Files.readAllLines(MANUAL.resolve("helper.md")).stream()
                        .dropWhile(line -> !line.startsWith("    test "))
                        .takeWhile(line -> !line.isEmpty())
                        .map(String::strip)
                        .toList();
        Path scenario = Files.write(WORKPLACE.folder().resolve("by-hand.scenario"), lines);
        Shell.Result result =
                MaelstromCommand.run(
                        WORKPLACE.folder(),
                        "test",
                        "--scenario",
                        scenario.toString(),
                        "--bin",
                        Shell.home().resolve("kafka.java").toString());
        assertEquals(0, result.status(), result::toString);
    }

    @Test
    void theOtherExamplesOfTheHelpersPageWork() throws IOException {
        List<String> examples =
                javaBlocks(MANUAL.resolve("helper.md")).stream()
                        .skip(1)
                        .sorted(Comparator.comparing(code -> !code.startsWith("import")))
                        .toList();
        Scripts script =
                Scripts.compile(
                        "examples",
                        String.join("", examples)
                                +
"""
void main() {
    Maelstrom.serve(node -> {
        node.on(Ballot.class, ballot -> ballot.term() > 1 ? new Granted() : new Denied(1));
        node.after(0, () -> node.log(List.of(add(node, 1), add(node, 2), add(node, 1),
                votesForMe(node, "n0", 1), votesForMe(node, "n0", 2)).toString()));
    });
}
""",
                        WORKPLACE.folder());
        List<String> log = new ArrayList<>();
        script.run(
                "examples",
                List.of("-w", "echo", "--node-count", "1", "--time-limit", "1"),
                1,
                (_, line) -> log.add(line));
        assertEquals(
                List.of("[[1], [1, 2], [1, 2], false, true]"),
                log.stream().filter(line -> !line.startsWith("[error-reply c")).toList()); // it has no echo handler
    }

    /** The first block is a test class, and each other one the body of a test. */
    @Tag("slow")
    @Tag("real")
    @Test
    void allExamplesOfTheJUnitPagePassWithCorrectNodes() throws IOException {
        Path folder = WORKPLACE.folder();
        List<String> blocks = javaBlocks(MANUAL.resolve("junit.md"));
        String tests =
                IntStream.range(1, blocks.size())
                        .mapToObj(i -> "@Test void block%d() {%n%s}%n".formatted(i, blocks.get(i)))
                        .collect(Collectors.joining());
        String source =
                blocks.getFirst().replace("import module", "import bench.testkit.Invariant;\nimport module")
                        + "class OtherTest { record Add(long delta) {} record Read() {} record ReadOk(long value) {}\n"
                        + tests
                        + "}";
        for (String node : List.of("broadcast.java", "counter.java", "lib/examples/raft.java")) {
            source = source.replace("my_" + Path.of(node).getFileName(), Shell.home().resolve(node).toString());
        }
        Files.writeString(folder.resolve("BroadcastTest.java"), source);
        Shell.Result result = MaelstromCommand.alone(Shell.in(folder), "junit", "BroadcastTest.java");
        assertTrue(result.out().endsWith("4 passed, 0 failed\n"), result::toString);
    }

    private static List<String> javaBlocks(Path page) throws IOException {
        return JAVA.matcher(Files.readString(page)).results().map(block -> block.group(1)).toList();
    }

    private static Shell.Result challenge(Path folder, String level) {
        return MaelstromCommand.run(folder, "challenge", level, "my_broadcast.java", "--seed", "1");
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> lib = Files.walk(Shell.home().resolve("lib"))) {
            return Stream.concat(
                            Stream.of(README, Shell.home().resolve("tests/differential/agreement.md")),
                            lib.filter(file -> file.toString().endsWith(".md")))
                    .toList();
        }
    }
}

package bench.scenario;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.PastedLines;
import bench.base.shell.Arguments;
import bench.run.result.Reason;
import bench.scenario.ScenarioFile.Line;
import bench.scenario.ScenarioFile.Step;

/**
 * Reads the text of a {@link Scenario}: a title and a command, a line of dashes, the steps, another line of dashes, and
 * the expected verdict. {@link StepReader} parses the single steps.
 *
 * <p>People paste scenarios from mails, chats and Markdown files, so it ignores what those add, such as quote markers
 * and code fences. An instance reads one text.
 */
final class ScenarioReader {

    /** Markdown has such a line on both sides of a scenario. */
    private static final String CODE_FENCE = "```";

    /** Matches what a mail ("> "), a bulleted list ("- ", "* ") or a diff ("+") puts in front of a line. */
    private static final Pattern QUOTE_PREFIX = Pattern.compile("^(?:(?:> ?)+|\\s*[-*\u2022] |\\+ ?)");

    /** Matches the "#" that begins a line of the title, with any quote prefix in front of it. */
    private static final Pattern TITLE_PREFIX = Pattern.compile("^[^\\w#]*#");

    /** Matches a line of dashes, or another horizontal rule. */
    private static final Pattern RULE = Pattern.compile("[-=_*]{3,}");

    /** The parts of a scenario, which lines of dashes separate. */
    private enum Section {
        COMMAND,
        STEPS,
        VERDICT,
        AFTER_VERDICT;

        Section next() {
            return switch (this) {
                case COMMAND -> STEPS;
                case STEPS -> VERDICT;
                case VERDICT, AFTER_VERDICT -> AFTER_VERDICT;
            };
        }
    }

    private final Object file;
    private final List<String> titleLines = new ArrayList<>();
    private final List<String> command = new ArrayList<>();
    private final SequencedMap<Line, Step> steps = new LinkedHashMap<>();
    private final List<String> verdictLines = new ArrayList<>();

    private Section section = Section.COMMAND;

    /** @param file what error messages call the text */
    ScenarioReader(Object file) {
        this.file = file;
    }

    /** @throws LenientText.Unreadable if a line cannot be understood, or a section is missing */
    ScenarioFile read(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            readLine(i + 1, lines.get(i));
        }
        if (section == Section.COMMAND) {
            String reason = "there is no line of " + Scenario.DASHES + " between the command and the scenario lines";
            throw new LenientText.Unreadable(file, lines.size(), reason);
        }
        if (command.isEmpty()) {
            String reason = "a scenario must begin with a test command, as in: test -w echo --nodes n0,n1";
            throw new LenientText.Unreadable(file, 1, reason);
        }

        List<String> arguments = Stream.concat(Stream.of("test"), Arguments.options(command).stream()).toList();
        return new ScenarioFile(file, String.join("\n", titleLines), arguments, steps, String.join("\n", verdictLines));
    }

    private void readLine(int lineNumber, String rawLine) {
        String line = withoutQuotePrefix(rawLine);
        if (line.startsWith("#") || isProseBeforeCommand(withoutQuotePrefix(PastedLines.appearance(rawLine)))) {
            titleLines.add(TITLE_PREFIX.matcher(rawLine).replaceFirst("").strip());
            return;
        }
        Line place = new Line(lineNumber, line);
        Optional<String> typographic = PastedLines.findTypographic(PastedLines.withoutComment(rawLine));
        if (typographic.isPresent()) {
            throw place.mistake(file, typographic.get());
        }
        if (RULE.matcher(line).matches()) {
            section = section.next();
            return;
        }

        String content = PastedLines.withoutComment(line);
        if (content.isEmpty() || content.startsWith(CODE_FENCE)) {
            return;
        }
        try {
            readContent(content, place);
        } catch (NumberFormatException e) {
            throw place.mistake(file, "a number has only digits");
        } catch (IllegalArgumentException e) {
            throw place.mistake(file, e.getMessage());
        }
    }

    private static String withoutQuotePrefix(String line) {
        return QUOTE_PREFIX.matcher(line).replaceFirst("").strip();
    }

    /** Whether a line is ordinary text above the command. It counts as part of the title even without a "#". */
    private boolean isProseBeforeCommand(String line) {
        boolean isBeforeCommand = section == Section.COMMAND && command.isEmpty();
        if (!isBeforeCommand || Arguments.isCommand(line)) {
            return false;
        }
        return !line.isEmpty() && !line.startsWith(CODE_FENCE) && !RULE.matcher(line).matches();
    }

    private void readContent(String content, Line line) {
        switch (section) {
            case COMMAND -> command.addAll(Arguments.pasted(content));
            case STEPS -> steps.put(line, StepReader.read(content));
            case VERDICT -> verdictLines.add(Reason.parse(content).toString());
            case AFTER_VERDICT -> throw new IllegalArgumentException("nothing may follow the verdict");
        }
    }
}

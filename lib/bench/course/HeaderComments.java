package bench.course;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.PastedLines;
import bench.program.BuildException;
import bench.program.ShellWords;
import bench.run.TestOption;

/**
 * Reads the comments with arguments at the top of a program, such as {@code // test: -w broadcast}.
 *
 * <p>Editors and formatters wrap long comments, and a test must not lose the second half of its options. So the comment
 * in the next line belongs to the arguments if they end with a backslash or inside quotes, or if that comment has only
 * arguments itself. Any other comment is prose. If it could be either, the header is refused.
 */
final class HeaderComments {

    private static final int HEAD_BYTES = 10_000;

    /** The narrowest margin at which editors commonly wrap comments. A shorter line was ended by its author. */
    private static final int MIN_WRAP_COLUMN = 72;

    private static final String END_OF_OPTIONS = "--";
    private static final String END_OF_BLOCK = "*/";

    /** Matches a comment in any language. Group 1 is its text. A directive such as {@code //DEPS} is no comment. */
    private static final Pattern COMMENT =
            Pattern.compile("\\s*(?!//[A-Z]+\\b)(?://+|#+|;+|/\\*+|--(?=\\s))\\s*(.*?)\\s*(?:\\*/\\s*)?");

    /** Matches a line inside a block comment, with or without a leading star. Group 1 is its text. */
    private static final Pattern LINE_IN_BLOCK = Pattern.compile("\\s*(?:\\*+(?!/))?\\s*(.*?)\\s*(?:\\*/.*)?");

    private static final Pattern BLOCK_SIGN = Pattern.compile("\\s*/?\\*");
    private static final Pattern COMMENT_SIGN = Pattern.compile("^\\s*[/#;]+");

    /** Matches one argument, which may have spaces inside quotes. */
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)++");

    private static final Pattern CLOSED_QUOTES =
            Pattern.compile("(?:'[^']*'|\"(?:\\\\.|[^\"\\\\])*+\"|\\\\.?|[^'\"\\\\])*+");
    private static final Pattern OPTION = Pattern.compile("--?[a-zA-Z].*");
    private static final Pattern NUMBER = Pattern.compile("-?\\d.*(?<!:)");

    /** Matches a word that can be a value, unlike a label such as {@code level:} or a row of hyphens. */
    private static final Pattern VALUE = Pattern.compile(".*[\\p{L}\\d].*(?<!:)");

    /** Matches a line that was broken inside an argument, as in {@code --node-} or {@code partition,}. */
    private static final Pattern ENDS_INSIDE_WORD = Pattern.compile(".*\\w[-,]");

    /** Matches what no list of arguments looks like: a sentence, a label such as {@code level: 2}, or a command. */
    private static final Pattern PROSE = Pattern.compile("\\p{Lu}.*|.*\\.|.*:( .*)?|maelstrom .*");

    /** The arguments in a comment, and where the comment begins. */
    record Line(String place, String text) {

        List<String> words() {
            return ShellWords.split(place, text);
        }
    }

    private final Path file;
    private final List<String> lines;

    /** The index of the line that is being read. */
    private int index;

    /** Whether that line is in a block comment that goes on in the next line. */
    private boolean isInBlock;

    private HeaderComments(Path file, List<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    /**
     * Returns the comments that match a pattern, each joined with the lines that continue it.
     *
     * @param pattern matches the first line of a comment, and has the arguments in group 1
     * @throws BuildException if such a comment has a typographic character, or would match without one; or if it is
     *                        unclear where the comment ends
     */
    static List<Line> read(Path file, Pattern pattern) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            List<String> lines = LenientText.decode(in.readNBytes(HEAD_BYTES)).lines().toList();
            return new HeaderComments(file, lines).findAll(pattern);
        }
    }

    private List<Line> findAll(Pattern pattern) {
        List<Line> found = new ArrayList<>();
        for (index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            isInBlock = BLOCK_SIGN.matcher(line).lookingAt() && !line.contains(END_OF_BLOCK);

            // The first option may stand in the line below the label, as after "// test 7c:".
            boolean endsWithLabel = line.stripTrailing().endsWith(":") && !pattern.matcher(line).matches();
            boolean isBareLabel = endsWithLabel && beginsWithOption(nextComment());
            String firstLine = isBareLabel ? line + " " + nextComment() : line;
            if (!pattern.matcher(PastedLines.appearance(firstLine)).matches()) {
                continue;
            }

            String place = place();
            rejectTypographic(firstLine);
            if (isBareLabel) {
                advance();
            }
            Matcher matcher = pattern.matcher(firstLine);
            if (matcher.matches()) {
                found.add(new Line(place, readToEnd(matcher.group(1))));
            }
        }
        return found;
    }

    /** Returns the arguments of the current line, joined with those of the lines that continue it. */
    private String readToEnd(String firstArguments) {
        String arguments = PastedLines.withoutComment(firstArguments.strip());
        while (true) {
            boolean hasBackslash = arguments.endsWith("\\");
            if (hasBackslash) {
                arguments = arguments.substring(0, arguments.length() - 1).stripTrailing();
            }

            String next = nextComment();
            if (next.isEmpty()) {
                return arguments;
            }

            boolean isInQuotes = !CLOSED_QUOTES.matcher(arguments).matches();
            boolean isInWord = !hasBackslash && ENDS_INSIDE_WORD.matcher(arguments).matches();
            if (!hasBackslash && !isInQuotes && !isInWord && !hasOnlyArguments(next, arguments)) {
                rejectIfUnclear(next, arguments);
                return arguments;
            }

            advance();
            String separator = isInWord && !beginsWithOption(next) ? "" : " ";
            arguments = PastedLines.withoutComment(arguments + separator + next);
        }
    }

    /** Returns the text of the comment in the next line, or "" if that line has none. */
    private String nextComment() {
        if (index + 1 == lines.size()) {
            return "";
        }
        Matcher comment = (isInBlock ? LINE_IN_BLOCK : COMMENT).matcher(lines.get(index + 1));
        return comment.matches() ? comment.group(1) : "";
    }

    /** Moves on to the next line, which continues the arguments. */
    private void advance() {
        index++;
        isInBlock &= !lines.get(index).contains(END_OF_BLOCK);
        rejectTypographic(lines.get(index));
    }

    /**
     * Whether each word of a comment is an option, the value of one, or an argument for the nodes. The comment may
     * have any words after its own {@code --}. After an earlier one, only numbers can be told from prose.
     */
    private static boolean hasOnlyArguments(String comment, String earlierArguments) {
        boolean isBanner = comment.startsWith("-- ") && comment.endsWith("--"); // such as "-- imports --"
        List<String> words = wordsOf(PastedLines.withoutComment(comment));
        if (isBanner || words.isEmpty()) {
            return false;
        }

        List<String> earlier = wordsOf(earlierArguments);
        boolean isForNodes = earlier.contains(END_OF_OPTIONS);
        String previous = earlier.isEmpty() ? "" : earlier.getLast();
        for (String word : words) {
            if (word.equals(END_OF_OPTIONS)) {
                return true;
            }
            boolean isValue = mayTakeValue(previous) && VALUE.matcher(word).matches();
            boolean isNumberForNodes = isForNodes && NUMBER.matcher(word).matches();
            if (!isOption(word) && !isValue && !isNumberForNodes) {
                return false;
            }
            previous = word;
        }
        return true;
    }

    /** Refuses a comment that is not clearly arguments, but may be the rest of a line that an editor has wrapped. */
    private void rejectIfUnclear(String next, String arguments) {
        String firstWord = next.split("\\s", 2)[0];
        boolean mayBeWrapped = (lines.get(index) + " " + firstWord).length() > MIN_WRAP_COLUMN;
        boolean mayBeForNodes = wordsOf(arguments).contains(END_OF_OPTIONS) && !PROSE.matcher(next).matches();
        if (mayBeWrapped && (isOption(firstWord) || mayBeForNodes)) {
            throw new BuildException(
                    place()
                            + ": it is unclear whether the next line continues these arguments. If it does, end this "
                            + "line with a backslash. Otherwise, put an empty line between the two");
        }
    }

    private static boolean mayTakeValue(String word) {
        boolean isSwitch = TestOption.named(word).filter(TestOption::isSwitch).isPresent();
        return word.equals(END_OF_OPTIONS) || (isOption(word) && !word.contains("=") && !isSwitch);
    }

    private static boolean beginsWithOption(String comment) {
        return isOption(comment) || (comment + " ").startsWith(END_OF_OPTIONS + " ");
    }

    /** Whether a word looks like an option. A typographic dash counts, so that it is refused and not skipped. */
    private static boolean isOption(String word) {
        return OPTION.matcher(PastedLines.appearance(word).strip()).matches();
    }

    private static List<String> wordsOf(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private void rejectTypographic(String line) {
        String afterSign = COMMENT_SIGN.matcher(line).replaceFirst("");
        Optional<String> typographic = PastedLines.findTypographic(PastedLines.withoutComment(afterSign));
        if (typographic.isPresent()) {
            throw new BuildException(place() + ": " + typographic.get());
        }
    }

    private String place() {
        return file.getFileName() + ", line " + (index + 1);
    }
}

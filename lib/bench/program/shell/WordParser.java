package bench.program.shell;

import module java.base;
import bench.program.shell.ShellSyntax.Parameter;
import bench.program.shell.ShellSyntax.Part;
import bench.program.shell.ShellSyntax.Substitution;
import bench.program.shell.ShellSyntax.Text;
import bench.program.shell.ShellSyntax.Unknown;
import bench.program.shell.ShellSyntax.Word;

/**
 * Parses one word of a shell script into its parts. For example, {@code "$HOME"/lib/*.jar} consists of a quoted
 * parameter, text, a glob whose value is unknown, and more text.
 *
 * <p>Tokens are regular expressions: the scanner's {@code accept} consumes a token if it comes next.
 */
record WordParser(ShellScanner in) {

    /** Matches any character that does not end an unquoted word. */
    static final String WORD_CHARACTER = "[^ \\t\\n|&;<>()]";

    /**
     * Matches the {@code ((} that begins arithmetic. Two parentheses may also open two subshells, but those rarely
     * close together on the same line.
     */
    static final String ARITHMETIC = "\\(\\((?=[^;\\n]*\\)\\))";

    /** Matches a number, an operator or whitespace in arithmetic. An {@code =} that assigns is not supported. */
    private static final String ARITHMETIC_TOKEN = "\\d\\w*#?|[<>=!]=|[\\s\"\\[\\]*/%+<>!&|?:-]";

    private static final String NAME = "[A-Za-z_]\\w*";

    /** Matches {@code NAME=} and {@code NAME+=}. */
    private static final String START_OF_ASSIGNMENT = "(?<name>" + NAME + ")(?<plus>\\+?)=";

    /** Matches {@code $name}, {@code $1}, and special parameters such as {@code $@}. */
    private static final String PLAIN_PARAMETER = "\\$(?<name>" + NAME + "|[\\d@*#?$!-])";

    /** An operator that handles an unset variable, such as the {@code :-} in <code>${port:-80}</code>. */
    private static final String DEFAULT_OPERATOR = ":?[-=+?]";

    /** A percent sign, a slash and a star before the closing brace, which remove the last component of a path. */
    private static final String DIRNAME_OPERATOR = "%/\\*(?=})";

    /** The first character of any other operator, such as the {@code #} in <code>${name#prefix}</code>. */
    private static final String OTHER_OPERATOR = "[%#/:^,]";

    private static final String NO_OPERATOR = "(?=})";

    private static final String ANY_OPERATOR =
            String.join("|", DEFAULT_OPERATOR, DIRNAME_OPERATOR, OTHER_OPERATOR, NO_OPERATOR);

    /** Matches a name, an optional subscript and an operator: the {@code args[@]:-} in <code>${args[@]:-x}</code>. */
    private static final String BRACED_PARAMETER =
            "(?<name>\\w+|[@*#?$])(?<subscript>\\[[0@*]])?(?<operator>" + ANY_OPERATOR + ")";

    /** Matches the rest of <code>${#name}</code> and <code>${#array[@]}</code>. */
    private static final String BRACED_LENGTH = "#\\w+(?:\\[[@*]])?}";

    /** Matches the start of {@code $(< file)}, with which Bash reads a file. */
    private static final String FILE_CONTENT = "\\$\\( *<(?![<(&])";

    private static final String BACKQUOTED = "`(?<command>(?:[^`\\\\]|\\\\.)*+)`";

    /** Matches what is not worked out: a glob character, a brace expansion, {@code ~user}, or {@code $'...'}. */
    private static final String UNKNOWN_EXPANSION = "[*?{~]|\\[(?!\\s)|\\$'(?:[^'\\\\]|\\\\.)*+'";

    // Outside quotes, a backslash escapes any character. Inside double quotes, it escapes only a few.
    private static final String UNQUOTED_ESCAPE = "\\\\(?<character>.)";
    private static final String QUOTED_ESCAPE = "\\\\(?<character>[$`\"\\\\\\n])";

    // Values for the parameter isQuoted. The shell splits the value of an expansion only if that is unquoted.
    private static final boolean QUOTED = true;
    private static final boolean UNQUOTED = false;

    boolean hasNext() {
        return in.skipBlanks().lookingAt(WORD_CHARACTER);
    }

    /** Parses the next word, which must exist. */
    Word next() {
        if (!hasNext()) {
            throw in.error();
        }
        List<Part> parts = new ArrayList<>();
        boolean isAssignment = in.accept(START_OF_ASSIGNMENT);
        if (isAssignment) {
            parts.addAll(startOfAssignment());
        }
        while (in.lookingAt(WORD_CHARACTER)) {
            parts.addAll(unquotedPiece(parts.isEmpty()));
        }
        return new Word(parts, isAssignment);
    }

    /** Parses the {@code NAME=} that was just accepted, and the elements if an array follows. */
    private List<Part> startOfAssignment() {
        List<Part> parts = new ArrayList<>();
        String name = in.group("name");
        boolean appends = !in.group("plus").isEmpty();
        parts.add(new Text(name + "="));
        if (appends) {
            parts.add(Parameter.plain(name, QUOTED)); // a+=b counts as a="$a"b
        }

        if (in.accept("\\(")) { // an array counts as one string, with spaces between its elements
            while (!in.skipLineBreaks().accept("\\)")) {
                parts.add(new Text(" "));
                parts.addAll(next().parts());
            }
        }
        return parts;
    }

    /** Parses text as it stands between double quotes or in a here-document, and consumes the token that ends it. */
    Word quotedUntil(String end) {
        List<Part> parts = new ArrayList<>();
        while (!in.accept(end)) {
            if (in.accept(QUOTED_ESCAPE)) {
                parts.add(escapedCharacter());
            } else {
                parts.add(expansionOrText(QUOTED));
            }
        }
        return Word.of(parts);
    }

    /** Parses arithmetic and its closing {@code ))}. The result is an unknown value that lists what it reads. */
    Part arithmetic() {
        List<Part> inputs = new ArrayList<>();
        int openParentheses = 0;
        while (openParentheses > 0 || !in.accept("\\)\\)")) {
            if (in.accept(NAME)) {
                inputs.add(Parameter.plain(in.lastToken(), QUOTED));
            } else if (in.lookingAt("[$`]")) {
                inputs.add(expansionOrText(QUOTED));
            } else if (in.accept("\\(")) {
                openParentheses++;
            } else if (in.accept("\\)")) {
                openParentheses--;
            } else {
                in.expect(ARITHMETIC_TOKEN);
            }
        }
        return new Unknown(Word.of(inputs));
    }

    /**
     * Parses the next piece of a word outside quotes. That piece may be a whole quoted string.
     *
     * @param isStartOfWord whether the word has no parts yet. Only there does {@code ~/} mean the home folder
     */
    private List<Part> unquotedPiece(boolean isStartOfWord) {
        if (in.accept("'(?<text>[^']*)'")) {
            return List.of(new Text(in.group("text")));
        }
        if (in.accept("\"")) {
            return quotedUntil("\"").parts();
        }
        if (in.accept(UNQUOTED_ESCAPE)) {
            return List.of(escapedCharacter());
        }
        if (isStartOfWord && in.accept("~(?=/)")) {
            return List.of(Parameter.plain("HOME", QUOTED));
        }
        if (in.accept(UNKNOWN_EXPANSION)) {
            return List.of(Unknown.WITHOUT_INPUTS);
        }
        return List.of(expansionOrText(UNQUOTED));
    }

    /** Returns the character of the escape that was just accepted. An escaped line break only continues the line. */
    private Part escapedCharacter() {
        return new Text(in.group("character").replace("\n", ""));
    }

    /** Parses an expansion, which begins with a dollar sign or a backquote, or else some plain text. */
    private Part expansionOrText(boolean isQuoted) {
        int line = in.line();
        if (in.accept("\\$" + ARITHMETIC)) {
            return arithmetic();
        }
        if (in.accept(FILE_CONTENT)) {
            Word file = next();
            in.skipBlanks().expect("\\)");
            return new Unknown(file);
        }
        if (in.accept("\\$\\(")) {
            return new Substitution(new ShellParser(in).listUntil("\\)"), isQuoted);
        }
        if (in.accept(BACKQUOTED)) {
            return backquoted(in.group("command"), line, isQuoted);
        }
        if (in.accept("\\$\\{")) {
            return bracedParameter(isQuoted);
        }
        if (in.accept(PLAIN_PARAMETER)) {
            return Parameter.plain(in.group("name"), isQuoted);
        }
        return new Text(in.expect("[\\w./-]+|[^`]"));
    }

    /** Parses the command between backquotes, after removing one level of backslashes, as the shell does. */
    private static Part backquoted(String command, int line, boolean isQuoted) {
        String escape = isQuoted ? "\\\\([$`\"\\\\])" : "\\\\([$`\\\\])";
        ShellScanner unescaped = new ShellScanner(command.replaceAll(escape, "$1"), line);
        return new Substitution(new ShellParser(unescaped).listUntil(ShellScanner.END_OF_TEXT), isQuoted);
    }

    /** Parses the rest of a parameter such as <code>${name:-default}</code>, after its opening brace. */
    private Part bracedParameter(boolean isQuoted) {
        if (in.accept(BRACED_LENGTH)) {
            return Unknown.WITHOUT_INPUTS;
        }
        in.expect(BRACED_PARAMETER);
        String name = in.group("name");
        String operator = in.group("operator");
        boolean isWholeArray = "[@]".equals(in.group("subscript")); // split into its elements even in quotes

        List<Part> operand = new ArrayList<>();
        while (!in.accept("}")) {
            if (isQuoted && in.accept("'")) {
                operand.add(new Text("'")); // inside double quotes, a single quote is plain text
            } else {
                operand.addAll(unquotedPiece(operand.isEmpty()));
            }
        }
        return new Parameter(name, operator, Word.of(operand), isQuoted && !isWholeArray);
    }
}

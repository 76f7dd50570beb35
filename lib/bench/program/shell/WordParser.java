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

    /**
     * Matches the start of what follows a dollar sign and a brace: the name, an optional subscript such as {@code [@]},
     * and the operator. That is one of those for defaults, such as {@code :-}; the idiom that removes a path's last
     * component; the first character of any other operator; or nothing.
     */
    private static final String BRACED_PARAMETER =
            "(?<name>\\w+|[@*#?$])(?<subscript>\\[[0@*]])?(?<operator>:?[-=+?]|%/\\*(?=})|[%#/:^,]|(?=}))";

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
        return in.skipBlanks().sees(WORD_CHARACTER);
    }

    /** Parses the next word, which must exist. */
    Word next() {
        if (!hasNext()) {
            throw in.error();
        }
        List<Part> parts = new ArrayList<>();
        boolean isAssignment = in.accept(START_OF_ASSIGNMENT);
        if (isAssignment) {
            addStartOfAssignment(parts);
        }
        while (in.sees(WORD_CHARACTER)) {
            addUnquoted(parts);
        }
        return new Word(parts, isAssignment);
    }

    /** Adds the {@code NAME=} that was just accepted, and the elements if an array follows. */
    private void addStartOfAssignment(List<Part> parts) {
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
                inputs.add(Parameter.plain(in.accepted(), QUOTED));
            } else if (in.sees("[$`]")) {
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

    /** Parses the next piece of a word outside quotes. That piece may be a whole quoted string. */
    private void addUnquoted(List<Part> parts) {
        if (in.accept("'(?<text>[^']*)'")) {
            parts.add(new Text(in.group("text")));
        } else if (in.accept("\"")) {
            parts.addAll(quotedUntil("\"").parts());
        } else if (in.accept(UNQUOTED_ESCAPE)) {
            parts.add(escapedCharacter());
        } else if (parts.isEmpty() && in.accept("~(?=/)")) {
            parts.add(Parameter.plain("HOME", QUOTED));
        } else if (in.accept(UNKNOWN_EXPANSION)) {
            parts.add(Unknown.WITHOUT_INPUTS);
        } else {
            parts.add(expansionOrText(UNQUOTED));
        }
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
                addUnquoted(operand);
            }
        }
        return new Parameter(name, operator, Word.of(operand), isQuoted && !isWholeArray);
    }
}

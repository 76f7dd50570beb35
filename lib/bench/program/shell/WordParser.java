package bench.program.shell;

import module java.base;
import bench.program.shell.ShellSyntax.Parameter;
import bench.program.shell.ShellSyntax.Part;
import bench.program.shell.ShellSyntax.Substitution;
import bench.program.shell.ShellSyntax.Text;
import bench.program.shell.ShellSyntax.Unknown;
import bench.program.shell.ShellSyntax.Word;

/** Parses the words of a shell script: quotes, parameters and command substitutions. */
record WordParser(ShellScanner in) {

    /** The characters that end a word, for a character class. */
    static final String DELIMITERS = " \\t\\n|&;<>()";

    /** Two parentheses may also open two subshells, but those rarely close together on the same line. */
    static final String ARITHMETIC = "\\(\\((?=[^;\\n]*\\)\\))";

    private static final String WORD_CHARACTER = "[^" + DELIMITERS + "]";

    boolean hasNext() {
        return in.skipBlanks().sees(WORD_CHARACTER);
    }

    Word next() {
        if (!hasNext()) {
            throw in.error();
        }
        List<Part> parts = new ArrayList<>();
        boolean isAssignment = in.accept("([A-Za-z_]\\w*)(\\+?)=");
        if (isAssignment) {
            parts.add(new Text(in.group(1) + "="));
            if (!in.group(2).isEmpty()) {
                parts.add(variable(in.group(1), true));
            }
            if (in.accept("\\(")) { // an array counts as its elements, with blanks between them
                while (!in.skipLineBreaks().accept("\\)")) {
                    parts.add(new Text(" "));
                    parts.addAll(next().parts());
                }
            }
        }
        while (in.sees(WORD_CHARACTER)) {
            addUnquoted(parts);
        }
        return new Word(parts, isAssignment);
    }

    /** Parses text as it stands between double quotes, or in a here-document. */
    Word quotedUntil(String end) {
        List<Part> parts = new ArrayList<>();
        while (!in.accept(end)) {
            parts.add(in.accept("\\\\([$`\"\\\\\\n])") ? escaped() : expansionOrText(true));
        }
        return new Word(parts, false);
    }

    /** Parses arithmetic up to its closing parentheses. It may compare, but has no {@code =} that assigns. */
    Part arithmetic() {
        List<Part> inputs = new ArrayList<>();
        for (int depth = 0; depth > 0 || !in.accept("\\)\\)"); ) {
            if (in.accept("[A-Za-z_]\\w*")) {
                inputs.add(variable(in.group(0), true));
            } else if (in.sees("[$`]")) {
                inputs.add(expansionOrText(true));
            } else if (!in.accept("\\d\\w*#?|[<>=!]=|[\\s\"\\[\\]*/%+<>!&|?:-]")) {
                depth += in.expect("[()]").equals("(") ? 1 : -1;
            }
        }
        return new Unknown(new Word(inputs, false));
    }

    private void addUnquoted(List<Part> parts) {
        if (in.accept("'([^']*)'")) {
            parts.add(new Text(in.group(1)));
        } else if (in.accept("\"")) {
            parts.addAll(quotedUntil("\"").parts());
        } else if (in.accept("\\\\(.)")) {
            parts.add(escaped());
        } else if (parts.isEmpty() && in.accept("~(?=/)")) {
            parts.add(variable("HOME", true));
        } else if (in.accept("[*?{~]|\\[(?!\\s)|\\$'(?:[^'\\\\]|\\\\.)*+'")) {
            parts.add(new Unknown(Word.of()));
        } else {
            parts.add(expansionOrText(false));
        }
    }

    private Part escaped() {
        return new Text(in.group(1).replace("\n", ""));
    }

    private Part expansionOrText(boolean isQuoted) {
        int line = in.line();
        if (in.accept("\\$" + ARITHMETIC)) {
            return arithmetic();
        } else if (in.accept("\\$\\( *<(?![<(&])")) {
            Word file = next();
            in.skipBlanks().expect("\\)");
            return new Unknown(file);
        } else if (in.accept("\\$\\(")) {
            return new Substitution(new ShellParser(in).listUntil("\\)"), isQuoted);
        } else if (in.accept("`((?:[^`\\\\]|\\\\.)*+)`")) {
            String inner = in.group(1).replaceAll(isQuoted ? "\\\\([$`\"\\\\])" : "\\\\([$`\\\\])", "$1");
            return new Substitution(new ShellParser(new ShellScanner(inner, line)).listUntil("\\z"), isQuoted);
        } else if (in.accept("\\$\\{")) {
            return inBraces(isQuoted);
        } else if (in.accept("\\$([A-Za-z_]\\w*|[\\d@*#?$!-])")) {
            return variable(in.group(1), isQuoted);
        }
        return new Text(in.expect("[\\w./-]+|[^`]"));
    }

    private Part inBraces(boolean isQuoted) {
        if (in.accept("#\\w+(?:\\[[@*]])?}")) { // a length
            return new Unknown(Word.of());
        }
        in.expect("(\\w+|[@*#?$])(\\[[0@*]])?(:?[-=+?]|%/\\*(?=})|[%#/:^,]|(?=}))");
        String name = in.group(1);
        boolean isArray = "[@]".equals(in.group(2));
        String operator = in.group(3);
        List<Part> operand = new ArrayList<>();
        while (!in.accept("}")) {
            if (isQuoted && in.accept("'")) {
                operand.add(new Text("'"));
            } else {
                addUnquoted(operand);
            }
        }
        return new Parameter(name, operator, new Word(operand, false), isQuoted && !isArray);
    }

    private static Part variable(String name, boolean isQuoted) {
        return new Parameter(name, "", Word.of(), isQuoted);
    }
}

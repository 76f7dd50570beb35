package bench.program.shell;

import module java.base;

/** A position in the text of a shell script, which moves on by regular expressions. */
final class ShellScanner {

    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private final String text;
    private int line;
    private int position;
    private MatchResult match;

    /** Where the next line begins, if a here-document lies before it; otherwise 0. */
    private int afterHereDocument;

    /** The text is no shell syntax, or none that start scripts need. */
    static final class SyntaxException extends RuntimeException {

        final int line;

        private SyntaxException(int line) {
            this.line = line;
        }
    }

    ShellScanner(String text, int firstLine) {
        this.text = text;
        this.line = firstLine;
    }

    int line() {
        return line;
    }

    boolean sees(String regex) {
        return matcher(regex).lookingAt();
    }

    boolean accept(String regex) {
        Matcher matcher = matcher(regex);
        if (!matcher.lookingAt()) {
            return false;
        }
        match = matcher;
        moveTo(matcher.end());
        return true;
    }

    String expect(String regex) {
        if (!accept(regex)) {
            throw error();
        }
        return group(0);
    }

    /** A group of what was accepted last. */
    String group(int number) {
        return match.group(number);
    }

    /** Skips blanks, escaped line breaks, and a comment. */
    ShellScanner skipBlanks() {
        accept("(?:[ \\t]|\\\\\\n)*+(?:#[^\\n]*)?");
        return this;
    }

    ShellScanner skipLineBreaks() {
        while (skipBlanks().accept("\\n")) {
            moveTo(Math.max(position, afterHereDocument));
            afterHereDocument = 0;
        }
        return this;
    }

    /** The lines below the current one, up to the delimiter. They are skipped at the next line break. */
    ShellScanner hereDocument(String delimiter) {
        Matcher body = matcher("[^\\n]*(?<!\\\\)\\n(.*?)(?m:^\\t*" + Pattern.quote(delimiter) + "$)");
        if (afterHereDocument > 0 || !body.lookingAt()) {
            throw error();
        }
        afterHereDocument = body.end();
        return new ShellScanner(body.group(1), line + 1);
    }

    SyntaxException error() {
        return new SyntaxException(line);
    }

    private Matcher matcher(String regex) {
        return PATTERNS.computeIfAbsent(regex, _ -> Pattern.compile(regex, Pattern.DOTALL | Pattern.UNIX_LINES))
                .matcher(text)
                .region(position, text.length());
    }

    private void moveTo(int next) {
        line += (int) text.substring(position, next).chars().filter(c -> c == '\n').count();
        position = next;
    }
}

package bench.program.shell;

import module java.base;

/**
 * Moves through the text of a shell script, and counts its lines. There is no fixed set of tokens, because those of a
 * shell depend on the context. Instead, the parser passes a regular expression for the token that it is looking for.
 */
final class ShellScanner {

    /** The regular expression that matches only at the end of the text. */
    static final String END_OF_TEXT = "\\z";

    /** Matches any number of spaces, tabs and escaped line breaks, and then an optional comment. */
    private static final String BLANKS_AND_COMMENT = "(?:[ \\t]|\\\\\\n)*+(?:#[^\\n]*)?";

    private static final Map<String, Pattern> COMPILED_PATTERNS = new ConcurrentHashMap<>();

    private final String text;
    private int line;
    private int position;
    private MatchResult lastAccepted;

    /** The position after the here-document that begins at the next line break, or 0 if there is none. */
    private int endOfHereDocument;

    /** Thrown if the text is not valid shell syntax, or uses syntax that the parser does not support. */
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

    /** Whether a token comes next. Consumes nothing. */
    boolean lookingAt(String regex) {
        return matcherAtPosition(regex).lookingAt();
    }

    /** Consumes a token if it comes next, and returns whether it did. */
    boolean accept(String regex) {
        Matcher matcher = matcherAtPosition(regex);
        if (!matcher.lookingAt()) {
            return false;
        }
        lastAccepted = matcher;
        moveTo(matcher.end());
        return true;
    }

    /** Consumes and returns a token that must come next. */
    String expect(String regex) {
        if (!accept(regex)) {
            throw error();
        }
        return lastToken();
    }

    /** Returns the token that was consumed last. */
    String lastToken() {
        return lastAccepted.group();
    }

    /** Returns a named group of the token that was consumed last. */
    String group(String name) {
        return lastAccepted.group(name);
    }

    /** Skips spaces, tabs, escaped line breaks and a comment, but stops before a line break. */
    ShellScanner skipBlanks() {
        accept(BLANKS_AND_COMMENT);
        return this;
    }

    /** Skips blanks, comments and line breaks, and the body of a here-document that begins at such a line break. */
    ShellScanner skipLineBreaks() {
        while (skipBlanks().accept("\\n")) {
            moveTo(Math.max(position, endOfHereDocument));
            endOfHereDocument = 0;
        }
        return this;
    }

    /**
     * Returns a scanner for the body of a here-document: the lines below the current one, up to the delimiter. This
     * scanner goes on with the current line, and skips the body at the next line break. Only one here-document per line
     * is supported.
     */
    ShellScanner hereDocument(String delimiter) {
        String restOfLine = "[^\\n]*(?<!\\\\)\\n";
        String delimiterLine = "(?m:^\\t*" + Pattern.quote(delimiter) + "$)";
        Matcher document = matcherAtPosition(restOfLine + "(?<body>.*?)" + delimiterLine);
        if (endOfHereDocument > 0 || !document.lookingAt()) {
            throw error();
        }
        endOfHereDocument = document.end();
        return new ShellScanner(document.group("body"), line + 1);
    }

    /** Returns an exception for a syntax error in the current line. */
    SyntaxException error() {
        return new SyntaxException(line);
    }

    private Matcher matcherAtPosition(String regex) {
        Pattern pattern = COMPILED_PATTERNS.computeIfAbsent(regex, ShellScanner::compile);
        return pattern.matcher(text).region(position, text.length());
    }

    private static Pattern compile(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL | Pattern.UNIX_LINES);
    }

    private void moveTo(int newPosition) {
        line += (int) text.substring(position, newPosition).chars().filter(c -> c == '\n').count();
        position = newPosition;
    }
}

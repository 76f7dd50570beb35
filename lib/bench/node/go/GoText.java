package bench.node.go;

import module java.base;

/**
 * Scans and edits the text of a Go file with regular expressions, for {@link StallRewriter}.
 *
 * <p>These patterns decide on which lines a goroutine can be stalled. Released seeds depend on that, so they must not
 * change. Any other code that needs to understand Go should use {@link GoParser}, which runs a real parser.
 */
final class GoText {

    /** The name under which a rewritten file imports the patched runtime. */
    static final String RUNTIME_ALIAS = "maelstromRuntime";

    /** Matches a file from its start to the end of its package clause, which a BOM, space and comments may precede. */
    private static final Pattern THROUGH_PACKAGE_CLAUSE =
            Pattern.compile("(?s)\\A\uFEFF?(?:\\s|//[^\n]*+|/\\*.*?\\*/)*+package \\w+");

    private static final Pattern COMMENT_OR_LITERAL =
            Pattern.compile(
                    "(?s)//[^\n]*" // a line comment
                            + "|/\\*.*?\\*/" // a block comment
                            + "|`[^`]*`" // a raw string
                            + "|\"(?:[^\"\\\\\n]|\\\\.)*+\"" // a string, with escapes
                            + "|'(?:[^'\\\\\n]|\\\\.)*+'"); // a rune, with escapes

    private GoText() {}

    /**
     * Returns the lines of a file with each comment replaced by spaces, and each string or rune literal by underscores.
     * Patterns then match only real code. All code keeps its line and column: {@code f("a;b")} becomes
     * {@code f(_____)}.
     */
    static List<String> maskedLines(String source) {
        String masked = COMMENT_OR_LITERAL.matcher(source).replaceAll(match -> mask(match.group()));
        return List.of(masked.split("\n", -1));
    }

    /**
     * Masks one comment or literal, and keeps its line breaks. Within a raw string, each line gets a comma at its end,
     * which shows that the statement continues on the next line.
     */
    private static String mask(String commentOrLiteral) {
        boolean isComment = commentOrLiteral.startsWith("/");
        String filler = isComment ? " " : "_";
        String lineEnd = isComment ? "\n" : ",\n";
        return Stream.of(commentOrLiteral.split("\n", -1))
                .map(line -> filler.repeat(line.length()))
                .collect(Collectors.joining(lineEnd));
    }

    /** Whether this code opens as many brackets as it closes, counting round, square and curly ones together. */
    static boolean hasBalancedBrackets(String code) {
        return countAnyOf("([{", code) == countAnyOf(")]}", code);
    }

    private static long countAnyOf(String characters, String code) {
        return code.chars().filter(character -> characters.indexOf(character) >= 0).count();
    }

    /** Imports the runtime on the line of the package clause, so that all lines keep their numbers. */
    static String withRuntimeImport(String source) {
        return THROUGH_PACKAGE_CLAUSE.matcher(source).replaceFirst("$0; import " + RUNTIME_ALIAS + " \"runtime\"");
    }
}

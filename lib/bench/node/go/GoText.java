package bench.node.go;

import module java.base;

/**
 * Reads and edits the text of a user's Go file for {@link StallRewriter}. Released seeds depend on where these patterns
 * allow a stall, so they must not change. Everything else asks {@link GoParser}.
 */
final class GoText {

    /** The name under which a rewritten file imports the patched runtime. */
    static final String RUNTIME = "maelstromRuntime";

    private static final Pattern PACKAGE = Pattern.compile("(?s)\\A\uFEFF?(?:\\s|//[^\n]*+|/\\*.*?\\*/)*+package \\w+");
    private static final Pattern COMMENT_OR_LITERAL =
            Pattern.compile("(?s)//[^\n]*|/\\*.*?\\*/|`[^`]*`|\"(?:[^\"\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\n]|\\\\.)*+'");

    private GoText() {}

    /** The lines of a file, with blanks for comments and with underscores for strings. */
    static List<String> codeLines(String source) {
        return List.of(COMMENT_OR_LITERAL.matcher(source).replaceAll(found -> mask(found.group())).split("\n", -1));
    }

    /** Keeps the length, and the line ends. A comma before those within a string shows that the code goes on. */
    private static String mask(String text) {
        String filler = text.startsWith("/") ? " " : "_";
        return Stream.of(text.split("\n", -1))
                .map(part -> filler.repeat(part.length()))
                .collect(Collectors.joining(filler.isBlank() ? "\n" : ",\n"));
    }

    /** How many more brackets of any kind this code opens than it closes. */
    static int openedBrackets(String code) {
        return code.replaceAll("[^(\\[{]", "").length() - code.replaceAll("[^)\\]}]", "").length();
    }

    /** All lines keep their numbers. */
    static String importingRuntime(String source) {
        return PACKAGE.matcher(source).replaceFirst("$0; import " + RUNTIME + " \"runtime\"");
    }
}

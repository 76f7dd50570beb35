package bench.node.go;

import module java.base;
import bench.history.format.Json;

/**
 * Turns the output of {@code go tool cover} into a file that reports its executed lines to the patched runtime.
 *
 * <p>That tool counts a whole block as soon as it is entered. But a goroutine may wait within a block, and execute the
 * rest in a later step, or never. So the counters only show where the blocks are, and each statement gets a probe.
 */
final class CoverageRewriter {

    /** The name that the tool must give to its counters. */
    static final String COUNTERS = "maelstromCoverage";

    private static final String COUNTER = COUNTERS + "\\.Count\\[\\d+] = 1;";
    /** The tool puts the counter of an else block before its brace, inside a further pair of braces. */
    private static final String BLOCK_BEGINS = COUNTER + "\\{?";
    private static final Pattern COUNTER_OR_BRACKET = Pattern.compile(BLOCK_BEGINS + "|[(\\[{}\\])]");
    /** A line after which Go inserts a semicolon, or a block begins. */
    private static final Pattern BEFORE_STATEMENT =
            Pattern.compile(".*(?:[\\pL\\w)\\]}]|\\+\\+|--|" + BLOCK_BEGINS + ")");
    private static final Pattern NO_STATEMENT = Pattern.compile("(?:}|case\\b|default\\b).*");
    /** Such a line may have run long before the block, as when it registers a callback. */
    private static final Pattern OPENS_BLOCK = Pattern.compile("(?!}).*\\{" + COUNTER);

    private CoverageRewriter() {
    }

    /** Empty if the file has no statements. All lines have the numbers that they have in the user's file. */
    static Optional<String> withProbes(Path file, String covered) {
        // The tool adds a first line, and declares its counters at the end.
        String source = covered.substring(covered.indexOf('\n') + 1, covered.lastIndexOf("var " + COUNTERS));
        String[] lines = source.split("\n", -1);
        List<String> codeLines = GoText.codeLines(source);
        String name = Json.write(file.toString());
        Deque<Boolean> isInBlock = new ArrayDeque<>(List.of(false));
        boolean mayBegin = false;
        for (int i = 0; i < lines.length; i++) {
            String code = codeLines.get(i).strip();
            if (code.isEmpty()) {
                continue;
            }
            String probe = "%s.VirtualLine(%s, %d);".formatted(GoText.RUNTIME, name, i + 1);
            boolean begins = mayBegin && !NO_STATEMENT.matcher(code).matches();
            lines[i] = (begins ? probe : "") + lines[i].replaceAll(COUNTER,
                    begins || OPENS_BLOCK.matcher(code).matches() ? "" : Matcher.quoteReplacement(probe));
            followBrackets(code, isInBlock);
            mayBegin = isInBlock.element() && BEFORE_STATEMENT.matcher(code).matches();
        }
        String probed = String.join("\n", lines);
        return probed.contains(GoText.RUNTIME) ? Optional.of(GoText.importingRuntime(probed)) : Optional.empty();
    }

    /** @param isInBlock for each open bracket, whether it holds statements, unlike that of a literal or a type */
    private static void followBrackets(String code, Deque<Boolean> isInBlock) {
        for (Matcher token = COUNTER_OR_BRACKET.matcher(code); token.find(); ) {
            switch (token.group()) {
                case "(", "[", "{" -> isInBlock.push(false);
                case ")", "]", "}" -> isInBlock.pop();
                default -> {
                    isInBlock.pop();
                    isInBlock.push(true);
                    if (token.group().endsWith("{")) {
                        isInBlock.push(true);
                    }
                }
            }
        }
    }
}

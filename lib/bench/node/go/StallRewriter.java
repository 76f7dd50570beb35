package bench.node.go;

import module java.base;

/**
 * Rewrites lines of a Go file so that a goroutine may stall there, as it may when a real scheduler preempts it. The
 * stall is a call into the patched runtime. An update such as {@code n++} stalls between its read and its write.
 * All lines keep their numbers.
 */
public final class StallRewriter {

    private static final String STALL = GoText.RUNTIME + ".VirtualStallAtLine(); ";

    /** A target without calls can be evaluated twice. The groups are the target, the operator and the operand. */
    private static final Pattern UPDATE =
            Pattern.compile("\\s*(\\*?[\\w.\\[\\]]+)\\s*(?:(\\+\\+|--)|([-+*/%|&^]?)=\\s*([^;]*[\\w)\\]}]))\\s*");

    /** How the code before a statement ends: with another statement, a brace, or the head of a case. */
    private static final Pattern BEFORE_STATEMENT = Pattern.compile(".*(?:[\\w)\\]{}]|\\+\\+|--)|(?:case .*|default):");

    /** The end of a block, a case, a declaration, or an element of a composite literal. */
    private static final Pattern NO_STATEMENT =
            Pattern.compile("|[})\\]].*|(?:case|default|func|package|import|type)\\b.*|\\w+:(?!=).*|.*,");

    private final List<String> lines;

    /** The same lines, with blanks for comments and with underscores for strings. */
    private final List<String> code;

    public StallRewriter(String source) {
        lines = List.of(source.split("\n", -1));
        code = GoText.codeLines(source);
    }

    /** Whether a statement begins on this line, counted from 1. */
    public boolean canStall(int number) {
        return number <= code.size()
                && !NO_STATEMENT.matcher(code.get(number - 1).strip()).matches()
                && code.subList(0, number - 1).reversed().stream()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .findFirst()
                        .filter(BEFORE_STATEMENT.asMatchPredicate())
                        .isPresent();
    }

    /** The source with a stall at each of these lines, which must {@linkplain #canStall allow one}. */
    public String withStalls(Set<Integer> numbers) {
        String source =
                IntStream.range(0, lines.size())
                        .mapToObj(i -> numbers.contains(i + 1) ? stalling(i) : lines.get(i))
                        .collect(Collectors.joining("\n"));
        return GoText.importingRuntime(source);
    }

    private String stalling(int index) {
        String line = lines.get(index);
        Matcher update = UPDATE.matcher(code.get(index));
        if (!update.matches() || GoText.openedBrackets(update.group()) != 0 || line.contains("/*")) {
            return STALL + line;
        }
        String target = line.substring(update.start(1), update.end(1));
        boolean isStep = update.group(2) != null;
        String operator = isStep ? update.group(2).substring(1) : update.group(3);
        String operand = isStep ? "1" : line.substring(update.start(4), update.end(4));
        if (operator.isEmpty() && !operand.contains(target)) {
            return STALL + line;
        }
        String value = operator.isEmpty() ? operand : "%s %s (%s)".formatted(target, operator, operand);
        return "{ maelstromValue := %s; %s%s = maelstromValue }".formatted(value, STALL, target);
    }
}

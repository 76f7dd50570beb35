package bench.node.go;

import module java.base;

/**
 * Rewrites chosen lines of a Go file so that a goroutine stalls there, as it may when a real scheduler preempts it. The
 * stall is a call into the patched runtime, which sleeps briefly. All lines keep their numbers.
 *
 * <p>Most statements get the call in front of them. An update stalls between its read and its write instead, so that a
 * data race can lose another goroutine's update. With shorter names, {@code n++} becomes:
 *
 * <pre>{@code
 * { value := n + (1); stall(); n = value }
 * }</pre>
 */
public final class StallRewriter {

    private static final String STALL_CALL = GoText.RUNTIME_ALIAS + ".VirtualStallAtLine(); ";

    /** Matches {@code n}, {@code *p}, {@code s.sum} or {@code m[k]}. Without calls, it is safe to evaluate twice. */
    private static final String TARGET = "(?<target>\\*?[\\w.\\[\\]]+)";

    private static final String INC_OR_DEC = "(?<incOrDec>\\+\\+|--)";

    /** Matches {@code =}, {@code +=} and the like. The group is empty for a plain assignment. */
    private static final String OPERATOR = "(?<operator>[-+*/%|&^]?)=";

    /** Matches an expression that ends with a name, a literal or a bracket, and so does not continue after the line. */
    private static final String OPERAND = "(?<operand>[^;]*[\\w)\\]}])";

    /** Matches a line with one assignment, such as {@code n++}, {@code s.sum += x} or {@code m[k] = f(m[k])}. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\s*" + TARGET + "\\s*(?:" + INC_OR_DEC + "|" + OPERATOR + "\\s*" + OPERAND + ")\\s*");

    /** Matches a line that a new statement may follow. */
    private static final Pattern PRECEDES_STATEMENT =
            Pattern.compile(
                    ".*(?:[\\w)\\]{}]|\\+\\+|--)" // it ends with a statement or a brace, as in "n++" or "if ok {"
                            + "|(?:case .*|default):"); // it is the label of a case

    /** Matches a line that does not begin a statement. */
    private static final Pattern NOT_A_STATEMENT =
            Pattern.compile(
                    "|[})\\]].*" // an empty line, or the end of a block or list
                            + "|(?:case|default|func|package|import|type)\\b.*" // a case or a declaration
                            + "|\\w+:(?!=).*" // a label, or a field of a composite literal
                            + "|.*,"); // an element of a list

    private final List<String> lines;

    /** The same lines with spaces for comments and underscores for strings, so that patterns match only real code. */
    private final List<String> maskedLines;

    public StallRewriter(String source) {
        lines = List.of(source.split("\n", -1));
        maskedLines = GoText.maskedLines(source);
    }

    /** Whether a stall can be inserted on this line, counted from 1, because a statement begins there. */
    public boolean canStall(int lineNumber) {
        if (lineNumber > maskedLines.size()) {
            return false;
        }
        int index = lineNumber - 1;
        if (NOT_A_STATEMENT.matcher(maskedLines.get(index).strip()).matches()) {
            return false;
        }

        // The line may still continue an expression. The last line with code before it decides that.
        for (String earlierLine : maskedLines.subList(0, index).reversed()) {
            String code = earlierLine.strip();
            if (!code.isEmpty()) {
                return PRECEDES_STATEMENT.matcher(code).matches();
            }
        }
        return false;
    }

    /** Returns the source with a stall on each of these lines, which must {@linkplain #canStall allow one}. */
    public String withStalls(Set<Integer> lineNumbers) {
        StringJoiner source = new StringJoiner("\n");
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            boolean stalls = lineNumbers.contains(index + 1);
            source.add(stalls ? insertStall(line, maskedLines.get(index)) : line);
        }
        return GoText.withRuntimeImport(source.toString());
    }

    private static String insertStall(String line, String maskedLine) {
        Matcher assignment = ASSIGNMENT.matcher(maskedLine);
        // With an open bracket or a block comment, the statement or the comment may continue on the next line.
        boolean isCompleteAssignment =
                assignment.matches() && GoText.hasBalancedBrackets(maskedLine) && !line.contains("/*");
        if (!isCompleteAssignment) {
            return STALL_CALL + line;
        }

        String target = unmaskedGroup(line, assignment, "target");
        Optional<String> newValue = updatedValue(line, assignment, target);
        if (newValue.isEmpty()) {
            return STALL_CALL + line;
        }
        return "{ maelstromValue := %s; %s%s = maelstromValue }".formatted(newValue.get(), STALL_CALL, target);
    }

    /** Returns the expression for the target's new value; empty if the assignment does not read the old value. */
    private static Optional<String> updatedValue(String line, Matcher assignment, String target) {
        String incOrDec = assignment.group("incOrDec");
        if (incOrDec != null) {
            String sign = incOrDec.substring(1);
            return Optional.of("%s %s (1)".formatted(target, sign));
        }

        String operator = assignment.group("operator");
        String operand = unmaskedGroup(line, assignment, "operand");
        if (!operator.isEmpty()) {
            return Optional.of("%s %s (%s)".formatted(target, operator, operand));
        }
        return operand.contains(target) ? Optional.of(operand) : Optional.empty();
    }

    /** Returns the original text of a group that was matched in the masked line. Both lines have the same columns. */
    private static String unmaskedGroup(String line, Matcher match, String group) {
        return line.substring(match.start(group), match.end(group));
    }
}

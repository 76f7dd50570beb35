package bench.report.explain.trace;

import module java.base;
import bench.finding.Frame;
import bench.node.go.GoText;
import bench.report.explain.trace.Trace.Code;

/** Finds the lines of a Go file that a reader needs beside a recorded one. */
final class GoOutline {
    private static final Pattern FUNCTION = Pattern.compile("\\bfunc\\b");
    /** A line that ends in a label, a list, an operator, or a literal's brace, which has no blank before it. */
    private static final Pattern CONTINUED = Pattern.compile("(?:[:,(.*/%&|<=>]| [-+]|\\S\\{)$");
    private static final Pattern DEFINITION = Pattern.compile("(?:const |var )?(\\w+)[^=]*=.*");

    private final String file;
    /** By the number of each line, as are the depths. */
    private final List<String> code;
    /** How many brackets are open at the end of a line. */
    private final int[] depths;

    private GoOutline(String file, List<Code> lines) {
        this.file = file;
        this.code = GoText.codeLines(lines.stream().map(line -> "\n" + line.text()).collect(Collectors.joining()))
                .stream().map(String::strip).toList();
        this.depths = new int[code.size()];
        for (int line = 1; line < depths.length; line++) {
            depths[line] = depths[line - 1] + GoText.openedBrackets(code.get(line));
        }
    }

    /** By name, the Go files of a listing. Earlier releases have stored only excerpts, which have no outline. */
    static Map<String, GoOutline> allIn(List<Code> listing) {
        Map<String, GoOutline> outlines = new HashMap<>();
        listing.stream().collect(Collectors.groupingBy(Code::file)).forEach((file, lines) -> {
            if (file.endsWith(".go") && lines.getLast().line() == lines.size()) {
                outlines.put(file, new GoOutline(file, lines));
            }
        });
        return outlines;
    }

    /** The outermost function around a line, except that each handler within {@code main} is one of its own. */
    Stream<Frame> function(int line) {
        int first = functionsAround(line).reduce((outer, inner) -> isMain(outer) ? inner : outer).orElse(line);
        return frames(IntStream.rangeClosed(first, end(first)));
    }

    /** Whether a line is in no other function than {@code main}. The line that registers a handler is. */
    boolean isInMain(int line) {
        return functionsAround(line).allMatch(first -> isMain(first) || first == line);
    }

    /** All lines of the statement that begins here, without its blocks, but with the cases of a switch. */
    Stream<Frame> statement(int line) {
        if (code.get(line).startsWith("switch ")) {
            return frames(IntStream.range(line, end(line))
                    .filter(inner -> depths[inner - 1] == depths[line] && code.get(inner).startsWith("case ")));
        }
        return frames(IntStream.range(line, code.size()).filter(next -> !code.get(next).isEmpty())
                .takeWhile(next -> CONTINUED.matcher(code.get(next)).find())
                .flatMap(next -> IntStream.of(next, next + 1)));
    }

    /** The lines outside of all functions that give a value to one of these names. */
    Stream<Frame> definitions(Set<String> names) {
        return frames(IntStream.range(1, code.size()).filter(line -> {
            Matcher definition = DEFINITION.matcher(code.get(line));
            return definition.matches() && names.contains(definition.group(1))
                    && functionsAround(line).findAny().isEmpty();
        }));
    }

    /** Their first lines, from the outermost. */
    private IntStream functionsAround(int line) {
        return IntStream.rangeClosed(1, line)
                .filter(first -> end(first) >= line && FUNCTION.matcher(code.get(first)).find());
    }

    private boolean isMain(int line) {
        return code.get(line).startsWith("func main(");
    }

    /** The line that closes the brackets which this one opens. */
    private int end(int first) {
        int last = first;
        while (last + 1 < depths.length && depths[last] > depths[first - 1]) {
            last++;
        }
        return last;
    }

    private Stream<Frame> frames(IntStream lines) {
        return lines.mapToObj(line -> new Frame(file, line));
    }
}

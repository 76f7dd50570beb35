package bench.node.go;

import module java.base;

/**
 * The position of a top-level function in the text of a Go source file, with methods that edit the function.
 *
 * <p>Functions are found without a parser, so the file must be formatted by gofmt, as the standard library is. The
 * offsets are valid only for the text in which the function was found.
 *
 * @param name       {@code Func} for a function, or {@code Type.Method} for a method
 * @param parameters the names of the parameters, without the receiver
 * @param start      the offset of the keyword {@code func}
 * @param nameStart  the offset of the name, after any receiver
 * @param bodyStart  the offset after the opening brace
 * @param bodyEnd    the offset of the closing brace
 */
record GoFunction(String name, List<String> parameters, int start, int nameStart, int bodyStart, int bodyEnd) {

    /**
     * Matches a function's first line, up to its opening brace. For {@code func (m *Mutex) lock(n int) bool}, the type
     * is "Mutex", the name is "lock", and the parameters are "n int".
     */
    private static final Pattern HEADER =
            Pattern.compile(
                    "(?m)^func (?:\\((?:\\w+ )?\\*?(?<type>\\w+)\\) )?(?<name>\\w+)\\((?<parameters>[^)\n]*).*? \\{");

    /** Matches a reference to a parameter by its position, such as {@code $1}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(?<position>\\d)");

    /** Returns the functions of a file that have a body, in order. */
    static List<GoFunction> allIn(String source) {
        return HEADER.matcher(source).results().map(header -> fromHeader(source, header)).toList();
    }

    private static GoFunction fromHeader(String source, MatchResult header) {
        String type = header.group("type");
        String name = type == null ? header.group("name") : type + "." + header.group("name");
        List<String> parameters = parameterNames(header.group("parameters"));
        int bodyStart = header.end();
        int bodyEnd = findClosingBrace(source, bodyStart);
        return new GoFunction(name, parameters, header.start(), header.start("name"), bodyStart, bodyEnd);
    }

    /** Returns the names in a parameter list, for example "fd" and "p" for {@code fd int, p []byte}. */
    private static List<String> parameterNames(String parameterList) {
        return Stream.of(parameterList.split(", ")).map(parameter -> parameter.split(" ")[0]).toList();
    }

    /**
     * Returns the offset of the brace that ends a body. Gofmt puts that brace at the start of a line, unless the whole
     * function is on one line.
     */
    private static int findClosingBrace(String source, int bodyStart) {
        int lineEnd = source.indexOf('\n', bodyStart);
        String restOfLine = source.substring(bodyStart, lineEnd);
        boolean isComment = restOfLine.startsWith(" //"); // a brace at the end of a comment closes nothing
        boolean isOneLiner = restOfLine.endsWith("}") && !isComment;
        return isOneLiner ? lineEnd - 1 : source.indexOf("\n}", bodyStart) + 1;
    }

    /** Returns the text between the function's braces. */
    String body(String source) {
        return source.substring(bodyStart, bodyEnd);
    }

    /** Returns the source with another text between the function's braces. */
    String withBody(String source, String body) {
        return source.substring(0, bodyStart) + body + source.substring(bodyEnd);
    }

    /**
     * Returns the source with a new function of this name and signature, followed by the original under another name.
     * The original stays because Go would reject the file if one of its imports were no longer used.
     */
    String withReplacement(String source, String body) {
        String throughReplacement = source.substring(0, bodyStart) + "\n" + body + "\n}\n\n";
        String renamedOriginal = source.substring(start, nameStart) + "virtualOriginal" + source.substring(nameStart);
        return throughReplacement + renamedOriginal;
    }

    /**
     * Returns the code with the names of the function's parameters in place of {@code $1}, {@code $2} and so on.
     *
     * @throws GoPatchException if the function lacks such a parameter
     */
    String substituteParameters(String code) {
        Matcher placeholders = PLACEHOLDER.matcher(code);
        return placeholders.replaceAll(placeholder -> parameterAt(Integer.parseInt(placeholder.group("position"))));
    }

    /** Returns the name of the parameter at this position, counted from 1. */
    private String parameterAt(int position) {
        // An empty parameter list has been split into one empty name.
        if (position > parameters.size() || parameters.get(position - 1).isEmpty()) {
            throw new GoPatchException(name + " has no parameter " + position);
        }
        return parameters.get(position - 1);
    }
}

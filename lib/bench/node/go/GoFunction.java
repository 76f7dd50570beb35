package bench.node.go;

import module java.base;

/**
 * A top-level function in a Go source file. It is found without a parser, so the file must be formatted by gofmt, as
 * the standard library is.
 *
 * @param name       {@code Func}, or {@code Type.Method}
 * @param parameters their names
 * @param start      the offset of {@code func} in the file
 * @param nameStart  the offset of the name, after any receiver
 * @param bodyStart  the offset after the opening brace
 * @param bodyEnd    the offset of the closing brace
 */
record GoFunction(String name, List<String> parameters, int start, int nameStart, int bodyStart, int bodyEnd) {

    private static final Pattern HEADER =
            Pattern.compile(
                    "(?m)^func (?:\\((?:\\w+ )?\\*?(?<type>\\w+)\\) )?(?<name>\\w+)\\((?<parameters>[^)\n]*).*? \\{");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\d)");

    /** The functions of a file that have a body, in order. */
    static List<GoFunction> allIn(String source) {
        return HEADER.matcher(source)
                .results()
                .map(header -> {
                    String rest = source.substring(header.end(), source.indexOf('\n', header.end()));
                    int end =
                            rest.endsWith("}") && !rest.startsWith(" //")
                                    ? header.end() + rest.length() - 1
                                    : source.indexOf("\n}", header.end()) + 1;
                    String type = header.group("type") == null ? "" : header.group("type") + ".";
                    List<String> parameters =
                            Stream.of(header.group("parameters").split(", "))
                                    .map(parameter -> parameter.split(" ")[0])
                                    .toList();
                    return new GoFunction(
                            type + header.group("name"),
                            parameters,
                            header.start(),
                            header.start("name"),
                            header.end(),
                            end);
                })
                .toList();
    }

    String body(String source) {
        return source.substring(bodyStart, bodyEnd);
    }

    /** The source with another body for this function. */
    String withBody(String source, String body) {
        return source.substring(0, bodyStart) + body + source.substring(bodyEnd);
    }

    /** The source with another body for this function. The original stays under a new name, and so do its imports. */
    String replacedBy(String source, String body) {
        return source.substring(0, bodyStart)
                + "\n"
                + body
                + "\n}\n\n"
                + source.substring(start, nameStart)
                + "virtualOriginal"
                + source.substring(nameStart);
    }

    /** The code with the names of the parameters in place of {@code $1}, {@code $2} and so on. */
    String withParameters(String code) {
        return PLACEHOLDER
                .matcher(code)
                .replaceAll(placeholder -> {
                    int index = Integer.parseInt(placeholder.group(1)) - 1;
                    if (index >= parameters.size() || parameters.get(index).isEmpty()) {
                        throw new GoPatchException(name + " has no parameter " + (index + 1));
                    }
                    return parameters.get(index);
                });
    }
}

package bench.report.explain.source;

import module java.base;
import bench.report.explain.source.SourceFiles.Line;

/**
 * Finds the handler for a type of message in the source text. Stacks cannot show it: many handlers send nothing, and
 * others have returned by the time their reply is written. If the text is ambiguous, no handler is named.
 */
final class HandlerFinder {

    /**
     * How programs dispatch on a type, most reliable first: a registration, a branch or table entry, and a function
     * that is named after it. KEY stands for the type as a string or constant, CLASS for its name in CamelCase.
     */
    private static final List<String> DISPATCHES = List.of(
            "\\b(?i:handle\\w*|on|hear|register\\w*)\\s*\\(\\s*(?:KEY|CLASS\\.class)",
            "\\bcase\\s[^:]*KEY|==\\s*KEY|KEY\\s*(?:==|=>)|(?:strcmp|equals)\\([^)]*KEY|\\[KEY]\\s*=[^=]"
                    + "|^\\s*KEY\\s*:\\s*[\\w.]*(?i:handle|on_)[\\w.]*,?\\s*$"
                    + "|^\\s*KEY\\s*:\\s*(?:func|lambda)\\b|::CLASS\\b.*=>|\\blet\\s.*::CLASS\\b.*\\s=\\s",
            "\\bdef\\s+(?:on_|_?handle_)?TYPE(?:_handler)?\\s*\\("
                    + "|^\\s*(?:async\\s+)?TYPE(?:\\([^()]*\\)\\s*\\{|:.*=>)");

    private static final Pattern COMMENT = Pattern.compile("\\s*(?://|#|/?\\*).*");
    /** A brace, or a string or comment, whose braces do not count. */
    private static final Pattern BRACE = Pattern.compile("[{}]|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*'|`[^`]*`|//.*");
    /** A call that is a statement or the result of one, and not the argument of another call. */
    private static final Pattern CALL =
            Pattern.compile("(?m)(?:^|[-=]>|[:={]|\\b(?:return|await|go))\\s*(?:\\w+\\.)*(\\w+)\\(");
    /** A line that ends with the name of a function, as in {@code n.Handle("read", s.read)}. */
    private static final Pattern ENDS_WITH_FUNCTION = Pattern.compile("[,:=]\\s*(?:\\w+(?:\\.|::))*(\\w+)[),;]*\\s*$");
    private static final String DEFINITION = "\\b(?:func(?:\\s*\\([^)]*\\))?|def|fn|function)\\s+NAME\\b"
            + "|\\bNAME\\s*:?=\\s*func\\b|^\\s*(?:[\\w<>\\[\\],.*&]+\\s+)+\\*?NAME\\s*\\([^;]*\\{";

    /** Lines that prepare a handler's work: they declare, decode, read a field of the message, or take a lock. */
    private static final Pattern PREPARATION = Pattern.compile("[)}];?|(?:global|nonlocal|defer) .*|var [^=]*"
            + "|(?!.*; return ).*(?:Unmarshal\\(|\\.R?Lock\\(\\)).*|\\w+(?:, \\w+)? :?= context\\.\\w+\\(.*"
            + "|\\w+(?:, \\w+)? :?= (?:\\w+\\()?(?:body|msg|message|req|request)\\b(?!.*\\.(?!get)\\w+\\().*");
    /** Go's check for an error, and a local type. What is indented below belongs to them. */
    private static final Pattern PREPARING_BLOCK = Pattern.compile(
            "if (?:.*err != nil|!ok) \\{|(?:type|var) \\w+ struct \\{");

    /** A branch of at most this many lines may do nothing but call the real handler. */
    private static final int MAX_DELEGATING_LINES = 4;

    private final SourceFiles files;
    private final Map<String, Optional<Block>> handlers = new HashMap<>();

    /** A line, and the lines of the body that it opens. */
    record Block(Line start, int lastLine) {

        boolean contains(Line line) {
            return line.file().equals(start.file()) && line.number() >= start.number() && line.number() <= lastLine;
        }

        int length() {
            return lastLine - start.number() + 1;
        }
    }

    HandlerFinder(SourceFiles files) {
        this.files = files;
    }

    Optional<Block> handlerOf(String type) {
        return handlers.computeIfAbsent(type, this::find);
    }

    /** The first line of a handler that does more than prepare; its start if there is none. */
    Line firstWork(Block handler) {
        int number = handler.start.number() + 1;
        while (number <= handler.lastLine) {
            Line line = new Line(handler.start.file(), number);
            String text = files.text(line).strip();
            if (PREPARING_BLOCK.matcher(text).matches()) {
                number = block(line).lastLine + 1;
            } else if (text.isEmpty() || COMMENT.matcher(text).matches() || PREPARATION.matcher(text).matches()) {
                number++;
            } else {
                return line;
            }
        }
        return handler.start;
    }

    private Optional<Block> find(String type) {
        if (!type.matches("\\w[\\w-]*")) {
            return Optional.empty();
        }
        String key = key(type);
        String camelCase = Stream.of(type.split("[_-]+")).filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1)).collect(Collectors.joining());
        for (String dispatch : DISPATCHES) {
            List<Line> found = search(dispatch.replace("TYPE", type).replace("CLASS", camelCase).replace("KEY", key));
            if (!found.isEmpty()) {
                return only(found).map(this::block).map(block -> delegate(block, type).orElse(block));
            }
        }
        return Optional.empty();
    }

    /** A pattern for the type as a string, and for the constants that are defined as that string. */
    private String key(String type) {
        String literal = "[\"']" + type + "[\"']";
        Pattern constant = Pattern.compile("^\\s*(?:(?:const|static|final|String)\\s+)*(\\w+)(?:\\s+\\w+|:\\s*&?\\w+)?"
                + "\\s*=\\s*" + literal);
        return Stream.concat(Stream.of(literal), files.lines().map(files::text).filter(text -> text.contains(type))
                        .map(constant::matcher).filter(Matcher::find)
                        .map(match -> "(?:string\\()?\\b(?:\\w+\\.)*" + match.group(1) + "\\b"))
                .collect(Collectors.joining("|", "(?:", ")"));
    }

    /** The function to which a registration or a short branch passes the message. */
    private Optional<Block> delegate(Block dispatch, String type) {
        if (dispatch.length() > MAX_DELEGATING_LINES) {
            return Optional.empty();
        }
        String text = String.join("\n", files.text(dispatch.start.file())
                .subList(dispatch.start.number() - 1, dispatch.lastLine));
        Stream<String> passed = ENDS_WITH_FUNCTION.matcher(files.text(dispatch.start)).results()
                .map(match -> match.group(1));
        Stream<String> namedAfterType = CALL.matcher(text).results().map(match -> match.group(1))
                .filter(name -> letters(name).contains(letters(type)));
        return Stream.concat(passed, namedAfterType).distinct()
                .flatMap(name -> only(search(DEFINITION.replace("NAME", name))).stream())
                .filter(line -> !dispatch.contains(line)).findFirst().map(this::block);
    }

    private static String letters(String name) {
        return name.replaceAll("[_-]", "").toLowerCase(Locale.ROOT);
    }

    private List<Line> search(String regex) {
        Predicate<String> matches = Pattern.compile(regex).asPredicate();
        return files.lines().filter(line -> matches.test(files.text(line)))
                .filter(line -> !COMMENT.matcher(files.text(line)).matches()).toList();
    }

    private static Optional<Line> only(List<Line> lines) {
        return lines.size() == 1 ? Optional.of(lines.getFirst()) : Optional.empty();
    }

    /** Braces are more reliable than indentation, which may mix tabs and spaces. */
    private Block block(Line start) {
        return bracedBlock(start).orElseGet(() -> indentedBlock(start));
    }

    /** Empty unless the line ends with a brace that a later line closes. */
    private Optional<Block> bracedBlock(Line start) {
        if (!files.text(start).strip().endsWith("{")) {
            return Optional.empty();
        }
        List<String> text = files.text(start.file());
        int depth = 1;
        for (int number = start.number() + 1; number <= text.size(); number++) {
            for (Matcher token = BRACE.matcher(text.get(number - 1).strip()); token.find();) {
                if (token.group().equals("{")) {
                    depth++;
                } else if (token.group().equals("}") && --depth == 0) {
                    return Optional.of(new Block(start, token.start() == 0 ? number - 1 : number));
                }
            }
        }
        return Optional.empty();
    }

    /** A decorator's block is that of the function below it, and a parameter list may go over several lines. */
    private Block indentedBlock(Line start) {
        List<String> text = files.text(start.file());
        int indent = indent(files.text(start));
        int last = start.number();
        for (int number = last + 1; number <= text.size(); number++) {
            String line = text.get(number - 1).strip();
            boolean continuesHeader = text.get(number - 2).strip().startsWith("@") || line.equals("{")
                    || line.matches("\\).*[{:]");
            if (line.isEmpty()) {
                continue;
            } else if (indent(text.get(number - 1)) <= indent && !continuesHeader) {
                break;
            }
            last = number;
        }
        return new Block(start, last);
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }
}

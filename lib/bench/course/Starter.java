package bench.course;

import module java.base;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.base.io.Resource;
import bench.base.os.Platform;
import bench.program.ShellWords;
import javax.lang.model.SourceVersion;

/**
 * A starter: a script with the messages of a workload, which answers each of them with the error TODO. The extension of
 * its file says in which language it is written.
 *
 * @param helper the library that a starter in Java includes
 */
public record Starter(Path file, WorkloadPage page, Path helper, boolean isRaft) {

    /** Without this line, an editor takes several Go programs in a folder for one package, and shows errors. */
    public static final String GO_BUILD_TAG = "//go:build ignore";

    private static final String FOLDER = "bench/course/starters/";

    private static final String NO_SUCH_LANGUAGE =
            ": there are starters in .java, .py, .js and .go only. For another language, see: maelstrom help protocol";

    /** What stands once in a template, and in a script for each request. */
    private static final Pattern HANDLER = Pattern.compile("(?s)\\{handler}\n(.*)\\{end}\n");

    /** Matches a line that is only a comment or a JBang directive, or the line of a docstring that names the file. */
    private static final Pattern COMMENT_LINE = Pattern.compile("(//|#|Test it:).*|/\\*\\*[^*]*\\*/");

    public Starter(Path file, WorkloadPage page, Path helper) {
        this(file, page, helper, false);
    }

    /** Writes the script, unless there is a file, or its name will not do: then says which one would. */
    public void write() throws IOException {
        write("");
    }

    /** Like {@link #write()}, but the file begins with this header. */
    public void write(String header) throws IOException {
        String text = draft().orElseThrow(() -> new IllegalArgumentException(name() + NO_SUCH_LANGUAGE));
        AtomicFile.create(file, header + (name().endsWith(".java") ? withNames(text) : text));
        file.toFile().setExecutable(true, false); // some file systems have no such bit, and Java needs none
    }

    /**
     * Whether a file has exactly the code of a workload's starter, so that a test could only find its TODO. White
     * space, the encoding and lines of comments do not count: editors and releases change them, and people sign files.
     */
    public static boolean isUntouched(Path file, WorkloadPage page) throws IOException {
        Path anyHelper = Path.of("Maelstrom.java");
        Optional<String> starter = new Starter(file, page, anyHelper).draft();
        if (starter.isEmpty() || !Files.isReadable(file)) {
            return false;
        }
        String handedIn = LenientText.decode(LenientText.bytes(file));
        return skeleton(handedIn).equals(skeleton(starter.get()));
    }

    /** Returns a script without its white space and its lines of comments, and with one way to load a module. */
    private static String skeleton(String script) {
        return script.lines()
                .map(String::strip)
                .filter(line -> !COMMENT_LINE.matcher(line).matches())
                .map(line -> line.replaceAll("\\s", "").replace("process.getBuiltinModule(", "require("))
                .collect(Collectors.joining());
    }

    private String name() {
        return file.getFileName().toString();
    }

    /**
     * Returns the starter's text, or empty if its language has none. In Java, the text still needs {@link #withNames}.
     */
    private Optional<String> draft() {
        return switch (name().substring(name().lastIndexOf('.') + 1)) {
            case "java" -> Optional.of(java());
            case "py" -> Optional.of(filled("node.py", "# ", ""));
            case "js" -> Optional.of(filled("node.js", "// ", ""));
            case "go" -> Optional.of(filled("node.go", "// ", "body"));
            default -> Optional.empty();
        };
    }

    private String java() {
        String script = Resource.text(FOLDER + "node.java.qute");
        Map<String, String> parts = isRaft ? RaftStarter.javaParts(javaParts(page)) : javaParts(page);
        for (Map.Entry<String, String> part : parts.entrySet()) {
            script = script.replace("{" + part.getKey() + "}", part.getValue());
        }
        return script;
    }

    /** Fills in the script's name and the helper's path, which only the header of a starter in Java has. */
    private String withNames(String script) throws IOException {
        String className = name().replaceFirst("\\.java$", "");
        checkClassName(className, script.replaceAll("//.*|/\\*.*\\*/", "")); // a comment may say Raft
        Path folder = file.toAbsolutePath().getParent().toRealPath();
        return script.replace("{baseName}", className).replace("{helper}", Platform.relative(folder, helper));
    }

    /** What fills the template for Java. It is JBang's, too, which has these parts in its catalogue. */
    public static Map<String, String> javaParts(WorkloadPage page) {
        String hint = page.hint().map(level -> "// A hint:       maelstrom hint " + level + "\n").orElse("");
        return Map.of(
                "title", page.title(),
                "workload", page.workload(),
                "advice", page.advice(),
                "test", hint + "//\n" + each(page.test(), "\n", "// test: "::concat),
                "records", each(page.exchanges(), "\n", Starter::javaRecords),
                "handlers", each(page.exchanges(), "\n\n", Starter::javaHandler),
                "routes", each(page.exchanges(), "\n", Starter::javaRoute));
    }

    private static String javaRecords(WorkloadPage.Exchange exchange) {
        return "record %s {}\nrecord %s {}".formatted(exchange.asked(), exchange.answered());
    }

    private static String javaHandler(WorkloadPage.Exchange exchange) {
        String comment = (exchange.isToDo() ? "TODO: " : "") + exchange.task();
        String signature = "%sOk %s(%1$s request)".formatted(exchange.className(), exchange.method());
        String statement = exchange.isToDo() ? "throw todo()" : "return new " + exchange.className() + "Ok()";
        return "/** %s */\n%s {\n    %s;\n}".formatted(comment, signature, statement);
    }

    private static String javaRoute(WorkloadPage.Exchange exchange) {
        return "        node.on(%s.class, this::%s);".formatted(exchange.className(), exchange.method());
    }

    private static <T> String each(List<T> items, String separator, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }

    /** A JBang script is a class that is named like its file. */
    private static void checkClassName(String name, String template) {
        if (!SourceVersion.isName(name) || name.contains(".")) {
            String legal = name.replaceAll("[^\\p{L}\\p{N}]+", "_").replaceFirst("^(?=\\d)|^_+$", "node_");
            String suggestion = SourceVersion.isName(legal) ? legal : "my_" + legal;
            throw badName(name, name + " cannot be the name of a class", suggestion);
        }
        boolean isInTemplate = Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(template).find();
        if (isInTemplate && Character.isUpperCase(name.charAt(0))) {
            throw badName(name, "the starter already uses a class " + name, "my_" + name.toLowerCase());
        }
    }

    private static IllegalArgumentException badName(String name, String problem, String suggestion) {
        String format = "%s.java: a script is a class with the name of its file, and %s; try %s.java";
        return new IllegalArgumentException(format.formatted(name, problem, suggestion));
    }

    /** @param type what stands in front of an object in this language */
    private String filled(String template, String comment, String type) {
        List<String> header = isRaft ? RaftStarter.HEADER : page.test().stream().map("test: "::concat).toList();
        return HANDLER.matcher(Resource.text(FOLDER + template))
                .replaceAll(handler ->
                        Matcher.quoteReplacement(
                                each(page.exchanges(), "\n", exchange -> filled(handler.group(1), exchange, type))))
                .replace("{title}", page.workload() + ": " + page.about())
                .replace("{file}", ShellWords.join(List.of(name())))
                .replace("{workload}", page.workload())
                .replace("{test}", each(header, "\n", comment::concat));
    }

    private static String filled(String handler, WorkloadPage.Exchange exchange, String type) {
        String answer = exchange.isToDo() ? "TODO" : "%s{\"type\": \"%s_ok\"}".formatted(type, exchange.type());
        return handler.replace("{type}", exchange.type())
                .replace("{request}", exchange.request())
                .replace("{reply}", exchange.reply())
                .replace("{answer}", answer);
    }
}

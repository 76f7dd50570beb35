package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.io.Resource;
import bench.base.os.Capability;
import bench.base.os.Platform;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.course.WorkloadPage;
import bench.program.BinParser;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.storage.Store;
import bench.workload.Workloads;
import javax.lang.model.SourceVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom new}: writes a script to start from. */
@Command(name = "new", description = "Creates a starter script with the messages of a workload, and a TODO for each "
        + "handler. A name such as BankWorkload.java gets the starter of a workload of your own.")
public final class NewCommand extends Subcommand {

    @Parameters(paramLabel = "FILE",
            description = "The script to write, such as echo.java. Its extension is a language that init offers.")
    private Path file;

    @Option(names = {"-w", "--workload"}, paramLabel = "NAME",
            completionCandidates = Completions.OfWorkloads.class,
            description = "The workload of the script. Default: the workload in the file's name.")
    private String workload;

    @Option(names = "--invariants", paramLabel = TestOption.RAFT, description = "Writes a starter for Raft, whose "
            + "header turns on the check of Raft's rules. In Java, it has Raft's messages. Implies -w lin-kv.")
    private String invariants;

    private static final String HELPER = "lib/Maelstrom.java";

    @Override
    public Integer call() throws IOException {
        if (workload == null && invariants == null && WorkloadStarter.isFor(file)) {
            new WorkloadStarter(context(), file).create();
            return ExitCode.OK;
        }
        if (invariants != null) {
            UsageException.requireOneOf("--invariants", invariants, List.of(TestOption.RAFT));
            workload = Objects.requireNonNullElse(workload, RaftStarter.WORKLOAD);
            UsageException.require(workload.equals(RaftStarter.WORKLOAD), "-w", workload,
                    "The starter for Raft needs -w " + RaftStarter.WORKLOAD);
        }
        create(context(), file, workload, invariants == null ? Algorithm.ANY : Algorithm.RAFT);
        return ExitCode.OK;
    }

    /** Which algorithm a starter prepares for. */
    public enum Algorithm { ANY, RAFT }

    /** @param workload null for the one in the file's name */
    public static void create(Context context, Path file, String workload, Algorithm algorithm) throws IOException {
        boolean isRaft = algorithm == Algorithm.RAFT;
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new UsageException("There is no folder " + folder);
        }
        if (!file.toString().endsWith(".java")) {
            UsageException.require(Capability.OTHER_LANGUAGES, BinParser.NO_SCRIPT);
        }
        WorkloadPage page = page(context, file, workload);
        Path own = context.home().toRealPath().resolve(HELPER);
        Path helper = folder.toRealPath().startsWith(context.home().toRealPath()) ? own : folder.toRealPath()
                .resolve(HELPER);
        boolean lacksHelper = file.toString().endsWith(".java") && Files.notExists(helper);
        try {
            new Starter(file, page, helper, isRaft).write();
            if (lacksHelper) {
                bringHelper(file, own, helper);
            }
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(context.shown(Path.of(e.getFile())) + " already exists, and is left as it is");
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        } catch (IOException e) {
            throw new IOException(file + " cannot be written: " + Store.reason(e));
        }
        context.out().println(file + " was created. It already runs, but answers each request with the error TODO.");
        if (lacksHelper) {
            context.out().println("The helper that it includes is in " + context.shown(helper.getParent())
                    + "; keep both together.");
        }
        printCommands(context, file, page, isRaft);
    }

    private static void printCommands(Context context, Path file, WorkloadPage page, boolean isRaft) {
        context.out().println();
        String typed = ShellWords.join(List.of(file.toString()));
        context.out().println("Test it:           maelstrom test --bin " + typed);
        context.out().println("Its messages:      maelstrom help " + page.workload());
        if (isRaft) {
            context.out().println("Raft's rules:      maelstrom help raft");
        }
        Catalogue.levels().stream().filter(challenge -> challenge.workload().equals(page.workload()))
                .filter(challenge -> !isRaft || challenge.level().equals(RaftStarter.FIRST_LEVEL))
                .findFirst().ifPresent(challenge -> context.out().println("Its first level:   maelstrom challenge "
                        + challenge.level() + " " + typed));
    }

    /** A script elsewhere gets its own helper, so that its folder can be committed and works on another machine. */
    private static void bringHelper(Path file, Path from, Path helper) throws IOException {
        try {
            Files.createDirectories(helper.getParent());
            AtomicFile.write(helper, Files.readAllBytes(from));
        } catch (IOException e) {
            Files.delete(file); // so that this command can be repeated
            throw e;
        }
    }

    private static WorkloadPage page(Context context, Path file, String workload) throws IOException {
        String name = workload != null ? workload : OwnTest.workloadInName(context.home(), file).orElseThrow(() ->
                new UsageException("Which workload is it for? For example: maelstrom new %s -w broadcast (there are %s)"
                        .formatted(ShellWords.join(List.of(file.toString())), String.join(", ", Workloads.names()))));
        return WorkloadPage.of(name).orElseThrow(() -> new UsageException("There is no workload " + name
                + "; there are "
                + String.join(", ", Workloads.names()) + ". For one of your own: maelstrom new BankWorkload.java"));
    }

    /** A script with the messages of a workload, which answers each with TODO. Its name says in which language. */
    public record Starter(Path file, WorkloadPage page, Path helper, boolean isRaft) {

        private static final String FOLDER = "bench/cli/course/starters/";

        /** What stands once in a template, and in a script for each request. */
        private static final Pattern HANDLER = Pattern.compile("(?s)\\{handler}\n(.*)\\{end}\n");

        public Starter(Path file, WorkloadPage page, Path helper) {
            this(file, page, helper, false);
        }

        /** Writes the script, unless there is a file, or its name will not do: then says which one would. */
        public void write() throws IOException {
            write("");
        }

        void write(String header) throws IOException {
            String text = switch (name().substring(name().lastIndexOf('.') + 1)) {
                case "java" -> java();
                case "py" -> filled("node.py", "# ", "");
                case "js" -> filled("node.js", "// ", "");
                case "go" -> filled("node.go", "// ", "body");
                default -> throw new IllegalArgumentException(file.getFileName() + ": there are starters in .java, "
                        + ".py, .js and .go only. For another language, see: maelstrom help protocol");
            };
            AtomicFile.create(file, header + text);
            file.toFile().setExecutable(true, false); // some file systems have no such bit, and Java needs none
        }

        private String name() {
            return file.getFileName().toString();
        }

        private String java() throws IOException {
            String script = Resource.text(FOLDER + "node.java.qute");
            Map<String, String> parts = isRaft ? RaftStarter.javaParts(javaParts(page)) : javaParts(page);
            for (Map.Entry<String, String> part : parts.entrySet()) {
                script = script.replace("{" + part.getKey() + "}", part.getValue());
            }
            String className = name().replaceFirst("\\.java$", "");
            checkClassName(className, script.replaceAll("//.*|/\\*.*\\*/", "")); // a comment may say Raft
            Path folder = file.toAbsolutePath().getParent().toRealPath();
            return script.replace("{baseName}", className).replace("{helper}", Platform.relative(folder, helper));
        }

        /** What fills the template for Java. It is JBang's, too, which has these parts in its catalogue. */
        public static Map<String, String> javaParts(WorkloadPage page) {
            return Map.of("title", page.title(), "workload", page.workload(), "advice", page.advice(),
                    "test", page.hint().map(level -> "// A hint:       maelstrom hint " + level + "\n").orElse("")
                            + "//\n" + each(page.test(), "\n", line -> "// test: " + line),
                    "records", each(page.exchanges(), "\n", exchange ->
                            "record %s {}\nrecord %s {}".formatted(exchange.asked(), exchange.answered())),
                    "handlers", each(page.exchanges(), "\n\n", Starter::javaHandler),
                    "routes", each(page.exchanges(), "\n", exchange ->
                            "        node.on(%s.class, this::%s);".formatted(exchange.className(), exchange.method())));
        }

        private static String javaHandler(WorkloadPage.Exchange exchange) {
            return """
                    /** %s */
                    %sOk %s(%2$s request) {
                        %s;
                    }""".formatted((exchange.isToDo() ? "TODO: " : "") + exchange.task(), exchange.className(),
                            exchange.method(), exchange.isToDo() ? "throw todo()"
                                    : "return new " + exchange.className() + "Ok()");
        }

        private static <T> String each(List<T> items, String separator, Function<T, String> text) {
            return items.stream().map(text).collect(Collectors.joining(separator));
        }

        /** A Java script is a class that is named like its file. */
        private static void checkClassName(String name, String template) {
            boolean isName = SourceVersion.isName(name) && !name.contains(".");
            boolean isTaken = isName && Character.isUpperCase(name.charAt(0))
                    && Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(template).find();
            if (!isName || isTaken) {
                String legal = isTaken ? "my_" + name.toLowerCase()
                        : name.replaceAll("[^\\p{L}\\p{N}]+", "_").replaceFirst("^(?=\\d)|^_+$", "node_");
                throw new IllegalArgumentException(name + ".java: a script is a class with the name of its file, "
                        + "and " + (isTaken ? "the starter already uses a class " + name
                                : name + " cannot be the name of a class")
                        + "; try " + (SourceVersion.isName(legal) ? legal : "my_" + legal) + ".java");
            }
        }

        /** @param type what stands in front of an object in this language */
        private String filled(String template, String comment, String type) {
            List<String> header = isRaft ? RaftStarter.HEADER : page.test().stream().map("test: "::concat).toList();
            return HANDLER.matcher(Resource.text(FOLDER + template)).replaceAll(handler -> Matcher.quoteReplacement(
                            each(page.exchanges(), "\n", exchange -> filled(handler.group(1), exchange, type))))
                    .replace("{title}", page.workload() + ": " + page.about())
                    .replace("{file}", ShellWords.join(List.of(name())))
                    .replace("{workload}", page.workload())
                    .replace("{test}", each(header, "\n", comment::concat));
        }

        private static String filled(String handler, WorkloadPage.Exchange exchange, String type) {
            return handler.replace("{type}", exchange.type()).replace("{request}", exchange.request())
                    .replace("{reply}", exchange.reply()).replace("{answer}",
                            exchange.isToDo() ? "TODO" : "%s{\"type\": \"%s_ok\"}".formatted(type, exchange.type()));
        }
    }
}

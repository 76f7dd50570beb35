package bench.program.shell;

import module java.base;

/**
 * The commands that a start script may call and still count as only starting Java. It may also call its own functions,
 * and other scripts that keep to this list.
 *
 * <p>Each constant has two or three regular expressions: for the command's names, for each allowed option, and
 * optionally for the form of all its arguments together (see {@link #argumentsMatch}).
 */
enum AllowedCommand {

    // Finding a folder or a file. None of these writes anything.
    CD("cd|pushd|popd", "-[LP]"),
    PWD("pwd", "-[LP]"),
    DIRNAME("dirname", ""),
    REALPATH("readlink|realpath", "-.*"),
    WHICH("which|type", "-[pP]"),
    /** Programs that only print, and whose output counts as unknown. */
    READER("basename|ls|cat|head|tail|grep|cut|tr|expr|uname|cygpath|java_home|nproc|whoami|id|wc|paste", "-.*"),
    JAVA_CONFIG("java-config", "--j(re|dk)-home"),
    FIND("find", "-(L|i?name|path|type|m(in|ax)depth|not|o|print|quit)"),
    SORT("sort", "-[nrV]+"),
    GIT("git", "-.*", "(-C \\S+ )?rev-parse .*"),
    SED("sed", "-[nEr]*e?", Sed.FORM),
    /** Allowed only as queries, without a value: a limit that a script sets would not hold for in-process nodes. */
    LIMIT("umask|ulimit", "-\\w+", "(-\\w+ )*"),

    // Setting variables.
    DECLARE("export|readonly|local|declare", "-[agrx]+"),
    UNSET("unset", "-v"),

    // Checking conditions, and reporting errors.
    SILENT(":|true|false|test|\\[|hash|set|shopt|shift", "-.*"),
    /** The option {@code -v} is not allowed, because it makes printf set a variable. */
    ECHO("echo|printf", "-(?!v).*"),
    DATE("date", "-u|-R|-I\\w*"),
    EXIT("exit", "-\\d+"),
    RETURN("return", ""),
    CONTINUE("break|continue", ""),

    // Starting Java.
    /** Allowed only with {@code -p}. Without that option, mkdir can serve as a lock between nodes. */
    MKDIR("mkdir", "-p"),
    SOURCE("\\.|source", ""),
    SHELL("(ba|da|k|z)?sh", "-[eux]+"),
    EXEC("exec", ""),
    /** These run the command that follows their options. */
    PREFIX("command|builtin|env|nice|nohup|stdbuf", "-n|-n?\\d+|-[ioe][0L]"),
    JAVA("java", "-.*");

    /** The allowed form of sed's arguments: options, commands like {@code s/pattern/replacement/flags}, and files. */
    private static final class Sed {
        private static final String OPTIONS = "(-\\w+ )*";

        /** An optional line number, the letter s, and the delimiter, which is usually a slash. */
        private static final String START = "\\d*s(?<delimiter>[^\\w\\s])";

        /** Escapes, bracket expressions and other characters, up to and including the next delimiter. */
        private static final String PATTERN = "(\\\\\\S|\\[[^]\\s]*]|(?!\\k<delimiter>)\\S)*+\\k<delimiter>";

        private static final String REPLACEMENT = "(\\\\\\S|(?!\\k<delimiter>)\\S)*+\\k<delimiter>";

        /** The flags {@code w} and {@code e} are missing, because they write a file and execute a command. */
        private static final String FLAGS = "[gpiI\\d]*";

        /** A semicolon within the argument, or the end of the argument, which another {@code -e} may follow. */
        private static final String SEPARATOR = "(;_*|;? (-e )?)";

        /** The files begin with a new argument, and not after {@code -e}, where sed would take one for a command. */
        private static final String FILES = "(?<= )(?<! -e )([^-\\s]\\S* )*";

        static final String FORM = OPTIONS + "(" + START + PATTERN + REPLACEMENT + FLAGS + SEPARATOR + ")+" + FILES;

        private Sed() {}
    }

    private final Pattern names;
    private final Pattern allowedOption;
    private final String form;

    AllowedCommand(String names, String allowedOption) {
        this(names, allowedOption, ".*");
    }

    AllowedCommand(String names, String allowedOption, String form) {
        this.names = Pattern.compile(names);
        this.allowedOption = Pattern.compile("--|" + allowedOption, Pattern.DOTALL);
        this.form = form;
    }

    static Optional<AllowedCommand> named(String name) {
        return Stream.of(values()).filter(command -> command.names.matcher(name).matches()).findFirst();
    }

    /**
     * Whether all possible values of the arguments, written as one line, match a regular expression. In that line, a
     * space follows each argument, and an underscore replaces whitespace inside an argument: {@code -e 'a b'} becomes
     * {@code "-e a_b "}.
     */
    static boolean argumentsMatch(List<Values> args, String form) {
        Values lines = Values.EMPTY;
        for (Values arg : args) {
            lines = lines.concat(arg.map(AllowedCommand::asPartOfLine));
        }
        return lines.allMatch("(?s)" + form);
    }

    /** Writes one value of an argument in the form that {@link #argumentsMatch} describes. */
    private static String asPartOfLine(String value) {
        return Values.fields(value.replaceAll("\\s", "_")).map(field -> field + " ").collect(Collectors.joining());
    }

    /** Whether this command may have these arguments, whichever of their possible values they take. */
    boolean allows(List<Values> args) {
        return argumentsMatch(args, form) && ownFields(args).allMatch(this::isOperandOrAllowedOption);
    }

    /**
     * Returns the possible arguments of this command itself, after the shell has split them into fields. In
     * {@code exec java -ea}, the option belongs to java, and is left out.
     */
    private Stream<String> ownFields(List<Values> args) {
        boolean runsAnotherCommand = this == SOURCE || this == SHELL || this == EXEC || this == PREFIX;
        if (!runsAnotherCommand) {
            return args.stream().flatMap(arg -> arg.all().stream()).flatMap(Values::fields);
        }
        // The first operand is included, because some of its possible values may be options.
        int optionCount = args.size() - operands(args).size();
        Stream<String> values = args.stream().limit(optionCount + 1).flatMap(arg -> arg.all().stream());
        return values.flatMap(value -> Values.fields(value).limit(1));
    }

    private boolean isOperandOrAllowedOption(String field) {
        return !field.startsWith("-") || allowedOption.matcher(field).matches();
    }

    /** Returns the arguments after the leading options. */
    List<Values> operands(List<Values> args) {
        String option = this == PREFIX ? "-[\\w-]+|\\d+" : "-[\\w-]+"; // the number is the value in "nice -n 5"
        return args.stream().dropWhile(arg -> arg.allMatch(option)).toList();
    }

    /**
     * Whether this command may come after the line that starts Java. A real node ends by being killed, so the rest of
     * its script may never run. Whatever follows Java must therefore leave no trace.
     */
    boolean mayFollowJava() {
        return EnumSet.of(SILENT, DECLARE, CD, ECHO, DATE, EXIT, RETURN, EXEC, PREFIX, JAVA).contains(this);
    }
}

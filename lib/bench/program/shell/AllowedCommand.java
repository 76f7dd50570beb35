package bench.program.shell;

import module java.base;

/** The list of what a start script may call, besides its own functions and other scripts that keep to this list. */
enum AllowedCommand {

    // Finding a folder or a file. The programs among these only read.
    CD("cd|pushd|popd", "-[LP]"),
    PWD("pwd", "-[LP]"),
    DIRNAME("dirname", ""),
    REALPATH("readlink|realpath", "-.*"),
    WHICH("which|type", "-[pP]"),
    READER("basename|ls|cat|head|tail|grep|cut|tr|expr|uname|cygpath|java_home|nproc|whoami|id|wc|paste", "-.*"),
    JAVA_CONFIG("java-config", "--j(re|dk)-home"),
    FIND("find", "-(L|i?name|path|type|m(in|ax)depth|not|o|print|quit)"),
    SORT("sort", "-[nrV]+"),
    GIT("git", "-.*", "(-C \\S+ )?rev-parse .*"),
    /** Options, {@code s/pattern/replacement/flags}, and files. The flags {@code w} and {@code e} write and execute. */
    SED(
            "sed",
            "-[nEr]*e?",
            "(-\\w+ )*(\\d*s([^\\w\\s])(\\\\\\S|\\[[^]\\s]*]|(?!\\3)\\S)*+\\3(\\\\\\S|(?!\\3)\\S)*+\\3"
                    + "[gpiI\\d]*(;_*|;? (-e )?))+(?<= )(?<! -e )([^-\\s]\\S* )*"),
    /** Only as queries: a limit that a script sets would not hold for in-process nodes. */
    LIMIT("umask|ulimit", "-\\w+", "(-\\w+ )*"),

    // Setting variables.
    DECLARE("export|readonly|local|declare", "-[agrx]+"),
    UNSET("unset", "-v"),

    // Checking and complaining.
    SILENT(":|true|false|test|\\[|hash|set|shopt|shift", "-.*"),
    ECHO("echo|printf", "-(?!v).*"),
    DATE("date", "-u|-R|-I\\w*"),
    EXIT("exit", "-\\d+"),
    RETURN("return", ""),
    CONTINUE("break|continue", ""),

    // Starting Java.
    /** Only with {@code -p}: without it, a folder can be a lock. */
    MKDIR("mkdir", "-p"),
    SOURCE("\\.|source", ""),
    SHELL("(ba|da|k|z)?sh", "-[eux]+"),
    EXEC("exec", ""),
    /** These run the command that follows their options. */
    PREFIX("command|builtin|env|nice|nohup|stdbuf", "-n|-n?\\d+|-[ioe][0L]"),
    JAVA("java", "-.*");

    private final Pattern names;
    private final Pattern options;
    private final String form;

    AllowedCommand(String names, String options) {
        this(names, options, ".*");
    }

    AllowedCommand(String names, String options, String form) {
        this.names = Pattern.compile(names);
        this.options = Pattern.compile("--|" + options, Pattern.DOTALL);
        this.form = form;
    }

    /** Matches the arguments as one line. A blank follows each, and an underscore stands for a blank inside one. */
    static boolean haveForm(List<Values> args, String form) {
        return args.stream()
                .map(arg ->
                        arg.map(value ->
                                Values.fields(value.replaceAll("\\s", "_"))
                                        .map(field -> field + " ")
                                        .collect(Collectors.joining())))
                .reduce(Values.EMPTY, Values::concat)
                .matches("(?s)" + form);
    }

    static Optional<AllowedCommand> named(String name) {
        return Stream.of(values()).filter(command -> command.names.matcher(name).matches()).findFirst();
    }

    /** Whether all options are allowed. If it runs another command, only those before that command are its own. */
    boolean allows(List<Values> args) {
        boolean runsAnother = this == SOURCE || this == SHELL || this == EXEC || this == PREFIX;
        int own = runsAnother ? args.size() - operands(args).size() + 1 : args.size();
        return haveForm(args, form)
                && args.stream()
                        .limit(own)
                        .flatMap(arg -> arg.all().stream())
                        .flatMap(value -> Values.fields(value).limit(runsAnother ? 1 : Long.MAX_VALUE))
                        .allMatch(field -> !field.startsWith("-") || options.matcher(field).matches());
    }

    /** The arguments after the options. The only option with a value is {@code nice -n}. */
    List<Values> operands(List<Values> args) {
        return args.stream().dropWhile(arg -> arg.matches(this == PREFIX ? "-[\\w-]+|\\d+" : "-[\\w-]+")).toList();
    }

    /** A real start ends with a kill. So whatever follows Java must leave no trace. */
    boolean mayFollowJava() {
        return EnumSet.of(SILENT, DECLARE, CD, ECHO, DATE, EXIT, RETURN, EXEC, PREFIX, JAVA).contains(this);
    }
}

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
    READER("basename|ls|cat|head|tail|grep|cut|tr|expr|uname|cygpath|java_home", "-.*"),
    JAVA_CONFIG("java-config", "--j(re|dk)-home"),
    FIND("find", "-(L|i?name|path|type|m(in|ax)depth|not|o|print|quit)"),
    SORT("sort", "-[nrV]+"),

    // Setting variables.
    DECLARE("export|readonly|local|declare", "-[agrx]+"),
    UNSET("unset", "-v"),

    // Checking and complaining.
    SILENT(":|true|false|test|\\[|hash|set|shopt|shift", "-.*"),
    ECHO("echo|printf", "-(?!v).*"),
    /** Only in a message, or in the name of a log. Elsewhere, two starts within a second would hide that it varies. */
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

    AllowedCommand(String names, String options) {
        this.names = Pattern.compile(names);
        this.options = Pattern.compile("--|" + options, Pattern.DOTALL);
    }

    static Optional<AllowedCommand> named(String name) {
        return Stream.of(values()).filter(command -> command.names.matcher(name).matches()).findFirst();
    }

    /** Whether all options are allowed. If it runs another command, only those before that command are its own. */
    boolean allows(List<Values> args) {
        boolean runsAnother = this == SOURCE || this == SHELL || this == EXEC || this == PREFIX;
        return args.stream().limit(runsAnother ? args.size() - operands(args).size() + 1 : args.size())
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

package bench.base.shell;

import module java.base;

/** The arguments after {@code maelstrom test}, as typed by the user. */
public record Arguments(List<String> all) {

    private static final String END_OF_OPTIONS = "--";

    /** What people paste in front of a command: a prompt, and the program. */
    private static final Pattern PROGRAM = Pattern.compile(
            "^(?:.*\\bmaelstrom\\s+(?=(?:test|why)\\s+-)|(?:[$%>]\\s+)?(?:(?:\\S*/)?maelstrom\\s+)?)");
    private static final Pattern COMMAND = Pattern.compile("(?i:test)|(?:\\w+\\s+)?--?\\w.*");

    /** The arguments of a command in a file, or of a line of it that may go on behind a backslash. */
    public static List<String> pasted(String line) {
        String command = PROGRAM.matcher(line).replaceFirst("").replaceFirst("\\s*\\\\$", "");
        return ShellSplitter.split(command, _ -> { }); // its --bin is not used, and may contain variables
    }

    /** The options in a pasted command: without prompt, {@code maelstrom test}, program and password. */
    public static List<String> options(List<String> command) {
        int first = 0;
        while (first < command.size() && command.get(first).matches("[$%>]|(.*/)?maelstrom|(?i:test|why)")) {
            first++;
        }
        return new Arguments(Passwords.mask(command.subList(first, command.size()))).without("--bin").all();
    }

    /** Whether a line is the beginning of a command, and no prose. */
    public static boolean isCommand(String line) {
        return COMMAND.matcher(PROGRAM.matcher(line).replaceFirst("")).matches();
    }

    /** The same with these options in front. Typed options override them. */
    public Arguments after(List<String> defaults) {
        Arguments before = new Arguments(defaults);
        return joined(List.of(before.options(), options(), all.contains(END_OF_OPTIONS) ? rest() : before.rest()));
    }

    /** The same with more arguments in front. */
    public Arguments startingWith(String... first) {
        return joined(List.of(List.of(first), all));
    }

    /** The same with more options, which override the earlier ones. */
    public Arguments with(List<String> more) {
        return joined(List.of(options(), more, rest()));
    }

    /** The same options with other arguments for the nodes. */
    public Arguments withArgs(List<String> args) {
        return args.isEmpty() ? new Arguments(options()) : joined(List.of(options(), List.of(END_OF_OPTIONS), args));
    }

    private static Arguments joined(List<List<String>> parts) {
        return new Arguments(parts.stream().flatMap(List::stream).toList());
    }

    /** The same without these options, each of which has a value. */
    public Arguments without(String... options) {
        return without(Set.of(options), _ -> true);
    }

    public Arguments without(Set<String> options, Predicate<String> takesValue) {
        List<String> arguments = new ArrayList<>();
        Iterator<String> typed = options().iterator();
        while (typed.hasNext()) {
            String argument = typed.next();
            if (!options.contains(argument.replaceFirst("=.*", ""))) {
                arguments.add(argument);
            } else if (!argument.contains("=") && takesValue.test(argument) && typed.hasNext()) {
                typed.next();
            }
        }
        return joined(List.of(arguments, rest()));
    }

    /** The last value of an option; empty if it is not there. */
    public Optional<String> value(String option) {
        List<String> split = options().stream()
                .flatMap(each -> Stream.of(each.split("=", each.startsWith(option + "=") ? 2 : 1))).toList();
        return split.contains(option) ? split.stream().skip(split.lastIndexOf(option) + 1).findFirst()
                : Optional.empty();
    }

    public boolean hasScenario() {
        return value("--scenario").isPresent();
    }

    /** What stands in front of an argument: an option without a value, or a value. */
    public String before(String argument) {
        int at = options().indexOf(argument);
        return at < 1 ? "" : all.get(at - 1).replaceFirst("^-.*=", "");
    }

    /** The arguments before {@code --}. */
    public List<String> options() {
        int end = all.indexOf(END_OF_OPTIONS);
        return end < 0 ? all : all.subList(0, end);
    }

    /** The arguments after {@code --}, which are for the nodes. */
    public List<String> args() {
        return rest().stream().skip(1).toList();
    }

    private List<String> rest() {
        return all.subList(options().size(), all.size());
    }

    /** What Maelstrom's own command line says of a value that breaks a rule. */
    public static String invalid(String option, Object value, String rule) {
        return "Failed to validate \"%s %s\": %s".formatted(option, value, rule);
    }
}

package bench.cli.help;

import module java.base;
import bench.base.os.Capability;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine;

/** The sections in which {@code maelstrom --help} lists the commands. */
public enum CommandGroup {
    LEARN("Learn", "init", "watch", "new", "hint", "help", "docs"),
    TEST("Test", "challenge", "test", "junit", "scorecard", "soak", "seeds"),
    INSPECT("Inspect runs", "why", "report", "serve", "runs", "clean"),
    UPSTREAM("Upstream Maelstrom", "install", "build", "compare"),
    SET_UP("Set up", "prefetch", "version", "completion", "package");

    /** Room for the longest name, between two blanks on each side. */
    private static final int NAME_COLUMNS = 14;

    private final String title;
    private final List<String> commands;

    CommandGroup(String title, String... commands) {
        this.title = title;
        this.commands = List.of(commands);
    }

    /** Replaces the flat list in the help of a command line that has all subcommands. */
    public static void install(CommandLine root) {
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        root.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help ->
                                help.subcommands().isEmpty()
                                        ? ""
                                        : Stream.of(values())
                                                        .map(group -> group.render(help))
                                                        .collect(Collectors.joining())
                                                + refused());
    }

    private static boolean worksHere(String command) {
        return Capability.refusalOfCommand(command).isEmpty();
    }

    /** A line with the commands that do not work on this system, if there are any. */
    private static String refused() {
        List<String> names =
                Stream.of(values()).flatMap(group -> group.commands.stream()).filter(name -> !worksHere(name)).toList();
        return names.isEmpty()
                ? ""
                : "\nNot on this system (see lib/docs/install.md): " + String.join(", ", names) + "\n";
    }

    private String render(Help help) {
        List<String> names = commands.stream().filter(CommandGroup::worksHere).toList();
        if (names.isEmpty()) {
            return "";
        }
        Help.TextTable table =
                Help.TextTable.forColumns(
                        help.colorScheme(),
                        new Help.Column(NAME_COLUMNS, 2, Help.Column.Overflow.SPAN),
                        new Help.Column(
                                help.commandSpec().usageMessage().width() - NAME_COLUMNS,
                                0,
                                Help.Column.Overflow.WRAP));
        for (String name : names) {
            table.addRowValues(name, help.subcommands().get(name).commandSpec().usageMessage().description()[0]);
        }
        return "\n" + title + ":\n" + table;
    }
}

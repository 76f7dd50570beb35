package bench.cli.help;

import module java.base;
import bench.base.os.Capability;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine;

/**
 * The sections in which {@code maelstrom --help} lists the commands. Each has a title and the names of its commands.
 */
public enum CommandGroup {
    LEARN("Learn", "init", "watch", "new", "hint", "help", "docs"),
    TEST("Test", "challenge", "test", "junit", "scorecard", "soak", "seeds"),
    INSPECT("Inspect runs", "why", "report", "serve", "runs", "clean"),
    UPSTREAM("Upstream Maelstrom", "install", "build", "compare"),
    SET_UP("Set up", "prefetch", "version", "completion", "package");

    private static final int NAME_INDENT = 2;

    /** The width of the first column: the longest name, {@code completion}, with two spaces on each side. */
    private static final int NAME_COLUMNS = 14;

    private final String title;
    private final List<String> commands;

    CommandGroup(String title, String... commands) {
        this.title = title;
        this.commands = List.of(commands);
    }

    /**
     * Replaces picocli's flat list of commands with these sections.
     *
     * @param root the command {@code maelstrom}, with all its subcommands added
     */
    public static void install(CommandLine root) {
        Map<String, IHelpSectionRenderer> sections = root.getHelpSectionMap();
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::renderAll);
    }

    private static String renderAll(Help help) {
        if (help.subcommands().isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : values()) {
            text.append(group.render(help));
        }
        return text + renderUnsupported();
    }

    /** Returns this section, with the first line of each command's description, or "" if no command is supported. */
    private String render(Help help) {
        List<String> supported = commands.stream().filter(CommandGroup::isSupported).toList();
        if (supported.isEmpty()) {
            return "";
        }

        int descriptionColumns = help.commandSpec().usageMessage().width() - NAME_COLUMNS;
        Help.Column nameColumn = new Help.Column(NAME_COLUMNS, NAME_INDENT, Help.Column.Overflow.SPAN);
        Help.Column descriptionColumn = new Help.Column(descriptionColumns, 0, Help.Column.Overflow.WRAP);
        Help.TextTable table = Help.TextTable.forColumns(help.colorScheme(), nameColumn, descriptionColumn);
        for (String name : supported) {
            String[] description = help.subcommands().get(name).commandSpec().usageMessage().description();
            table.addRowValues(name, description[0]);
        }
        return "\n" + title + ":\n" + table;
    }

    /** Returns a line with the commands that do not work on this operating system, or "" if all of them work. */
    private static String renderUnsupported() {
        List<String> unsupported =
                Stream.of(values())
                        .flatMap(group -> group.commands.stream())
                        .filter(name -> !isSupported(name))
                        .toList();
        if (unsupported.isEmpty()) {
            return "";
        }
        return "\nNot on this system (see lib/docs/install.md): " + String.join(", ", unsupported) + "\n";
    }

    private static boolean isSupported(String command) {
        return Capability.refusalOfCommand(command).isEmpty();
    }
}

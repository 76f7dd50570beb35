package bench.base.os;

import module java.base;

/** What the bench can do on some operating systems only. Code that offers or refuses one of these asks here. */
public enum Capability {

    /** Nodes that are no JBang scripts. */
    OTHER_LANGUAGES(!Platform.IS_WINDOWS),
    /** Virtual time for any process. */
    PRELOADED_LIBRARY(Platform.IS_LINUX),
    UPSTREAM_MAELSTROM(!Platform.IS_WINDOWS, "install", "build", "compare"),
    SCORECARD(!Platform.IS_WINDOWS, "scorecard"),
    /** The tests in {@code tests/}, which start shell scripts. */
    PROJECT_TESTS(!Platform.IS_WINDOWS),
    PAUSING_PROCESSES(!Platform.IS_WINDOWS),
    REPLACING_OPEN_FILES(!Platform.IS_WINDOWS);

    private final boolean isAvailable;
    private final List<String> commands;

    /** @param commands the subcommands of {@code maelstrom} that need it */
    Capability(boolean isAvailable, String... commands) {
        this.isAvailable = isAvailable;
        this.commands = List.of(commands);
    }

    public boolean isAvailable() {
        return isAvailable;
    }

    /** The line that refuses something for lack of this; empty if this system has it. */
    public Optional<String> refusal(String what) {
        if (isAvailable) {
            return Optional.empty();
        }
        return Optional.of(
                what
                        + (Platform.IS_WINDOWS ? " does not work on Windows. Use WSL for it" : " needs Linux")
                        + ": see lib/docs/install.md");
    }

    /** The line that refuses a subcommand; empty if it works on this system. */
    public static Optional<String> refusalOfCommand(String command) {
        return Stream.of(values())
                .filter(capability -> capability.commands.contains(command))
                .findFirst()
                .flatMap(capability -> capability.refusal("maelstrom " + command));
    }
}

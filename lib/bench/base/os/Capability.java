package bench.base.os;

import module java.base;

/**
 * The features of the bench that work only on some operating systems. Code that offers or refuses such a feature asks
 * here, instead of testing for the operating system itself.
 */
public enum Capability {

    /** Running nodes that are not JBang scripts, such as programs in Go or Python. */
    OTHER_LANGUAGES(!Platform.IS_WINDOWS),

    /** Preloading the library that gives virtual time to any process. */
    PRELOADED_LIBRARY(Platform.IS_LINUX),

    /** Running Jepsen's original Maelstrom. */
    UPSTREAM_MAELSTROM(!Platform.IS_WINDOWS, "install", "build", "compare"),

    /** Running {@code maelstrom scorecard}. */
    SCORECARD(!Platform.IS_WINDOWS, "scorecard"),

    /** Running the tests in {@code tests/}, which start shell scripts. */
    PROJECT_TESTS(!Platform.IS_WINDOWS),

    /** Pausing a node that runs as a separate process, for {@code --nemesis pause}. */
    PAUSING_PROCESSES(!Platform.IS_WINDOWS),

    /** Replacing a file while a process has it open. */
    REPLACING_OPEN_FILES(!Platform.IS_WINDOWS);

    private final boolean isAvailable;

    /** The subcommands of {@code maelstrom} that cannot run at all without this capability. */
    private final List<String> commands;

    Capability(boolean isAvailable, String... commands) {
        this.isAvailable = isAvailable;
        this.commands = List.of(commands);
    }

    public boolean isAvailable() {
        return isAvailable;
    }

    /**
     * Returns the error message for a feature that needs this capability. Empty if this system has the capability.
     *
     * @param feature the subject of the message, such as "--language go"
     */
    public Optional<String> refusal(String feature) {
        if (isAvailable) {
            return Optional.empty();
        }
        String problem = Platform.IS_WINDOWS ? " does not work on Windows. Use WSL for it" : " needs Linux";
        return Optional.of(feature + problem + ": see lib/docs/install.md");
    }

    /** Returns the error message for a subcommand that cannot run on this system. Empty if it can. */
    public static Optional<String> refusalOfCommand(String command) {
        for (Capability capability : values()) {
            if (capability.commands.contains(command)) {
                return capability.refusal("maelstrom " + command);
            }
        }
        return Optional.empty();
    }
}

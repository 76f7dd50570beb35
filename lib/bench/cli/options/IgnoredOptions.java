package bench.cli.options;

import module java.base;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options that upstream Maelstrom inherits from Jepsen, and that the bench accepts but ignores. A command line
 * written for upstream Maelstrom therefore works unchanged.
 *
 * <p>The bench does not pass these options on to upstream Maelstrom either: upstream never uses SSH, its nodes must end
 * with the test, and the bench reads its log as text.
 *
 * <p>The switches are {@code Boolean}s, so that every option is null unless it was given.
 */
public final class IgnoredOptions {

    @Option(names = "--no-ssh", description = "Nodes always run on this machine, without SSH.")
    private Boolean noSsh;

    @Option(names = "--username", paramLabel = "USER", description = "For SSH.")
    private String username;

    @Option(names = "--password", paramLabel = "PASS", description = "For SSH. It is never printed or stored.")
    private String password;

    @Option(names = "--ssh-private-key", paramLabel = "FILE", description = "For SSH. The file is not read.")
    private String sshPrivateKey;

    @Option(names = "--strict-host-key-checking", description = "For SSH.")
    private Boolean strictHostKeyChecking;

    @Option(names = "--leave-db-running", description = "Nodes always end with the test.")
    private Boolean leaveDbRunning;

    @Option(names = "--logging-json", description = "Logs are always text. For the result as JSON, use --json.")
    private Boolean loggingJson;

    @Spec private CommandSpec spec;

    /** Returns the names of the ignored options that the user has given. */
    public List<String> givenNames() {
        return spec.options().stream()
                .filter(option -> option.getValue() != null)
                .map(OptionSpec::longestName)
                .toList();
    }

    /** Returns a note on which options are ignored, if any was given. */
    public Optional<String> note() {
        List<String> names = givenNames();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the bench ignores Jepsen's " + String.join(", ", names));
    }
}

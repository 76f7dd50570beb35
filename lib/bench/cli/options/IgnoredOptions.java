package bench.cli.options;

import module java.base;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options that upstream Maelstrom inherits from Jepsen, and that the bench accepts but ignores. A command line
 * written for upstream Maelstrom therefore works unchanged. The help mentions them in one sentence.
 *
 * <p>The bench does not pass these options on to upstream Maelstrom either: upstream never uses SSH, its nodes must end
 * with the test, and the bench reads its log as text.
 *
 * <p>The switches are {@code Boolean}s, so that every option is null unless it was given.
 */
public final class IgnoredOptions {

    @Option(names = "--no-ssh", hidden = true)
    private Boolean noSsh;

    @Option(names = "--username", hidden = true)
    private String username;

    @Option(names = "--password", hidden = true)
    private String password;

    @Option(names = "--ssh-private-key", hidden = true)
    private String sshPrivateKey;

    @Option(names = "--strict-host-key-checking", hidden = true)
    private Boolean strictHostKeyChecking;

    @Option(names = "--leave-db-running", hidden = true)
    private Boolean leaveDbRunning;

    @Option(names = "--logging-json", hidden = true)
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

package bench.cli.help;

import module java.base;
import bench.base.UsageException;
import bench.cli.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine;

/** {@code maelstrom completion}: prints what makes a shell complete the words of this command. */
@Command(name = "completion", description = {"Prints a shell completion script for maelstrom.",
    "  bash:  eval \"$(maelstrom completion bash)\"", // bash 3.2, which a Mac has, cannot source a pipe
    "  zsh:   source <(maelstrom completion zsh)",
    "  fish:  maelstrom completion fish | source"})
public final class CompletionCommand extends Subcommand {

    @Parameters(paramLabel = "SHELL", description = "bash, zsh, or fish.")
    private String shell;

    @Override
    public Integer call() {
        CommandLine root = spec.root().commandLine();
        OptionListing.removeUnlisted(root);
        context().out().println(switch (shell) {
            case "bash", "zsh" -> AutoComplete.bash(root.getCommandName(), root); // it finds out which of them runs it
            case "fish" -> fish(root);
            default -> throw new UsageException("There is no completion for " + shell
                    + "; choose bash, zsh, or fish");
        });
        return ExitCode.OK;
    }

    /** Picocli makes none for fish: one {@code complete} line for each word. */
    private static String fish(CommandLine root) {
        List<String> lines = new ArrayList<>();
        root.getSubcommands().forEach((name, command) -> {
            lines.add("complete -c maelstrom -f -n __fish_use_subcommand -a " + name + described(
                    command.getCommandSpec().usageMessage().description()));
            String within = "complete -c maelstrom -n '__fish_seen_subcommand_from " + name + "'";
            command.getCommandSpec().options().stream().filter(option -> !option.hidden())
                    .forEach(option -> lines.add(within + words(option)));
            command.getCommandSpec().positionalParameters().stream().map(CompletionCommand::candidates)
                    .filter(words -> !words.isEmpty()).forEach(words -> lines.add(within + " -a '" + words + "'"));
        });
        return String.join("\n", lines);
    }

    private static String words(OptionSpec option) {
        StringBuilder words = new StringBuilder();
        for (String name : option.names()) {
            words.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
        }
        String candidates = candidates(option);
        if (!candidates.isEmpty()) {
            words.append(" -x -a '").append(candidates).append('\'');
        } else if (option.arity().max() > 0) {
            words.append(" -r"); // it takes a value; a file will often do
        }
        return words + described(option.description());
    }

    private static String candidates(ArgSpec spec) {
        return spec.completionCandidates() == null ? ""
                : StreamSupport.stream(spec.completionCandidates().spliterator(), false)
                        .collect(Collectors.joining(" "));
    }

    private static String described(String... description) {
        return description.length == 0 ? "" : " -d '" + description[0].replace("'", "\\'").replaceAll("%n|\\R", " ")
                + "'";
    }
}

package bench.cli.options;

import module java.base;
import bench.scenario.OptionValues;
import bench.scenario.TestOption;
import bench.workload.Workloads;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** Adds each {@link TestOption} to a command. */
public final class TestArguments {

    /** The help on an option that the real Maelstrom does not know begins with this. */
    public static final String OURS = "Extension: ";

    private final Map<TestOption, OptionSpec> specs = new EnumMap<>(TestOption.class);

    @Spec
    void addOptions(CommandSpec command) {
        for (TestOption option : TestOption.values()) {
            OptionSpec.Builder spec = OptionSpec.builder(option.names().toArray(String[]::new)).type(option.type())
                    .paramLabel(option.label()).description(option.description());
            if (option == TestOption.WORKLOAD) {
                spec.completionCandidates(Workloads.names());
            }
            specs.put(option, spec.build());
            command.addOption(specs.get(option));
        }
    }

    /** The options that were typed. */
    public OptionValues values() {
        return new OptionValues(specs.keySet().stream().filter(option -> specs.get(option).getValue() != null)
                .collect(Collectors.toMap(option -> option, option -> specs.get(option).getValue())));
    }

    /** What is said of a number or a range, which {@code --nodes} takes for the name of one node. */
    public Optional<String> rangeOfNodes() {
        return Optional.<String>ofNullable(specs.get(TestOption.NODES).getValue())
                .filter(_ -> !values().has(TestOption.NODE_COUNT))
                .filter(list -> list.matches("\\d+|\\w*\\d(-|\\.{2,})\\w*\\d"))
                .map(name -> "--nodes " + name + " is one node of that name; --node-count says how many there are");
    }
}

package bench.cli.options;

import module java.base;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.workload.Workloads;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** Adds each {@link TestOption} to a command. */
public final class TestArguments {

    /** The help on an option that the real Maelstrom does not know begins with this. */
    public static final String OURS = "Extension: ";

    private final Map<TestOption<?>, OptionSpec> specs = new LinkedHashMap<>();
    /** Parsed on first use and not by picocli, so that a mistake also reaches the files of --junit and --json. */
    private TestOptions typed;

    @Spec
    void addOptions(CommandSpec command) {
        for (TestOption<?> option : TestOption.all()) {
            OptionSpec.Builder spec = OptionSpec.builder(option.names().toArray(String[]::new))
                    .type(option.isSwitch() ? Boolean.class : String.class)
                    .paramLabel(option.label).description(option.description);
            if (option == TestOption.WORKLOAD) {
                spec.completionCandidates(Workloads.names());
            }
            specs.put(option, spec.build());
            command.addOption(specs.get(option));
        }
    }

    public List<TestOption<?>> given() {
        return specs.keySet().stream().filter(option -> specs.get(option).getValue() != null).toList();
    }

    /** The options that were typed, over these defaults. */
    public TestOptions over(TestOptions defaults) {
        List<TestOption<?>> given = given();
        if (typed == null) {
            typed = TestOptions.parse(given.stream()
                    .collect(Collectors.toMap(option -> option.flag, option -> specs.get(option).stringValues())));
        }
        TestOptions result = defaults;
        for (TestOption<?> option : given) {
            result = result.withValueFrom(typed, option);
        }
        return result;
    }

    /** What is said of a number or a range, which {@code --nodes} takes for the name of one node. */
    public Optional<String> rangeOfNodes() {
        String name = specs.get(TestOption.NODES).getValue();
        if (name == null || given().contains(TestOption.NODE_COUNT)
                || !name.matches("\\d+|\\w*\\d(-|\\.{2,})\\w*\\d")) {
            return Optional.empty();
        }
        return Optional.of("--nodes " + name + " is one node of that name; --node-count says how many there are");
    }
}

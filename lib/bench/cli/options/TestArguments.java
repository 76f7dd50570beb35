package bench.cli.options;

import module java.base;
import bench.run.TestOptions;
import bench.scenario.OptionValues;
import bench.scenario.TestOption;
import bench.workload.Workloads;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.IGetter;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** Adds each {@link TestOption} to a command. */
public final class TestArguments {

    /** The help on an option that the real Maelstrom does not know begins with this. */
    public static final String OURS = "Extension: ";

    // To be replaced by values(), as are options() and leavesOut().
    public String workload;
    public boolean stress;
    public Long seed;
    public boolean hasOwnRequests;

    private final Map<TestOption, Object> values = new EnumMap<>(TestOption.class);

    @Spec
    void addOptions(CommandSpec command) {
        for (TestOption option : TestOption.values()) {
            OptionSpec.Builder spec = OptionSpec.builder(option.names().toArray(String[]::new)).type(option.type())
                    .paramLabel(option.label()).description(option.description())
                    .getter(new Binding(option)).setter(new Binding(option));
            if (option == TestOption.WORKLOAD) {
                spec.completionCandidates(Workloads.names());
            }
            command.addOption(spec.build());
        }
    }

    /** The options that were typed. */
    public OptionValues values() {
        return new OptionValues(values);
    }

    /** What is said of a number or a range, which {@code --nodes} takes for the name of one node. */
    public Optional<String> rangeOfNodes() {
        return Optional.ofNullable((String) values.get(TestOption.NODES))
                .filter(_ -> !values.containsKey(TestOption.NODE_COUNT))
                .filter(list -> list.matches("\\d+|\\w*\\d(-|\\.{2,})\\w*\\d"))
                .map(name -> "--nodes " + name + " is one node of that name; --node-count says how many there are");
    }

    public TestOptions options() {
        return values().builder(workload).ownRequests(hasOwnRequests).build();
    }

    public boolean leavesOut() {
        return !options().without().isEmpty();
    }

    private final class Binding implements IGetter, ISetter {

        private final TestOption option;

        Binding(TestOption option) {
            this.option = option;
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> T get() {
            return (T) values.get(option);
        }

        @Override
        public <T> T set(T value) {
            T before = get();
            values.compute(option, (_, _) -> value);
            workload = (String) values.get(TestOption.WORKLOAD);
            stress = values.getOrDefault(TestOption.STRESS, false).equals(true);
            seed = (Long) values.get(TestOption.SEED);
            return before;
        }
    }
}

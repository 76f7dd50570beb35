package bench.cli.options;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.run.NodesFile;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.workload.Workloads;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** Adds each {@link TestOption} to a command, and Jepsen's other ways to name the nodes. */
public final class TestArguments {

    /** The help on an option that the real Maelstrom does not know begins with this. */
    public static final String OURS = "+ ";

    /** The options that together name the nodes. Any of them replaces all those of a level or a file. */
    public static final Set<String> NAMING_NODES = Set.of("--nodes-file", "--node", "--nodes", "--node-count");

    private final Map<TestOption<?>, OptionSpec> specs = new LinkedHashMap<>();
    private final OptionSpec nodesFile = OptionSpec.builder("--nodes-file").type(Path.class).paramLabel("FILE")
            .description("A file with the name of one node on each line. --nodes or --node-count adds more.").build();
    private final OptionSpec node = OptionSpec.builder("--node").type(String.class).paramLabel("NAME")
            .description("The name of one node. It can be repeated, and adds to the other options for nodes. "
                    + "Jepsen's short form -n is not supported.").build();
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
        command.addOption(nodesFile).addOption(node);
    }

    public List<TestOption<?>> given() {
        return specs.keySet().stream().filter(option -> isTyped(option) || option == TestOption.NODES && addsNodes())
                .toList();
    }

    private boolean isTyped(TestOption<?> option) {
        return specs.get(option).getValue() != null;
    }

    private boolean addsNodes() {
        return nodesFile.getValue() != null || node.getValue() != null;
    }

    /** The options that were typed, over these defaults. */
    public TestOptions over(TestOptions defaults) {
        TestOptions result = defaults;
        for (TestOption<?> option : given()) {
            result = result.withValueFrom(typed(), option);
        }
        return result;
    }

    private TestOptions typed() {
        if (typed == null) {
            TestOptions parsed = TestOptions.parse(specs.keySet().stream().filter(this::isTyped)
                    .collect(Collectors.toMap(option -> option.flag, option -> specs.get(option).stringValues())));
            typed = addsNodes() ? parsed.with(TestOption.NODES, allNodes(parsed)) : parsed;
        }
        return typed;
    }

    /** The nodes of all typed options, in Jepsen's order. They replace those of a level or a {@code // test:} line. */
    private List<String> allNodes(TestOptions parsed) {
        List<String> all = new ArrayList<>();
        if (nodesFile.getValue() != null) {
            all.addAll(NodesFile.read(nodesFile.getValue()));
        }
        if (isTyped(TestOption.NODES) || isTyped(TestOption.NODE_COUNT)) {
            all.addAll(parsed.get(TestOption.NODES));
        }
        all.addAll(node.stringValues());
        Set<String> seen = new HashSet<>();
        for (String name : all) {
            UsageException.require(seen.add(name), "The node " + name + " is named twice: the nodes of --nodes-file "
                    + "and --node are added to those of --nodes or --node-count");
        }
        return List.copyOf(all);
    }

    /**
     * Puts added nodes into one {@code --nodes}, for a command that repeats the test. By then the file may have
     * changed, and the {@code --node-count} of a level would add to it.
     */
    public Arguments withNodesListed(Arguments command) {
        if (!addsNodes()) {
            return command;
        }
        return command.without(NAMING_NODES.toArray(String[]::new))
                .with(List.of("--nodes", String.join(",", typed().get(TestOption.NODES))));
    }

    /** What is said of a number or a range, which {@code --nodes} and {@code --node} take for the name of one node. */
    public Optional<String> rangeOfNodes() {
        OptionSpec option = node.stringValues().size() == 1 ? node : specs.get(TestOption.NODES);
        String name = option.getValue();
        if (name == null || given().contains(TestOption.NODE_COUNT)
                || !name.matches("\\d+|\\w*\\d(-|\\.{2,})\\w*\\d")) {
            return Optional.empty();
        }
        return Optional.of(option.longestName() + " " + name
                + " names a single node; for the number of nodes, use --node-count");
    }
}

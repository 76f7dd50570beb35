package bench.run;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;

import module java.base;
import bench.base.UsageException;
import bench.check.elle.ConsistencyModels;
import bench.net.Service;
import bench.node.threads.stall.ExactStall;
import bench.rules.Rule;
import bench.workload.OperationType;
import bench.workload.Workloads;

/** Refuses invalid {@link TestOptions} with a {@link UsageException}. Simple rules are in {@link TestOption}. */
final class OptionsChecker {

    static final int MAX_NODES = 1000;
    private static final int MAX_CLIENTS = 100_000;

    /** Such names are safe as names of folders and log files. Names that begin with c are clients'. */
    private static final Pattern NODE_NAME = Pattern.compile("(?!c)[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    static final String NODE_NAME_RULE =
            "of letters, digits, ., - and _; a name that begins with c is a client's, and "
                    + String.join(", ", Service.NAMES)
                    + " are services";

    private OptionsChecker() {}

    static void check(TestOptions test) {
        require(test.has(TestOption.WORKLOAD), "Missing required option: '--workload=NAME'");
        TestOption.all().stream().filter(test::has).forEach(option -> check(test, option));
        require(test.stress() || !test.has(TestOption.STALL_AT), "--stall-at needs --stress");
        require(test.stress() || !test.has(TestOption.CHAOS), "--chaos needs --stress");
        if (test.has(TestOption.AIM) && !test.hasPlan()) {
            checkAim(test);
        }
        require(
                !test.has(TestOption.ALLOW_STARVATION) || test.follows(Rule.RECOVERY_PHASE),
                "--allow-starvation needs version 5 of the simulator or later, as with --seed 1v5");
        test.hotNode()
                .ifPresent(node -> {
                    require(test.has(TestOption.WRITES), "--hot-node needs --writes");
                    requireOneOf(
                            "--hot-node", node, test.settings().nodes().subList(0, test.settings().nodesWithClients()));
                });
        Stream.of(TestOption.STRESS, TestOption.WITHOUT)
                .filter(test::has)
                .forEach(option -> require(!test.isQuietRun(), "--quiet-run cannot be combined with " + option));
        require(
                test.settings().concurrency() <= MAX_CLIENTS,
                "--concurrency",
                test.get(TestOption.CONCURRENCY),
                "There can be at most " + MAX_CLIENTS + " workers");
        require(
                !test.isQuietRun() || test.settings().concurrency() >= test.get(TestOption.NODE_COUNT),
                "--quiet-run needs a client for each node, as with --concurrency 1n");
        String workload = test.workload();
        if (Workloads.names().contains(workload)) {
            checkOperations(test);
        } else {
            require(
                    test.hasPlan() && test.plan().hasOwnRequests() && workload.matches("\\w[\\w.-]{0,63}"),
                    "--workload",
                    workload,
                    UsageException.oneOf(workload, Workloads.names())
                            + ". A scenario can test one of your own: maelstrom help scenario");
        }
    }

    private static <T> void check(TestOptions test, TestOption<T> option) {
        option.type.check().accept(option.flag, test.get(option));
    }

    private static void checkAim(TestOptions test) {
        require(test.stress(), "--aim needs --stress");
        require(!test.has(TestOption.WRITES), "--aim cannot be combined with --writes");
        require(test.follows(Rule.AIMED_FAULTS), "--aim needs version 3 of the simulator or later, as with --seed 1v5");
        require(test.canAim(), "--aim needs --nemesis partition or kill");
    }

    private static void checkOperations(TestOptions test) {
        try {
            List<String> kinds =
                    Workloads.create(test.workload(), test.settings()).operations().stream()
                            .map(OperationType::name)
                            .toList();
            Set<String> without = test.without();
            without.forEach(kind -> requireOneOf("--without", kind, kinds));
            require(!without.containsAll(kinds), "--without", String.join(",", without), "No operation would be left");
        } catch (IllegalArgumentException e) { // the settings do not fit the workload
            throw new UsageException(e.getMessage());
        }
    }

    static void checkNodes(String flag, List<String> nodes) {
        require(
                !nodes.isEmpty()
                        && nodes.size() <= MAX_NODES
                        && nodes.stream().allMatch(OptionsChecker::isNodeName)
                        && Set.copyOf(nodes).size() == nodes.size(),
                flag,
                String.join(",", nodes),
                "Must be different names with commas between them, " + NODE_NAME_RULE);
    }

    static boolean isNodeName(String name) {
        return NODE_NAME.matcher(name).matches() && !Service.NAMES.contains(name);
    }

    static void checkModels(String flag, List<String> models) {
        require(!models.isEmpty(), flag, "", "Must name a model");
        for (String model : models) {
            if (!ConsistencyModels.isKnown(model)) {
                require(
                        !model.matches("(?i).*eventual.*"),
                        flag,
                        model,
                        "There is no such model. Use "
                                + "read-uncommitted: for txn-rw-register, sim also checks that all nodes agree in the end");
                requireOneOf(flag, model, ConsistencyModels.names());
            }
        }
    }

    static void checkSourceLines(String flag, List<String> lines) {
        lines.forEach(line ->
                require(
                        ExactStall.lineOf(line).matches(".+\\.\\w+:[1-9]\\d{0,8}"),
                        flag,
                        line,
                        "Name a line of a source file, such as main.go:38"));
        require(
                lines.stream().map(line -> ExactStall.parse(line).isPresent()).distinct().count() <= 1,
                flag + " takes either lines or single stalls, but not both");
    }
}

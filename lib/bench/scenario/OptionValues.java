package bench.scenario;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;

import module java.base;
import bench.base.UsageException;
import bench.check.Requirement;
import bench.net.nemesis.Fates.Latency;
import bench.run.TestOptions;
import bench.run.TestOptionsBuilder;

/**
 * The options that one source gives to a test: a command line, a level, a scenario or a test line.
 *
 * @param values each has the {@link TestOption#type()} of its option
 */
public record OptionValues(Map<TestOption, Object> values) {

    public OptionValues {
        values = Map.copyOf(values);
    }

    /** These options, and from {@code defaults} those that are not given here. */
    public OptionValues over(OptionValues defaults) {
        Map<TestOption, Object> all = new HashMap<>(defaults.values);
        if (has(TestOption.NODES)) {
            all.remove(TestOption.NODE_COUNT); // which would override it
        }
        all.putAll(values);
        return new OptionValues(all);
    }

    public boolean has(TestOption option) {
        return values.containsKey(option);
    }

    public Optional<String> workload() {
        return Optional.ofNullable((String) values.get(TestOption.WORKLOAD));
    }

    public TestOptions options() {
        return builder(workload().orElseThrow(() -> new UsageException("Missing required option: '--workload=NAME'")))
                .build();
    }

    /** A builder with these options, and with this workload if they name none. */
    public TestOptionsBuilder builder(String defaultWorkload) {
        TestOptionsBuilder test = TestOptions.builder(workload().orElse(defaultWorkload));
        new TreeMap<>(values).forEach((option, value) -> apply(test, option, value));
        return test;
    }

    private TestOptionsBuilder apply(TestOptionsBuilder test, TestOption option, Object value) {
        return switch (option) {
            case WORKLOAD -> test;
            case NODE_COUNT -> test.nodeCount((int) value);
            case NODES -> has(TestOption.NODE_COUNT) ? test : test.nodes(split(value));
            case CONCURRENCY -> concurrency(test, (String) value);
            case TIME_LIMIT -> test.timeLimitSeconds((long) value);
            case RATE -> test.rate((double) value);
            case LATENCY -> test.latencyMillis((long) value);
            case LATENCY_DIST -> test.latencyDistribution(distribution((String) value));
            case NEMESIS -> test.nemesis(split(value));
            case NEMESIS_INTERVAL -> test.nemesisIntervalSeconds((double) value);
            case AVAILABILITY -> test.availability(availability((String) value));
            case CONSISTENCY_MODELS -> test.consistencyModels(split(value));
            case TOPOLOGY -> test.topology((String) value);
            case KEY_COUNT -> test.keyCount((int) value);
            case MAX_TXN_LENGTH -> test.maxTxnLength((int) value);
            case MAX_WRITES_PER_KEY -> test.maxWritesPerKey((int) value);
            case MAX_MSGS_PER_OP, MAX_MEDIAN, MAX_LATENCY -> test.limits(new TestOptions.Limits(
                    (Double) values.get(TestOption.MAX_MSGS_PER_OP), (Double) values.get(TestOption.MAX_MEDIAN),
                    (Double) values.get(TestOption.MAX_LATENCY)));
            case REQUIRE -> test.required(requirements(split(value)));
            case STRESS -> test.stress((boolean) value);
            case STALL_AT -> test.stallAt(((List<?>) value).stream().map(String.class::cast).toList());
            case WITHOUT -> test.without(split(value));
            case SEED -> test.seed((long) value);
        };
    }

    /** Source: jepsen.cli, where {@code 3n} means three for each node. */
    private static TestOptionsBuilder concurrency(TestOptionsBuilder test, String text) {
        require(text.matches("[1-9][0-9]{0,5}n?"), "--concurrency", text,
                "Must be an integer, optionally followed by n.");
        int count = Integer.parseInt(text.replace("n", ""));
        return text.endsWith("n") ? test.clientsPerNode(count) : test.clients(count);
    }

    private static Latency.Distribution distribution(String name) {
        requireOneOf("--latency-dist", name, List.of("constant", "uniform", "exponential"));
        return Latency.Distribution.valueOf(name.toUpperCase(Locale.ROOT));
    }

    private static Set<Requirement> requirements(List<String> names) {
        names.forEach(name -> requireOneOf("--require", name, Requirement.names()));
        return Requirement.named(names);
    }

    private static double availability(String text) {
        double fraction;
        try {
            fraction = text.equals("total") ? 1 : Double.parseDouble(text);
        } catch (NumberFormatException e) {
            fraction = Double.NaN;
        }
        require(fraction >= 0 && fraction <= 1, "--availability", text,
                "must be either 'total' or a number between 0 and 1.");
        return fraction;
    }

    private static List<String> split(Object names) {
        return Stream.of(((String) names).split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }
}

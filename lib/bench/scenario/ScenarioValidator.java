package bench.scenario;

import module java.base;
import bench.base.text.Nouns;
import bench.check.RequestExpectation;
import bench.history.Op;
import bench.history.format.Edn;
import bench.history.format.Keyword;
import bench.net.Service;
import bench.net.nemesis.Fates.Mishap;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.Settings;
import bench.workload.Workload;

/**
 * Finds names and values in the steps of a scenario that its test does not have. A run would do nothing with them, and
 * look valid. Each complaint is an {@link IllegalArgumentException}.
 */
public final class ScenarioValidator {

    private static final int MAX_NAMED = 10;

    private final String workload;
    private final Settings settings;

    /** An example of each operation with its value, such as {@code broadcast 7}, by its name. */
    private final Map<String, String> examples = new LinkedHashMap<>();

    ScenarioValidator(TestOptions options) {
        workload = options.workload();
        settings = options.settings();
        options.namedWorkload()
                .map(Workload::operations)
                .orElse(List.of())
                .forEach(type -> examples.put(type.name(), type.name() + " " + type.example()));
    }

    List<String> nodes() {
        return settings.nodes();
    }

    void check(Plan.Call call) {
        List<String> nodes = settings.nodes();
        require("node", call.node(), nodes);
        int clients = (settings.concurrency() + nodes.size() - 1 - nodes.indexOf(call.node())) / nodes.size();
        if (call.worker() >= clients) {
            throw new IllegalArgumentException(
                    "%s has %s: --concurrency sets the number".formatted(call.node(), Nouns.count(clients, "client")));
        }
        String f = call.invocation().f();
        if (f.equals(RequestExpectation.REQUEST)) {
            return;
        }
        if (!examples.containsKey(f)) {
            throw new IllegalArgumentException(
                    "there is no operation "
                            + f
                            + (examples.isEmpty()
                                    ? ""
                                    : "; " + workload + " has " + String.join(" and ", examples.values()))
                            + ". A request of your own is written in "
                            + "JSON, as in "
                            + call.node()
                            + " {\"type\":\""
                            + f
                            + "\"}");
        }
        call.invocation().flags().forEach(flag -> require("flag", flag, Op.FLAGS));
        Object example = Edn.read(examples.get(f).substring(f.length() + 1));
        String wrong =
                example != null && call.invocation().value() == null
                        ? f + " needs a value"
                        : mismatch("the value", example, call.invocation().value());
        if (wrong != null) {
            throw new IllegalArgumentException(wrong + ", as in " + examples.get(f));
        }
    }

    void check(Plan.FaultChange fault) {
        fault.target().nodes().forEach(node -> require("node", node, settings.nodes()));
    }

    void check(Mishap mishap) {
        List<String> all = Stream.concat(settings.nodes().stream(), Service.NAMES.stream()).toList();
        require("node", mishap.src(), all);
        require("node", mishap.dest(), all);
    }

    private static void require(String what, Object name, List<String> all) {
        if (!all.contains(name)) {
            throw new IllegalArgumentException(
                    "there is no %s %s, only %s"
                            .formatted(
                                    what,
                                    name,
                                    all.size() <= MAX_NAMED
                                            ? String.join(", ", all)
                                            : all.getFirst() + " to " + all.getLast()));
        }
    }

    /** What is wrong with a value; null if it is like the example. Lists of lists, or of one item, may be longer. */
    private static String mismatch(String what, Object example, Object value) {
        return switch (example) {
            case null -> null;
            case Keyword word -> word.equals(value) ? null : what + " must begin with " + word;
            case List<?> items when value instanceof List<?> given ->
                    hasAnyLength(items)
                            ? first(given.stream().map(each -> unlikeAll(items, each)))
                            : inParts(items, given);
            case List<?> _ -> what + " must be a list";
            case String _ -> value == null || value instanceof String ? null : what + " must be a string";
            default -> value == null || value instanceof Long ? null : what + " must be a whole number";
        };
    }

    /** Whether a list like this example may be longer or shorter: steps, or keys, but no pair of key and value. */
    public static boolean hasAnyLength(List<?> example) {
        return example.size() == 1 || example.stream().allMatch(List.class::isInstance);
    }

    /** What is wrong with an item that may be like any of these examples: with the one that begins like it, if any. */
    private static String unlikeAll(List<?> examples, Object item) {
        List<?> alike = examples.stream().filter(example -> isOfSameKind(example, item)).toList();
        List<String> wrong =
                (alike.isEmpty() ? examples : alike)
                        .stream()
                                .map(example ->
                                        mismatch(
                                                example instanceof List<?> ? "a micro-operation" : "a key",
                                                example,
                                                item))
                                .toList();
        return wrong.stream().anyMatch(Objects::isNull) ? null : wrong.getFirst();
    }

    private static boolean isOfSameKind(Object example, Object item) {
        return example instanceof List<?> step && item instanceof List<?> given && given.indexOf(step.getFirst()) == 0;
    }

    /** The same for a pair of key and value, or for a step, which has its kind in front of them. */
    private static String inParts(List<?> example, List<?> given) {
        List<String> names = List.of("a micro-operation", "a key", "a value").subList(3 - example.size(), 3);
        return given.size() != example.size()
                ? Edn.write(given) + " should have " + example.size() + " parts"
                : first(
                        IntStream.range(0, given.size())
                                .mapToObj(i -> mismatch(names.get(i), example.get(i), given.get(i))));
    }

    private static String first(Stream<String> mistakes) {
        return mistakes.filter(Objects::nonNull).findFirst().orElse(null);
    }
}

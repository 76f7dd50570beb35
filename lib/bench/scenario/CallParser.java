package bench.scenario;

import module java.base;
import bench.history.format.Edn;
import bench.history.format.Keyword;
import bench.run.Plan;
import bench.workload.generator.Invocation;

/**
 * Parses the step of a scenario in which a client calls a node. The step has an operation of the workload with a value
 * in EDN, as in {@code n0 broadcast 7}, or a request in JSON, as in {@code n0 {"type":"read"}}.
 */
final class CallParser {

    /** A client: "n0" is the first client of n0, and "n0/1" is its second. */
    private static final Pattern CLIENT = Pattern.compile("(?<node>.+?)(?:/(?<index>[0-9]{1,4}))?");

    /** A flag of an operation, such as ":final?". */
    private static final String FLAG = ":?[a-z-]+\\?";

    /** The value of an operation. The negative lookahead keeps a flag from being taken for the value. */
    private static final String OPTIONAL_VALUE = "(?:\\s+(?!" + FLAG + "(?:\\s|$))(?<value>.*?))?";

    private static final String OPTIONAL_FLAGS = "(?<flags>(?:\\s+" + FLAG + ")*)";

    /** An operation, such as "read nil :final?". */
    private static final Pattern OPERATION = Pattern.compile("(?<name>\\S+)" + OPTIONAL_VALUE + OPTIONAL_FLAGS);

    private CallParser() {}

    /**
     * Parses a client, such as "n0/1", and its operation.
     *
     * @throws IllegalArgumentException if either is malformed, with a message for the user
     */
    static Plan.Call parse(long nanos, String clientName, String text) {
        Matcher client = CLIENT.matcher(clientName);
        if (!client.matches()) {
            throw malformedOperation();
        }
        int clientIndex = client.group("index") == null ? 0 : Integer.parseInt(client.group("index"));
        Invocation invocation = text.startsWith("{") ? RequestStep.read(text) : parseOperation(text);
        return new Plan.Call(nanos, client.group("node"), clientIndex, invocation);
    }

    private static Invocation parseOperation(String text) {
        Matcher operation = OPERATION.matcher(text);
        if (!operation.matches()) {
            throw malformedOperation();
        }
        List<String> flags = parseFlags(operation.group("flags"));
        return new Invocation(operation.group("name"), parseValue(operation.group("value")), flags);
    }

    /** Splits a text such as " :final?" into flags, and removes their colons. */
    private static List<String> parseFlags(String text) {
        String[] words = text.strip().split("\\s+");
        return Stream.of(words).filter(word -> !word.isEmpty()).map(word -> word.replace(":", "")).toList();
    }

    private static IllegalArgumentException malformedOperation() {
        return new IllegalArgumentException("an operation is \"NODE OPERATION VALUE\"");
    }

    /** Parses the EDN value of an operation. Returns null if there is none. */
    private static Object parseValue(String text) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        Object value = Edn.readWithinLimits(text);
        return value instanceof List<?> items ? items.stream().map(CallParser::withKeyword).toList() : value;
    }

    /**
     * Turns a micro-operation such as {@code ["r" 1 nil]} into {@code [:r 1 nil]}, and leaves other items as they are.
     * People copy transactions from JSON, which has no keywords.
     */
    private static Object withKeyword(Object item) {
        if (!(item instanceof List<?> parts) || parts.isEmpty()) {
            return item;
        }
        List<Object> microOperation = new ArrayList<>(parts);
        if (microOperation.getFirst() instanceof String function) {
            microOperation.set(0, Keyword.of(function));
        }
        return microOperation;
    }
}

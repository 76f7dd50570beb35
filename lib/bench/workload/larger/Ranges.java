package bench.workload.larger;

import module java.base;
import bench.base.text.Nouns;

/**
 * The sizes up to which a search tests the nodes of a workload, and what they are called.
 *
 * @param ends      the largest size in each dimension that the workload has
 * @param container what one key is, such as a log
 * @param item      what one write adds to it, such as a message
 */
public record Ranges(Sizes ends, String container, String item) {

    /** A little beyond 1,000 and 1,024, the usual capacities of a queue, a page or a segment. */
    private static final int MAX_WRITES = 1_100;

    /** Beyond caches of 500 and 512 entries. */
    private static final int MAX_KEYS = 550;

    /** Ten times the official length, and more steps than an int has bits. */
    private static final int MAX_TXN_LENGTH = 40;

    /** One request at work, and several that wait for it. */
    private static final int MAX_OVERLAP = 4;

    /** Long enough for other requests to come in between, and too short for any timeout. */
    private static final int MAX_SERVICE_LATENCY_MILLIS = 5;

    private static final List<String> NUMERALS = List.of("no", "one", "two", "three", "four");

    public static final Ranges NONE = new Ranges(Sizes.NONE, "", "");

    /** For nodes that store nothing for their clients. */
    public static final Ranges STATELESS =
            NONE.with(Dimension.OVERLAP, MAX_OVERLAP).with(Dimension.SERVICE_LATENCY, MAX_SERVICE_LATENCY_MILLIS);

    public static Ranges of(String container, String item) {
        return new Ranges(STATELESS.ends, container, item).with(Dimension.KEY_WRITES, MAX_WRITES);
    }

    /** For nodes that go on taking writes while they are isolated. */
    public Ranges withBacklog() {
        return with(Dimension.BACKLOG, MAX_WRITES);
    }

    public Ranges withKeys() {
        return with(Dimension.KEYS, MAX_KEYS);
    }

    public Ranges withTransactions() {
        return withKeys().with(Dimension.TXN_LENGTH, MAX_TXN_LENGTH);
    }

    public Ranges without(Dimension dimension) {
        return with(dimension, 0);
    }

    private Ranges with(Dimension dimension, int end) {
        return new Ranges(ends.with(dimension, end), container, item);
    }

    /** The sizes of many runs, such as "4 requests at once on a node, logs of 1,100 messages". */
    public String describeRuns(Sizes sizes) {
        return sizes.dimensions()
                .filter(ends::has)
                .map(each -> ofRuns(each, sizes.get(each)))
                .collect(Collectors.joining(", "));
    }

    /** The sizes of one run, such as "two clients on one node and a log of 21 messages". Empty if it has none. */
    public Optional<String> describeRun(Sizes sizes) {
        List<String> parts = sizes.dimensions().filter(ends::has).map(each -> ofRun(each, sizes.get(each))).toList();
        return parts.isEmpty() ? Optional.empty() : Optional.of(Nouns.list(parts));
    }

    private String ofRuns(Dimension dimension, int size) {
        return switch (dimension) {
            case OVERLAP -> Nouns.count(size, "request") + " at once on a node";
            case KEY_WRITES -> container + "s of " + Nouns.count(size, item);
            case BACKLOG -> Nouns.count(size, "write") + " on one node during a partition";
            case KEYS -> Nouns.count(size, "key");
            case TXN_LENGTH -> "transactions of " + Nouns.count(size, "micro-operation");
            case SERVICE_LATENCY -> "services that answer after " + size + " ms";
        };
    }

    private String ofRun(Dimension dimension, int size) {
        return switch (dimension) {
            case OVERLAP -> (size < NUMERALS.size() ? NUMERALS.get(size) : size) + " clients on one node";
            case KEY_WRITES -> "a " + container + " of " + Nouns.count(size, item);
            case TXN_LENGTH -> "a transaction of " + Nouns.count(size, "micro-operation");
            case BACKLOG, KEYS, SERVICE_LATENCY -> ofRuns(dimension, size);
        };
    }
}

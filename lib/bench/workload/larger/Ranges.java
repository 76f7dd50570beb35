package bench.workload.larger;

import module java.base;
import bench.base.text.Nouns;

/**
 * How large a search may make the runs of one workload, in each {@link Dimension}. It also has the workload's words for
 * describing such sizes to the user, as in "logs of 1,100 messages".
 *
 * @param maxSizes the largest size in each dimension; 0 for a dimension that the workload lacks
 * @param container the noun for what one key holds, such as "log"
 * @param item the noun for what one write adds to it, such as "message"
 */
public record Ranges(Sizes maxSizes, String container, String item) {

    /** A little beyond 1,000 and 1,024, the usual capacities of a queue, a page or a segment. */
    private static final int MAX_WRITES = 1_100;

    /** Beyond caches of 500 and 512 entries. */
    private static final int MAX_KEYS = 550;

    /** Ten times the official length, and more micro-operations than an int has bits. */
    private static final int MAX_TXN_LENGTH = 40;

    /** One request that is being handled, and several that wait for it. */
    private static final int MAX_OVERLAP = 4;

    /** Long enough for other requests to come in between, and too short for any timeout. */
    private static final int MAX_SERVICE_LATENCY_MILLIS = 5;

    /** The small numbers that are spelled out. The number is the index. */
    private static final List<String> NUMERALS = List.of("no", "one", "two", "three", "four");

    /** The ranges of a workload that has no larger runs. */
    public static final Ranges NONE = new Ranges(Sizes.NONE, "", "");

    /** The ranges of a workload whose nodes store nothing for their clients. */
    public static final Ranges STATELESS =
            NONE.with(Dimension.OVERLAP, MAX_OVERLAP).with(Dimension.SERVICE_LATENCY, MAX_SERVICE_LATENCY_MILLIS);

    /** Returns the basic ranges of a workload that stores data: {@link #STATELESS}, plus many writes to one key. */
    public static Ranges of(String container, String item) {
        return new Ranges(STATELESS.maxSizes, container, item).with(Dimension.KEY_WRITES, MAX_WRITES);
    }

    /** Adds many writes during one partition, for nodes that go on accepting writes while they are isolated. */
    public Ranges withBacklog() {
        return with(Dimension.BACKLOG, MAX_WRITES);
    }

    /** Adds many keys. */
    public Ranges withKeys() {
        return with(Dimension.KEYS, MAX_KEYS);
    }

    /** Adds many keys and long transactions. */
    public Ranges withTransactions() {
        return withKeys().with(Dimension.TXN_LENGTH, MAX_TXN_LENGTH);
    }

    public Ranges without(Dimension dimension) {
        return with(dimension, 0);
    }

    private Ranges with(Dimension dimension, int maxSize) {
        return new Ranges(maxSizes.with(dimension, maxSize), container, item);
    }

    /** Describes the sizes of many runs, as in "4 requests at once on a node, logs of 1,100 messages". */
    public String describeRuns(Sizes sizes) {
        return String.join(", ", phrases(sizes, this::phraseForManyRuns));
    }

    /**
     * Describes the sizes of one run, as in "two clients on one node and a log of 21 messages". Empty if there is no
     * size in any of this workload's dimensions.
     */
    public Optional<String> describeRun(Sizes sizes) {
        List<String> phrases = phrases(sizes, this::phraseForOneRun);
        return phrases.isEmpty() ? Optional.empty() : Optional.of(Nouns.list(phrases));
    }

    /** Returns a phrase for each size whose dimension this workload has. */
    private List<String> phrases(Sizes sizes, BiFunction<Dimension, Integer, String> toPhrase) {
        return sizes.dimensions()
                .filter(maxSizes::has)
                .map(dimension -> toPhrase.apply(dimension, sizes.get(dimension)))
                .toList();
    }

    private String phraseForManyRuns(Dimension dimension, int size) {
        return switch (dimension) {
            case OVERLAP -> Nouns.count(size, "request") + " at once on a node";
            case KEY_WRITES -> container + "s of " + Nouns.count(size, item);
            case BACKLOG -> Nouns.count(size, "write") + " on one node during a partition";
            case KEYS -> Nouns.count(size, "key");
            case TXN_LENGTH -> "transactions of " + Nouns.count(size, "micro-operation");
            case SERVICE_LATENCY -> "services that answer after " + size + " ms";
        };
    }

    private String phraseForOneRun(Dimension dimension, int size) {
        return switch (dimension) {
            case OVERLAP -> spellOut(size) + " clients on one node";
            case KEY_WRITES -> "a " + container + " of " + Nouns.count(size, item);
            case TXN_LENGTH -> "a transaction of " + Nouns.count(size, "micro-operation");
            case BACKLOG, KEYS, SERVICE_LATENCY -> phraseForManyRuns(dimension, size);
        };
    }

    private static String spellOut(int number) {
        return number < NUMERALS.size() ? NUMERALS.get(number) : Integer.toString(number);
    }
}

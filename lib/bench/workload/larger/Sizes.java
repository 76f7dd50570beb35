package bench.workload.larger;

import module java.base;

/**
 * How large a run was, or may be, in each {@link Dimension}: for example, 3 requests at once and 500 keys.
 *
 * @param values the size in each dimension. A missing entry means the same as 0: the dimension does not apply
 */
public record Sizes(Map<Dimension, Integer> values) {

    public static final Sizes NONE = new Sizes(Map.of());

    /**
     * Even an ordinary run has this many writes, keys, or micro-operations in a transaction. A size up to this count
     * therefore does not explain a failure.
     */
    private static final int ORDINARY_COUNT = 4;

    /** Returns the size in this dimension, or 0 if there is none. */
    public int get(Dimension dimension) {
        return values.getOrDefault(dimension, 0);
    }

    public boolean has(Dimension dimension) {
        return get(dimension) > 0;
    }

    /** Returns the dimensions that have a size, in the order of their declaration. */
    public Stream<Dimension> dimensions() {
        return Stream.of(Dimension.values()).filter(this::has);
    }

    public Sizes with(Dimension dimension, int size) {
        Map<Dimension, Integer> changed = new HashMap<>(values);
        changed.put(dimension, size);
        return new Sizes(Map.copyOf(changed));
    }

    /** Returns the sizes in those dimensions that pass the filter. */
    public Sizes filterDimensions(Predicate<Dimension> isKept) {
        Stream<Dimension> kept = dimensions().filter(isKept);
        return new Sizes(kept.collect(Collectors.toUnmodifiableMap(Function.identity(), this::get)));
    }

    /** Returns the sizes that are large enough for a failure to depend on them, and so are worth reporting. */
    public Sizes notable() {
        return filterDimensions(dimension -> get(dimension) > largestOrdinarySize(dimension));
    }

    private int largestOrdinarySize(Dimension dimension) {
        return switch (dimension) {
            case OVERLAP -> 1;
            // A backlog consists of writes, so they need no mention of their own unless there are more.
            case KEY_WRITES -> Math.max(ORDINARY_COUNT, get(Dimension.BACKLOG));
            case BACKLOG, KEYS, TXN_LENGTH -> ORDINARY_COUNT;
            case SERVICE_LATENCY -> 0;
        };
    }

    /** Returns the larger of the two sizes in each dimension. */
    public Sizes max(Sizes other) {
        Map<Dimension, Integer> larger = new HashMap<>(values);
        other.values.forEach((dimension, size) -> larger.merge(dimension, size, Math::max));
        return new Sizes(Map.copyOf(larger));
    }
}

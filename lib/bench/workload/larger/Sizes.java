package bench.workload.larger;

import module java.base;

/** A number for some dimensions: how large a run may be, or how large it was. */
public record Sizes(Map<Dimension, Integer> values) {

    public static final Sizes NONE = new Sizes(Map.of());

    /** Any run has this many writes, keys, and steps of a transaction. */
    private static final int FEW = 4;

    /** 0 for a dimension that it does not have. */
    public int get(Dimension dimension) {
        return values.getOrDefault(dimension, 0);
    }

    public boolean has(Dimension dimension) {
        return get(dimension) > 0;
    }

    /** Those that it has, in the order of their declaration. */
    public Stream<Dimension> dimensions() {
        return Stream.of(Dimension.values()).filter(this::has);
    }

    public Sizes with(Dimension dimension, int size) {
        Map<Dimension, Integer> changed = new HashMap<>(values);
        changed.put(dimension, size);
        return new Sizes(Map.copyOf(changed));
    }

    public Sizes only(Predicate<Dimension> isKept) {
        return new Sizes(dimensions().filter(isKept).collect(Collectors.toUnmodifiableMap(each -> each, this::get)));
    }

    /** Those that a failure may depend on. A backlog stands for the writes that it consists of. */
    public Sizes notable() {
        return only(dimension ->
                get(dimension)
                        > switch (dimension) {
                            case OVERLAP -> 1;
                            case KEY_WRITES -> Math.max(FEW, get(Dimension.BACKLOG));
                            case BACKLOG, KEYS, TXN_LENGTH -> FEW;
                            case SERVICE_LATENCY -> 0;
                        });
    }

    /** The larger size in each dimension. */
    public Sizes max(Sizes other) {
        Map<Dimension, Integer> larger = new HashMap<>(values);
        other.values.forEach((dimension, size) -> larger.merge(dimension, size, Math::max));
        return new Sizes(Map.copyOf(larger));
    }
}

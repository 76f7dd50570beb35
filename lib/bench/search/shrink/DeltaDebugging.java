package bench.search.shrink;

import module java.base;
import bench.run.TestOptions;

/**
 * Removes as many elements from a list as possible, by Zeller's delta debugging. It first tries to remove all elements
 * at once, then each half, then each quarter, and so on down to single elements.
 *
 * <p>The caller owns the list, and changes it in {@code attempt}.
 *
 * @param remaining supplies the elements that are left at the moment
 * @param without returns the candidate that does without a group of elements
 * @param attempt tries a candidate, and returns whether it was adopted, so that its group is now gone
 * @param isOver whether to stop trying
 */
record DeltaDebugging<T>(
        Supplier<List<T>> remaining,
        Function<List<T>, TestOptions> without,
        Predicate<TestOptions> attempt,
        BooleanSupplier isOver) {

    /** A group of neighbours: up to {@code size} elements, from the index {@code start} on. */
    private record Group(int size, int start) {

        /** Returns the next group of this size, or else the first of half the size. After size 1 comes size 0. */
        Group next(int elementCount) {
            if (start + size < elementCount) {
                return new Group(size, start + size);
            }
            return new Group(size == 1 ? 0 : Math.ceilDiv(size, 2), 0);
        }
    }

    private record Removal(Group group, TestOptions candidate) {}

    void reduce(Lookahead lookahead) {
        Optional<Group> next = Optional.of(new Group(remaining.get().size(), 0));
        while (next.isPresent()) {
            next = removeOneGroup(next.get(), lookahead); // the following elements then move up to the same index
        }
    }

    /** Tries the groups in order, beginning with this one, and returns the first that could be removed. */
    private Optional<Group> removeOneGroup(Group first, Lookahead lookahead) {
        List<T> elements = remaining.get();
        Stream<Removal> removals =
                Stream.iterate(first, group -> group.size() > 0, group -> group.next(elements.size()))
                        .filter(group -> group.start() < elements.size())
                        .map(group -> removalOf(group, elements));
        return lookahead
                .over(removals, Removal::candidate)
                .takeWhile(_ -> !isOver.getAsBoolean())
                .filter(removal -> attempt.test(removal.candidate()))
                .map(Removal::group)
                .findFirst();
    }

    private Removal removalOf(Group group, List<T> elements) {
        int end = Math.min(elements.size(), group.start() + group.size());
        return new Removal(group, without.apply(elements.subList(group.start(), end)));
    }
}

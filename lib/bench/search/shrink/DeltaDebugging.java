package bench.search.shrink;

import module java.base;

/**
 * Removes as many elements from a list as possible, by Zeller's delta debugging. It first tries to remove all elements
 * at once, then each half, then each quarter, and so on down to single elements.
 */
final class DeltaDebugging {

    private DeltaDebugging() {}

    /**
     * Makes one pass for each size of group. The caller owns the list, and changes it in {@code tryRemove}.
     *
     * @param remaining supplies the elements that are left at the moment
     * @param tryRemove tries to do without a group of elements, and returns whether the group is now gone
     * @param isOver whether to stop trying
     */
    static <T> void reduce(Supplier<List<T>> remaining, Predicate<List<T>> tryRemove, BooleanSupplier isOver) {
        int groupSize = remaining.get().size();
        while (groupSize >= 1) {
            removeGroups(groupSize, remaining, tryRemove, isOver);
            // The pass over single elements is the last one: a size of 0 ends the loop.
            groupSize = groupSize == 1 ? 0 : Math.ceilDiv(groupSize, 2);
        }
    }

    /** Goes through the list once, and tries to remove each group of this many neighbouring elements. */
    private static <T> void removeGroups(
            int groupSize, Supplier<List<T>> remaining, Predicate<List<T>> tryRemove, BooleanSupplier isOver) {
        List<T> elements = remaining.get();
        int start = 0;
        while (start < elements.size() && !isOver.getAsBoolean()) {
            List<T> group = elements.subList(start, Math.min(elements.size(), start + groupSize));
            boolean isRemoved = tryRemove.test(group);
            if (isRemoved) {
                elements = remaining.get(); // the next group has moved up to the same index
            } else {
                start += groupSize;
            }
        }
    }
}

package bench.search.shrink;

import module java.base;

/** Leaves out ever smaller groups of things, down to single ones (Zeller's delta debugging). */
final class DeltaDebugging {

    private DeltaDebugging() {}

    /**
     * @param things    those that are left at the moment
     * @param leavesOut tries to do without a group, and returns whether the group is now gone
     */
    static <T> void reduce(Supplier<List<T>> things, Predicate<List<T>> leavesOut, BooleanSupplier isOver) {
        for (int size = things.get().size(); size >= 1; size = size == 1 ? 0 : Math.ceilDiv(size, 2)) {
            List<T> all = things.get();
            for (int from = 0; from < all.size() && !isOver.getAsBoolean(); ) {
                if (leavesOut.test(all.subList(from, Math.min(all.size(), from + size)))) {
                    all = things.get();
                } else {
                    from += size;
                }
            }
        }
    }
}

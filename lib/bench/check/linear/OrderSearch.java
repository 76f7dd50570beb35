package bench.check.linear;

import module java.base;
import bench.check.Status;
import bench.history.History;
import bench.history.Op;

/**
 * Searches for an order of the operations on one object, by just-in-time linearization (Lowe, Testing for
 * linearizability, 2016). It walks through the history with the set of all situations that the object may be in.
 * Operations take effect as late as possible, that is, when one of them returns.
 *
 * <p>An operation that never ended may take effect at any time after its invocation, or not at all.
 */
public final class OrderSearch {

    /** The most operations open at once, because each one is a bit in a situation. */
    private static final int SLOTS = Long.SIZE;

    private final History history;
    private final Function<Op, Effect> effectOf;
    private final long budget;

    /** How many situations the search has looked at. */
    private long steps;

    private final Effect[] calls = new Effect[SLOTS];

    /** The slots in use. Operations that never ended keep theirs for good. */
    private long open = 0;

    private long crashed = 0;
    private List<Situation> situations;

    /**
     * How the search ended.
     *
     * @param stuckAt the operation at which it was stuck or gave up; null if the history is valid
     * @param previous the operation that succeeded last before that one
     * @param lastStates if the history is invalid, the states in which that operation could have had its turn
     */
    public record Result(Status valid, Op stuckAt, Op previous, List<Object> lastStates, long steps) {}

    /** A possible state of the object, and the open operations that have taken effect in that case. */
    private record Situation(Object value, long done) {

        boolean has(int slot) {
            return (done >>> slot & 1) == 1;
        }

        Situation after(Effect call, int slot) {
            return new Situation(call.result(value), done | 1L << slot);
        }

        Situation without(int slot) {
            return new Situation(value, done & ~(1L << slot));
        }
    }

    /**
     * Prepares one search.
     *
     * @param effectOf returns the effect of an invocation
     * @param budget the number of steps after which to give up
     */
    public OrderSearch(History history, Object initial, Function<Op, Effect> effectOf, long budget) {
        this.history = history;
        this.situations = List.of(new Situation(initial, 0));
        this.effectOf = effectOf;
        this.budget = budget;
    }

    /**
     * @param ops the invocations and completions of the operations on the object, in order
     * @param isNeeded whether an invocation may belong to an order. That is never true of a failed one
     */
    public Result run(List<Op> ops, Predicate<Op> isNeeded) {
        Map<Integer, Integer> slots = new HashMap<>();
        Op previous = null;
        for (Op op : ops) {
            if (op.isInvoke() && isNeeded.test(op)) {
                if (Long.bitCount(open) == SLOTS) {
                    return unknown(op, previous);
                }
                slots.put(op.index(), begin(op));
            } else if (op.isOk()) {
                Integer slot = slots.remove(history.invocationOf(op).index());
                if (slot != null) {
                    List<Situation> reached = reach(slot);
                    if (steps > budget) {
                        return unknown(op, previous);
                    }
                    end(slot, reached);
                    if (situations.isEmpty()) {
                        List<Object> lastStates = reached.stream().map(Situation::value).distinct().toList();
                        return new Result(Status.INVALID, op, previous, lastStates, steps);
                    }
                }
                previous = op;
            }
        }
        return new Result(Status.VALID, null, null, List.of(), steps);
    }

    private int begin(Op invocation) {
        int slot = Long.numberOfTrailingZeros(~open);
        calls[slot] = effectOf.apply(invocation);
        open |= 1L << slot;
        if (!history.completionOf(invocation).isOk()) {
            crashed |= 1L << slot;
        }
        situations = situations.stream().map(this::withReads).toList();
        return slot;
    }

    /** Lets every open read take effect that can. A read changes nothing, so waiting has no benefit. */
    private Situation withReads(Situation situation) {
        Situation settled = situation;
        for (int slot : slotsIn(open & ~situation.done())) {
            if (calls[slot].isRead() && calls[slot].canFollow(situation.value())) {
                settled = settled.after(calls[slot], slot);
            }
        }
        return settled;
    }

    private static int[] slotsIn(long set) {
        int[] slots = new int[Long.bitCount(set)];
        for (int i = 0; i < slots.length; i++, set &= set - 1) {
            slots[i] = Long.numberOfTrailingZeros(set);
        }
        return slots;
    }

    /**
     * All situations that the open operations can lead to, up to the moment when the operation in this slot takes
     * effect. If two situations differ only in the never-ended operations that they used, the one that used more is
     * dropped: the other can do the same and has more left to try. Situations that used the fewest come first, so the
     * others are dropped at once.
     */
    private List<Situation> reach(int slot) {
        List<Situation> reached = new ArrayList<>();
        Map<Situation, List<Situation>> alike = new HashMap<>();
        Queue<Situation> next =
                new PriorityQueue<>(Comparator.comparing(situation -> Long.bitCount(situation.done() & crashed)));
        next.addAll(situations);
        while (!next.isEmpty() && ++steps <= budget) {
            Situation situation = next.remove();
            List<Situation> others =
                    alike.computeIfAbsent(
                            new Situation(situation.value(), situation.done() & ~crashed), _ -> new ArrayList<>(1));
            if (others.stream().anyMatch(other -> (other.done() & ~situation.done()) == 0)) {
                continue;
            }
            others.add(situation);
            reached.add(situation);
            if (situation.has(slot)) {
                continue;
            }
            for (int other : slotsIn(open & ~situation.done())) {
                if (calls[other].canFollow(situation.value()) && isWorthTrying(other, situation)) {
                    next.add(withReads(situation.after(calls[other], other)));
                }
            }
        }
        return reached;
    }

    /** An operation that never ended is worth trying if another can see its effect; of several alike, one is. */
    private boolean isWorthTrying(int slot, Situation situation) {
        if ((crashed >>> slot & 1) == 0) {
            return true;
        }
        Object value = calls[slot].result(situation.value());
        boolean isSeen = false;
        for (int other : slotsIn(open & ~situation.done())) {
            if (other < slot && (crashed >>> other & 1) == 1 && calls[other].equals(calls[slot])) {
                return false;
            }
            isSeen |= calls[other].isObserver() && calls[other].canFollow(value);
        }
        return isSeen;
    }

    /** Keeps the situations in which this slot's operation has taken effect, and frees the slot. */
    private void end(int slot, List<Situation> reached) {
        situations =
                reached.stream()
                        .filter(situation -> situation.has(slot))
                        .map(situation -> situation.without(slot))
                        .toList();
        open &= ~(1L << slot);
    }

    private Result unknown(Op op, Op previous) {
        return new Result(Status.UNKNOWN, op, previous, List.of(), steps);
    }
}

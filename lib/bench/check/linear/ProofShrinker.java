package bench.check.linear;

import module java.base;
import bench.check.Status;
import bench.history.History;
import bench.history.Op;

/**
 * Reduces the history of a register that no order explains to the few operations that prove it. A read may be left out,
 * and so may a write whose value no remaining operation has seen: either makes an order easier to find. So if no order
 * explains the rest, none explains the whole.
 */
final class ProofShrinker {

    /** Search steps for each trial. A trial that takes longer counts as explained, so its operations stay. */
    private static final long TRIAL_BUDGET = 20_000;

    private final History history;

    /** The completion that no order explains. */
    private final Op stuck;

    /** The remaining invocations, including that of {@link #stuck}. */
    private List<Op> calls;

    private ProofShrinker(History history, List<Op> ops, Op stuck) {
        this.history = history;
        this.stuck = stuck;
        this.calls =
                ops.stream()
                        .filter(op -> op.isInvoke() && op.index() < stuck.index())
                        .filter(op -> !history.completionOf(op).isFail())
                        .toList();
    }

    /**
     * Returns the completions of the operations that the proof needs.
     *
     * @param ops all invocations and completions on the key
     * @param stuck the completion at which the search has found no order
     * @param shortEnough a proof with at most this many operations keeps its beginning
     */
    static List<Op> shrink(History history, List<Op> ops, Op stuck, int shortEnough) {
        ProofShrinker shrinker = new ProofShrinker(history, ops, stuck);
        shrinker.dropUnneededCalls();
        if (shrinker.calls.size() > shortEnough) {
            shrinker.dropCallsBeforeLoneWrite();
            shrinker.dropUnneededCalls();
        }
        return shrinker.calls.stream().map(history::completionOf).toList();
    }

    /** Tries to leave out each call. That is repeated, because a write may go once the read that saw it is gone. */
    private void dropUnneededCalls() {
        int sizeBefore;
        do {
            sizeBefore = calls.size();
            List.copyOf(calls).forEach(this::tryWithout);
        } while (calls.size() < sizeBefore);
    }

    private void tryWithout(Op call) {
        List<Op> rest = calls.stream().filter(other -> other != call).toList();
        if (rest.stream().noneMatch(other -> hasSeen(other, call))) {
            keepIfUnexplained(rest);
        }
    }

    /** Whether one operation depends on the value that another one wrote. */
    private boolean hasSeen(Op observer, Op writer) {
        Object written = RegisterCall.of(history, writer).left();
        return written != null && written.equals(RegisterCall.of(history, observer).found());
    }

    /** After a write that overlaps no other successful operation, the successful ones before it do not matter. */
    private void dropCallsBeforeLoneWrite() {
        Optional<Op> lastLoneWrite = calls.reversed().stream().filter(this::isLoneWrite).findFirst();
        if (lastLoneWrite.isPresent()) {
            int writeIndex = lastLoneWrite.get().index();
            keepIfUnexplained(
                    calls.stream().filter(call -> call.index() >= writeIndex || !hasSucceeded(call)).toList());
        }
    }

    private boolean isLoneWrite(Op call) {
        if (!call.f().equals("write") || !hasSucceeded(call)) {
            return false;
        }
        return calls.stream().noneMatch(other -> other != call && hasSucceeded(other) && overlap(call, other));
    }

    private boolean hasSucceeded(Op call) {
        return history.completionOf(call).isOk();
    }

    private boolean overlap(Op call, Op other) {
        return other.index() < history.completionOf(call).index() && call.index() < history.completionOf(other).index();
    }

    /** Makes these the remaining calls, if no order explains them either. */
    private void keepIfUnexplained(List<Op> candidate) {
        List<Op> events =
                candidate.stream()
                        .flatMap(call -> Stream.of(call, history.completionOf(call)))
                        .distinct()
                        .filter(op -> op.index() <= stuck.index())
                        .sorted(Comparator.comparing(Op::index))
                        .toList();
        OrderSearch.Result trial = RegisterSearch.run(history, events, TRIAL_BUDGET);
        if (trial.valid() == Status.INVALID) {
            calls = candidate;
        }
    }
}

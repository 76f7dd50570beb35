package bench.check.linear;

import module java.base;
import bench.check.Status;
import bench.history.History;
import bench.history.Op;

/**
 * The writes that show why a read or a compare-and-set, the <i>observer</i>, cannot have found its value in a register.
 * For example, 3 is written, then 4 is written, and then a read returns 3. The write of 3 is the only source, and the
 * write of 4 is the overwrite.
 *
 * <p>Each write is given by its completion. A compare-and-set counts as a write of its new value.
 *
 * @param sources   the writes of the value that began before the observer ended and were not refused, in the order of
 *                  their completions
 * @param overwrite a write that began after all sources were acknowledged, and was acknowledged before the observer
 *                  began
 * @param hasRefusals whether any write of the value was refused
 * @param refused   a refused write that would explain the value, if it has taken effect nevertheless
 */
record RelevantWrites(List<Op> sources, Optional<Op> overwrite, boolean hasRefusals, Optional<Op> refused) {

    /** Each refusal that is considered costs a search for an order, so only the likeliest few are. */
    private static final int MAX_SUSPECTS = 5;

    /** The steps of such a search. It takes a small part of the budget of a check. */
    private static final long SEARCH_STEPS = 200_000;

    /**
     * Chooses the relevant writes for one observer.
     *
     * @param observer the observer's completion
     */
    record Finder(History history, Op observer) {

        /**
         * Returns the relevant writes.
         *
         * @param ops   all operations on the key
         * @param proof the operations that the report already shows. An overwrite among them is preferred
         */
        RelevantWrites find(List<Op> ops, List<Op> proof) {
            List<Op> writes = writesBegunInTime(ops);
            List<Op> writesOfValue = writes.stream().filter(this::writesObservedValue).toList();

            List<Op> sources = writesOfValue.stream().filter(write -> !write.isFail()).toList();

            List<Op> overwrites = writes.stream().filter(write -> overwritesAll(write, sources)).toList();
            Optional<Op> overwrite = latestPreferring(proof::contains, overwrites);

            List<Op> refusals = writesOfValue.stream().filter(Op::isFail).toList();
            Optional<Op> refused =
                    suspects(refusals, sources, overwrite).limit(MAX_SUSPECTS).filter(this::explainsValue).findFirst();
            return new RelevantWrites(sources, overwrite, !refusals.isEmpty(), refused);
        }

        /** Returns all other writes that began before the observer ended, in the order of their completions. */
        private List<Op> writesBegunInTime(List<Op> ops) {
            return ops.stream()
                    .filter(op -> op.isInvoke() && op.index() < observer.index())
                    .map(history::completionOf)
                    .filter(end -> !end.equals(observer) && !call(end).isRead())
                    .sorted(Comparator.comparingInt(Op::index))
                    .toList();
        }

        private boolean writesObservedValue(Op write) {
            Object written = call(write).left();
            Object observed = call(observer).found();
            return Objects.equals(written, observed);
        }

        /** Whether a write certainly took effect after all sources, and before the observer. */
        private boolean overwritesAll(Op write, List<Op> sources) {
            if (sources.isEmpty() || !write.isOk() || !precedes(write, observer)) {
                return false;
            }
            return sources.stream().allMatch(source -> source.isOk() && precedes(source, write));
        }

        /** Returns the refused writes that may have put the value into the register, the likeliest first. */
        private Stream<Op> suspects(List<Op> refusals, List<Op> sources, Optional<Op> overwrite) {
            // Without a source, only a refused write can have brought the value.
            if (sources.isEmpty()) {
                return refusals.reversed().stream().sorted(Comparator.comparing(refusal -> !isRealError(refusal)));
            }
            // A source that was not overwritten explains the value better.
            if (overwrite.isEmpty()) {
                return Stream.empty();
            }
            // Correct nodes refuse many writes. So only a real error counts, and only if it is recent enough to have
            // restored the value after the overwrite.
            return refusals.reversed().stream()
                    .filter(refusal -> isRealError(refusal) && !precedes(refusal, overwrite.get()));
        }

        /** Whether the key has an order up to the observer, once the outcome of a refused write counts as unknown. */
        private boolean explainsValue(Op refusal) {
            List<Op> all = new ArrayList<>(history.ops());
            all.set(refusal.index(), refusal.asUnknown());
            History lenient = new History(all);

            Object key = call(observer).key();
            List<Op> ops = lenient.clientOps().filter(op -> Objects.equals(call(op).key(), key)).toList();
            OrderSearch.Result result = RegisterSearch.run(lenient, ops, SEARCH_STEPS);
            return result.valid() == Status.VALID || result.stuckAt().index() > observer.index();
        }

        /** Whether a node failed to serve a write, instead of giving an answer such as "precondition failed". */
        private static boolean isRealError(Op refusal) {
            return !RegisterCall.isNegativeAnswer(refusal);
        }

        /** Returns the latest preferred write, or the latest of all writes if none is preferred. */
        private static Optional<Op> latestPreferring(Predicate<Op> isPreferred, List<Op> writes) {
            for (Op write : writes.reversed()) {
                if (isPreferred.test(write)) {
                    return Optional.of(write);
                }
            }
            return writes.isEmpty() ? Optional.empty() : Optional.of(writes.getLast());
        }

        /** Whether one operation ended before the other began. */
        private boolean precedes(Op end, Op other) {
            return end.index() < history.invocationOf(other).index();
        }

        private RegisterCall call(Op op) {
            return RegisterCall.of(history, history.invocationOf(op));
        }
    }
}

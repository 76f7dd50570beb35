package bench.check.linear;

import module java.base;
import bench.check.Violation.Clients;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Explains why a read or a compare-and-set, the <i>observer</i>, cannot have found its value in a linearizable
 * register: for example, the value had been overwritten, or nobody had begun to write it.
 *
 * <p>The reason is taken from all operations on the key, because a trace shows more than the proof. A compare-and-set
 * counts as a write of the value that it leaves.
 */
final class Contradiction {

    private final History history;
    private final Op observer;

    /** The value that the observer found. */
    private final Object value;

    /** The writes of the value that began before the observer ended and were not refused, ordered by their ends. */
    private final List<Op> sources;

    /** A write that began after all sources were acknowledged, and was acknowledged before the observer began. */
    private final Optional<Op> overwrite;

    /** A refused write of the value, which may have taken effect nevertheless. */
    private final Optional<Op> refused;

    /**
     * @param ops      all operations on the key
     * @param observer the end of the operation that no order explains
     * @param proof    the operations that are shown anyway, and are therefore the best to name
     */
    Contradiction(History history, List<Op> ops, Op observer, List<Op> proof) {
        this.history = history;
        this.observer = observer;
        this.value = call(observer).found();

        List<Op> writes = writesBegunInTime(ops);
        List<Op> writesOfValue = writes.stream().filter(end -> Objects.equals(call(end).left(), value)).toList();
        this.sources = writesOfValue.stream().filter(end -> !end.isFail()).toList();
        this.overwrite = chooseOverwrite(writes, proof); // needs the sources
        this.refused = chooseRefused(writesOfValue); // needs the sources and the overwrite
    }

    /** Returns the ends of all other writes that began before the observer ended, in the order of those ends. */
    private List<Op> writesBegunInTime(List<Op> ops) {
        return ops.stream()
                .filter(op -> op.isInvoke() && op.index() < observer.index())
                .map(history::completionOf)
                .filter(end -> !end.equals(observer) && !call(end).isRead())
                .sorted(Comparator.comparingInt(Op::index))
                .toList();
    }

    /** Returns the latest write that overwrote all sources, preferring those that are part of the proof. */
    private Optional<Op> chooseOverwrite(List<Op> writes, List<Op> proof) {
        List<Op> latestFirst = writes.reversed().stream().filter(this::overwritesSources).toList();
        return latestFirst.stream().max(Comparator.comparing(proof::contains));
    }

    private boolean overwritesSources(Op write) {
        if (sources.isEmpty() || !write.isOk() || !precedes(write, observer)) {
            return false;
        }
        return sources.stream().allMatch(source -> source.isOk() && precedes(source, write));
    }

    /** Returns the latest suspect refusal, preferring real errors to answers such as "precondition failed". */
    private Optional<Op> chooseRefused(List<Op> writesOfValue) {
        List<Op> latestFirst = writesOfValue.reversed().stream().filter(Op::isFail).filter(this::isSuspect).toList();
        return latestFirst.stream().min(Comparator.comparing(RegisterCall::isNegativeAnswer));
    }

    /**
     * Whether a refused write is worth naming. Correct nodes refuse many writes, so if the value has another source,
     * only a real error counts, and only if it did not end before the overwrite began.
     */
    private boolean isSuspect(Op refusal) {
        if (sources.isEmpty()) {
            return true;
        }
        boolean isRecent = overwrite.isPresent() && !precedes(refusal, overwrite.get());
        return isRecent && !RegisterCall.isNegativeAnswer(refusal);
    }

    /** Whether one operation ended before the other began. */
    private boolean precedes(Op end, Op other) {
        return end.index() < history.invocationOf(other).index();
    }

    private RegisterCall call(Op op) {
        return RegisterCall.of(history, history.invocationOf(op));
    }

    /** Returns the writes that the {@link #lines} name. */
    Stream<Op> writes() {
        List<Op> named = new ArrayList<>();
        refused.ifPresent(named::add);
        if (overwrite.isPresent()) {
            named.add(sources.getLast());
            named.add(overwrite.get());
        }
        return named.stream();
    }

    List<String> lines(Clients clients) {
        String which = clients.areTraced() ? "marked" : "last";
        String claim = "The %s %s found %s, but %s.".formatted(which, observer.f(), Json.write(value), reason());
        return refused.isPresent() ? List.of(claim, describeRefusal(refused.get(), clients)) : List.of(claim);
    }

    private String reason() {
        if (overwrite.isPresent()) {
            return "that was overwritten: %s came between %s and this %s"
                    .formatted(name(overwrite.get()), name(sources.getLast()), observer.f());
        }
        if (!sources.isEmpty() || value == null) { // a register begins with null, so that needs no write
            return "no order of the operations on its key explains that";
        }
        boolean observerWritesValue = value.equals(call(observer).left()); // as a cas from 3 to 3 does
        String write = (observerWritesValue ? "other write of " : "write of ") + Json.write(value);
        return refused.isPresent() ? "every " + write + " that had begun was refused" : "no " + write + " had begun";
    }

    private String describeRefusal(Op end, Clients clients) {
        String write = name(end) + " by " + clients.at(end);
        if (end.error() instanceof OpError.Reply(int code, _)) {
            String promise = "Error %d promised that %s would never take effect.".formatted(code, write);
            return promise + " If it still can, reply with error 0, which means that the outcome is unknown.";
        }
        return "Since %s failed, it must not take effect.".formatted(write);
    }

    private String name(Op write) {
        RegisterCall call = call(write);
        return call.isObserver()
                ? "the cas from %s to %s".formatted(Json.write(call.found()), Json.write(call.left()))
                : "the write of " + Json.write(call.left());
    }
}

package bench.check.linear;

import module java.base;
import bench.check.Violation.Clients;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Says why a read or a compare-and-set cannot have found its value. The reason is taken from all operations on the key,
 * because a trace shows more than the proof. A compare-and-set counts as a write of the value that it leaves.
 */
final class Contradiction {

    private final History history;
    private final Op observer;
    private final Object value;

    /** The writes of the value that began in time and were not refused, in the order of their ends. */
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
        List<Op> writes =
                ops.stream()
                        .filter(op -> op.isInvoke() && op.index() < observer.index())
                        .map(history::completionOf)
                        .filter(end -> !end.equals(observer) && !call(end).isRead())
                        .sorted(Comparator.comparingInt(Op::index))
                        .toList();
        List<Op> ofValue = writes.stream().filter(end -> Objects.equals(call(end).left(), value)).toList();
        this.sources = ofValue.stream().filter(end -> !end.isFail()).toList();
        this.overwrite =
                writes.reversed().stream().filter(this::overwritesSources).max(Comparator.comparing(proof::contains));
        this.refused =
                ofValue.reversed().stream()
                        .filter(Op::isFail)
                        .filter(this::isSuspect)
                        .min(Comparator.comparing(RegisterCall::isNegativeAnswer));
    }

    private boolean overwritesSources(Op write) {
        return write.isOk()
                && precedes(write, observer)
                && !sources.isEmpty()
                && sources.stream().allMatch(source -> source.isOk() && precedes(source, write));
    }

    /** Correct nodes refuse many writes. If the value has another source, only a recent error is worth naming. */
    private boolean isSuspect(Op refusal) {
        return sources.isEmpty()
                || overwrite.isPresent()
                        && !precedes(refusal, overwrite.get())
                        && !RegisterCall.isNegativeAnswer(refusal);
    }

    private boolean precedes(Op end, Op other) {
        return end.index() < history.invocationOf(other).index();
    }

    private RegisterCall call(Op op) {
        return RegisterCall.of(history, history.invocationOf(op));
    }

    /** The writes that the {@link #lines} name. */
    Stream<Op> writes() {
        return Stream.concat(refused.stream(), overwrite.stream().flatMap(end -> Stream.of(sources.getLast(), end)));
    }

    List<String> lines(Clients clients) {
        String claim =
                "The %s %s found %s, but %s."
                        .formatted(clients.areTraced() ? "marked" : "last", observer.f(), Json.write(value), reason());
        return refused.map(end -> List.of(claim, refusal(end, clients))).orElse(List.of(claim));
    }

    private String reason() {
        if (overwrite.isPresent()) {
            return "that was overwritten: %s came between %s and this %s"
                    .formatted(name(overwrite.get()), name(sources.getLast()), observer.f());
        }
        if (!sources.isEmpty() || value == null) { // a register begins with null, so that needs no write
            return "no order of the operations on its key explains that";
        }
        String write = (value.equals(call(observer).left()) ? "other write of " : "write of ") + Json.write(value);
        return refused.isPresent() ? "every " + write + " that had begun was refused" : "no " + write + " had begun";
    }

    private String refusal(Op end, Clients clients) {
        String write = name(end) + " by " + clients.at(end);
        if (end.error() instanceof OpError.Reply(int code, _)) {
            return ("Error %d promised that %s would never take effect. If it still can, reply with error 0, which "
                            + "means that the outcome is unknown.")
                    .formatted(code, write);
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

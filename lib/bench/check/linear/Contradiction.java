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
 * counts as a write of its new value. {@link RelevantWrites} chooses the writes, and this class words the reason.
 */
final class Contradiction {

    private final History history;
    private final Op observer;

    /** The value that the observer found. */
    private final Object value;

    private final RelevantWrites relevant;

    /**
     * @param ops      all operations on the key
     * @param observer the end of the operation that no order explains
     * @param proof    the operations that the report already shows. The explanation prefers to mention these
     */
    Contradiction(History history, List<Op> ops, Op observer, List<Op> proof) {
        this.history = history;
        this.observer = observer;
        this.value = call(observer).found();
        this.relevant = new RelevantWrites.Finder(history, observer).find(ops, proof);
    }

    private RegisterCall call(Op op) {
        return RegisterCall.of(history, history.invocationOf(op));
    }

    /** Returns the writes that the lines of {@link #lines} mention. */
    Stream<Op> writes() {
        List<Op> named = new ArrayList<>();
        relevant.refused().ifPresent(named::add);
        if (relevant.overwrite().isPresent()) {
            named.add(relevant.sources().getLast());
            named.add(relevant.overwrite().get());
        }
        return named.stream();
    }

    /** Returns the explanation, such as "The last read found 3, but no write of 3 had begun." */
    List<String> lines(Clients clients) {
        String which = clients.areTraced() ? "marked" : "last";
        String claim = "The %s %s found %s, but %s.".formatted(which, observer.f(), Json.write(value), reason());
        Optional<Op> refused = relevant.refused();
        return refused.isPresent() ? List.of(claim, describeRefusal(refused.get(), clients)) : List.of(claim);
    }

    private String reason() {
        if (relevant.overwrite().isPresent()) {
            return "that was overwritten: %s came between %s and this %s"
                    .formatted(
                            describeWrite(relevant.overwrite().get()),
                            describeWrite(relevant.sources().getLast()),
                            observer.f());
        }
        if (!relevant.sources().isEmpty() || value == null) { // a register begins with null, so that needs no write
            return "no order of the operations on its key explains that";
        }
        Object writtenByObserver = call(observer).left();
        boolean observerWritesValue = value.equals(writtenByObserver); // as a cas from 3 to 3 does
        String write = (observerWritesValue ? "other write of " : "write of ") + Json.write(value);
        if (relevant.hasRefusals()) {
            return "every " + write + " that had begun was refused";
        }
        return "no " + write + " had begun";
    }

    private String describeRefusal(Op end, Clients clients) {
        String write = describeWrite(end) + " by " + clients.at(end);
        if (end.error() instanceof OpError.Reply(int code, _)) {
            String promise = "Error %d promised that %s would never take effect.".formatted(code, write);
            return promise + " If it still can, reply with error 0, which means that the outcome is unknown.";
        }
        return "Since %s failed, it must not take effect.".formatted(write);
    }

    private String describeWrite(Op write) {
        RegisterCall call = call(write);
        return call.isObserver()
                ? "the cas from %s to %s".formatted(Json.write(call.found()), Json.write(call.left()))
                : "the write of " + Json.write(call.left());
    }
}

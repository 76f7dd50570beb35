import module java.base;
import io.microraft.statemachine.StateMachine;

/** The state machine that MicroRaft replicates: a register for each key, with the operations of lin-kv. */
final class KvStore implements StateMachine {

    /** What the state machine runs. The requests of clients go to the library as they are. */
    sealed interface Operation extends Messages.Payload {}
    record Read(long key) implements Operation {}
    record Write(long key, long value) implements Operation {}
    record Cas(long key, long from, long to) implements Operation {}
    record NoOp() implements Operation {}

    record ReadOk(long value) {}
    record WriteOk() {}
    record CasOk() {}

    /** An error for the client. It is returned, because the library would log an exception as a failure. */
    record Refusal(Maelstrom.Code code, String text) {}

    record Snapshot(Map<Long, Long> values) {}

    private final Map<Long, Long> values = new TreeMap<>();

    @Override
    public Object runOperation(long commitIndex, Object operation) {
        return switch ((Operation) operation) {
            case Read(long key) -> read(key);
            case Write(long key, long value) -> write(key, value);
            case Cas(long key, long from, long to) -> cas(key, from, to);
            case NoOp() -> null;
        };
    }

    private Object read(long key) {
        return values.containsKey(key) ? new ReadOk(values.get(key)) : missing(key);
    }

    private Object write(long key, long value) {
        values.put(key, value);
        return new WriteOk();
    }

    private Object cas(long key, long from, long to) {
        if (!values.containsKey(key)) {
            return missing(key);
        }
        if (values.get(key) != from) {
            return new Refusal(Maelstrom.Code.PRECONDITION_FAILED, "the value is " + values.get(key));
        }
        values.put(key, to);
        return new CasOk();
    }

    private static Refusal missing(long key) {
        return new Refusal(Maelstrom.Code.KEY_DOES_NOT_EXIST, "nobody has written " + key);
    }

    /** Returns the first entry of a new leader, which may serve reads only after a commit in its own term. */
    @Override
    public Object getNewTermOperation() {
        return new NoOp();
    }

    /** Takes a snapshot of a single chunk. It is a copy, because the library keeps it while the values change. */
    @Override
    public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
        chunks.accept(new Snapshot(new TreeMap<>(values)));
    }

    @Override
    public void installSnapshot(long commitIndex, List<Object> chunks) {
        Snapshot snapshot = (Snapshot) chunks.getFirst();
        values.clear();
        values.putAll(snapshot.values());
    }
}

package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Op;
import bench.net.Header;
import bench.net.Message;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.Fingerprint.Cause;

/**
 * Gives the messages of a replay their fingerprints. A reply has the cause of its request. Any other message has that
 * of the message which its sender has received at the same moment, or else comes from a timer.
 */
public final class Fingerprinter {
    /** Reading the clock takes a process a little virtual time, so its timers are not exact. */
    private static final long TIMER_PRECISION_NANOS = 1_000_000;

    private final ToIntFunction<Op> callIndex;
    private final Map<String, Cause> byClient = new HashMap<>();
    private final Map<Long, Cause> byMessage = new HashMap<>();
    private final Map<List<String>, Cause> byRequest = new HashMap<>();
    private final Map<String, Turn> turns = new HashMap<>();
    private final Map<Fingerprint, Integer> counts = new HashMap<>();

    private record Turn(long nanos, Cause cause) {}

    /** @param test has a plan */
    public Fingerprinter(TestOptions test) {
        this.callIndex = test.plan().callIndexer(test.settings());
    }

    /** Takes the next event of the run. Returns a fingerprint if it sends a message between nodes or services. */
    public Optional<Fingerprint> next(long nanos, Event event) {
        switch (event) {
            case Event.Operation(Op op, _, String client) when op.isInvoke() ->
                    byClient.put(client, new Fingerprint.Operation(callIndex.applyAsInt(op)));
            case Event.Recv(long id, _, String dest) -> turns.put(dest, new Turn(nanos, byMessage.get(id)));
            case Event.Send send -> {
                return send(nanos, send);
            }
            default -> {}
        }
        return Optional.empty();
    }

    /** The index of the call that a client performs; empty for the bench's own clients. */
    public OptionalInt callOf(String client) {
        return byClient.get(client) instanceof Fingerprint.Operation(int call)
                ? OptionalInt.of(call)
                : OptionalInt.empty();
    }

    private Optional<Fingerprint> send(long nanos, Event.Send send) {
        Header header = Header.of(send.body());
        Cause cause =
                Objects.requireNonNullElseGet(
                        byRequest.get(List.of(send.dest(), send.src(), header.inReplyTo())),
                        () -> causeOfTurn(nanos, send.src()));
        byMessage.put(send.id(), cause);
        if (!header.msgId().isEmpty()) {
            byRequest.put(List.of(send.src(), send.dest(), header.msgId()), cause);
        }
        if (!Message.isBetweenServers(send.src(), send.dest())) {
            return Optional.empty();
        }
        String type = header.type();
        int occurrence = counts.merge(new Fingerprint(send.src(), send.dest(), type, cause, 0), 1, Integer::sum);
        return Optional.of(new Fingerprint(send.src(), send.dest(), type, cause, occurrence));
    }

    private Cause causeOfTurn(long nanos, String sender) {
        if (byClient.containsKey(sender)) {
            return byClient.get(sender);
        }
        return turns.get(sender) instanceof Turn turn && turn.nanos == nanos
                ? turn.cause
                : new Fingerprint.Timer(nanos - nanos % TIMER_PRECISION_NANOS);
    }
}

package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Header;
import bench.history.Op;
import bench.net.Message;
import bench.net.nemesis.Fingerprint;
import bench.net.nemesis.Fingerprint.Cause;

/**
 * Computes the {@link Fingerprint} of each message while a plan is replayed. A fingerprint identifies a message by its
 * root cause, which is a client's operation or a timer. The first of these rules that applies gives the cause:
 *
 * <ol>
 *   <li>A reply has the same cause as its request.
 *   <li>A client's message is caused by the client's current operation.
 *   <li>A message has the same cause as the message that its sender has received at the same virtual time.
 *   <li>Any other message is caused by a timer.
 * </ol>
 */
public final class Fingerprinter {

    /** The times of timers are rounded down to this, because reading the clock takes a process some virtual time. */
    private static final long TIMER_PRECISION_NANOS = 1_000_000;

    /** The occurrence number in the keys of {@link #occurrences}. No real message has it, as those count from 1. */
    private static final int ANY_OCCURRENCE = 0;

    private final CallIndexer callIndexer;
    private final Map<String, Cause> causesByClient = new HashMap<>();
    private final Map<Long, Cause> causesByMessageId = new HashMap<>();
    private final Map<Request, Cause> causesByRequest = new HashMap<>();
    private final Map<String, Arrival> lastArrivalsByReceiver = new HashMap<>();

    /** How many messages had the same link, type and cause so far. */
    private final Map<Fingerprint, Integer> occurrences = new HashMap<>();

    private record Request(String src, String dest, String msgId) {}

    private record Arrival(long nanos, Cause cause) {}

    /** Creates a fingerprinter for one run of these options, which must have a plan. */
    public Fingerprinter(TestOptions options) {
        this.callIndexer = new CallIndexer(options.plan(), options.settings());
    }

    /** Takes the next event of the run. Returns a fingerprint if it sends a message between nodes or services. */
    public Optional<Fingerprint> noteEvent(long nanos, Event event) {
        switch (event) {
            case Event.Operation(Op op, _, String client) when op.isInvoke() ->
                    causesByClient.put(client, new Fingerprint.Operation(callIndexer.next(op)));
            case Event.Recv(long id, _, String dest) ->
                    lastArrivalsByReceiver.put(dest, new Arrival(nanos, causesByMessageId.get(id)));
            case Event.Send send -> {
                return noteSend(nanos, send);
            }
            default -> {}
        }
        return Optional.empty();
    }

    /** Returns the index in the plan of a client's latest call. Empty for the bench's own clients, as for init. */
    public OptionalInt latestCallIndexOf(String client) {
        if (causesByClient.get(client) instanceof Fingerprint.Operation(int call)) {
            return OptionalInt.of(call);
        }
        return OptionalInt.empty();
    }

    private Optional<Fingerprint> noteSend(long nanos, Event.Send send) {
        Header header = send.header();
        Cause cause = causeOf(nanos, send, header);
        causesByMessageId.put(send.id(), cause);
        if (!header.msgId().isEmpty()) {
            causesByRequest.put(new Request(send.src(), send.dest(), header.msgId()), cause);
        }
        if (!Message.isBetweenServers(send.src(), send.dest())) {
            return Optional.empty();
        }

        Fingerprint unnumbered = new Fingerprint(send.src(), send.dest(), header.type(), cause, ANY_OCCURRENCE);
        int occurrence = occurrences.merge(unnumbered, 1, Integer::sum);
        return Optional.of(new Fingerprint(send.src(), send.dest(), header.type(), cause, occurrence));
    }

    private Cause causeOf(long nanos, Event.Send send, Header header) {
        Cause ofRequest = causesByRequest.get(new Request(send.dest(), send.src(), header.inReplyTo()));
        if (ofRequest != null) {
            return ofRequest;
        }
        if (causesByClient.containsKey(send.src())) {
            return causesByClient.get(send.src());
        }
        Arrival lastArrival = lastArrivalsByReceiver.get(send.src());
        if (lastArrival != null && lastArrival.nanos() == nanos) {
            return lastArrival.cause();
        }
        return new Fingerprint.Timer(nanos - nanos % TIMER_PRECISION_NANOS);
    }
}

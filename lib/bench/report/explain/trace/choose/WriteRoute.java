package bench.report.explain.trace.choose;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;

/** The messages that tell what became of a {@link MissedWrite}. They are in the journal of any kind of program. */
public final class WriteRoute {
    /** From a reply back through a forwarded one and an acknowledgement to what was acknowledged. */
    private static final int MAX_CAUSES = 4;

    final MissedWrite write;

    /** The first messages with the write for each receiver, and those that led to its reply and to the failure. */
    final Set<Entry> decisive = new HashSet<>();

    /** The first and the last message of each link and shape between the write and the failure, such as votes. */
    final Set<Entry> meanwhile = new HashSet<>();

    /** The position at which the failure is certain. An operation of the proof may still time out after that. */
    private final long end;

    /** Only a restart loses an element of a set or a log. Otherwise it is not sent, which the slice shows. */
    public static Optional<WriteRoute> of(Run run, ProofEvents events, Slice slice) {
        if (events.showsAtEnd || events.passes()) {
            return Optional.empty();
        }
        List<Op> proof = events.invocations;
        boolean hasRestart = slice.entries.stream().anyMatch(Entry.NodeChange.class::isInstance);
        boolean canBeReplaced = proof.stream().allMatch(op -> RegisterCall.isOne(op) || op.f().equals("txn"));
        return slice.roles.containsValue(Role.FAILURE) && (hasRestart || canBeReplaced)
                ? MissedWrite.in(run, proof).map(write -> new WriteRoute(write, slice))
                : Optional.empty();
    }

    private WriteRoute(MissedWrite write, Slice slice) {
        this.write = write;
        this.end =
                slice.roles.keySet().stream()
                        .filter(entry ->
                                slice.roles.get(entry) == Role.FAILURE
                                        || slice.roles.get(entry) == Role.PROOF
                                                && entry instanceof MessageEntry
                                                && !entry.isError())
                        .mapToLong(Entry::position)
                        .max()
                        .orElseThrow();
        List<MessageEntry> messages =
                MessageEntry.among(slice.entries)
                        .filter(message -> message.nanos() >= write.operation().time())
                        .toList();
        for (MessageEntry message : messages) {
            if (slice.roles.get(message) == Role.FAILURE || message.isOfClient() && isOfWrite(message)) {
                CauseFinder.chainOf(message).stream().limit(MAX_CAUSES).filter(this::spans).forEach(decisive::add);
            }
        }
        List<MessageEntry> ofServers = messages.stream().filter(message -> !message.isOfClient()).toList();
        addCarriers(ofServers);
        ofServers.stream()
                .filter(this::spans)
                .collect(Collectors.groupingBy(MessageEntry::link))
                .values()
                .forEach(equal -> meanwhile.addAll(List.of(equal.getFirst(), equal.getLast())));
    }

    /** For each receiver, the first message with the write that was lost, and the first one that arrived. */
    private void addCarriers(List<MessageEntry> messages) {
        Set<String> reached = new HashSet<>();
        Set<String> tried = new HashSet<>();
        for (MessageEntry message : messages) {
            if (message.begin.nanos() >= write.operation().time()
                    && message.begin.position() <= end
                    && !reached.contains(message.dest)
                    && write.isIn(message.body())
                    && (message.hasArrived() ? reached : tried).add(message.dest)) {
                decisive.add(message);
            }
        }
    }

    /** The value of the write, which may be null. */
    public List<Object> values() {
        return Collections.singletonList(write.access().value());
    }

    private boolean isOfWrite(Entry entry) {
        return entry.owner.isOneOf(List.of(write.operation()));
    }

    /** Whether an event comes between the request of the write and the failure. */
    public boolean spans(Entry entry) {
        return entry.nanos() >= write.operation().time() && entry.position() <= end;
    }

    /** After the failure, only a message about the write still matters, which was under way and has come too late. */
    public boolean isIrrelevant(Entry entry) {
        return entry.position() > end
                && !(entry instanceof MessageEntry message
                        && message.loss().isEmpty()
                        && entry.begin.position() <= end
                        && (decisive.contains(entry) || isOfWrite(entry)));
    }
}

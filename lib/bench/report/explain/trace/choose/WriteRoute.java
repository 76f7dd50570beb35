package bench.report.explain.trace.choose;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.report.explain.Run;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;

/**
 * The messages that show what became of a {@link MissedWrite}, a write that a later read should have seen: to which
 * nodes it was sent, why it was acknowledged, and what else the nodes said until the read failed.
 *
 * <p>This needs only the run's journal, so it works for programs in any language.
 */
public final class WriteRoute {
    /**
     * The longest chain of causes that is followed. Enough to get from the reply to a client, through a forwarded reply
     * and an acknowledgement, to the message that was acknowledged.
     */
    private static final int MAX_CAUSES = 4;

    final MissedWrite write;

    /** The first messages that carry the write to each receiver, and those that led to its reply and to the failure. */
    final Set<Entry> decisiveEvents = new HashSet<>();

    /** A sample of all traffic between the write and the failure, such as the votes of an election. */
    final Set<Entry> contextEvents = new HashSet<>();

    /** The position at which the failure is certain. An operation of the proof may still time out after that. */
    private final long failurePosition;

    /** Returns the route if the failure is a missed write that may have been stored and then lost. */
    public static Optional<WriteRoute> find(Run run, ProofEvents proof, Slice slice) {
        if (proof.showsAtEnd || proof.isPassingScenario() || !slice.roles.containsValue(Role.FAILURE)) {
            return Optional.empty();
        }

        // The value of a key can be overwritten, but only a restart loses an element of a set or a log. Without a
        // restart, a missing element was never sent, and the slice shows that already.
        boolean canBeOverwritten =
                proof.invocations.stream().allMatch(op -> RegisterCall.isRegisterCall(op) || op.f().equals("txn"));
        boolean hasRestart = slice.entries.stream().anyMatch(Entry.NodeChange.class::isInstance);
        if (!canBeOverwritten && !hasRestart) {
            return Optional.empty();
        }
        return MissedWrite.find(run, proof.invocations).map(write -> follow(write, slice));
    }

    private WriteRoute(MissedWrite write, long failurePosition) {
        this.write = write;
        this.failurePosition = failurePosition;
    }

    private static WriteRoute follow(MissedWrite write, Slice slice) {
        WriteRoute route = new WriteRoute(write, findFailurePosition(slice));
        List<MessageEntry> sinceWrite =
                MessageEntry.messagesIn(slice.entries)
                        .filter(message -> message.nanos() >= route.writeNanos())
                        .toList();
        List<MessageEntry> betweenServers = sinceWrite.stream().filter(message -> !message.involvesClient()).toList();

        route.addCausesOfReplies(sinceWrite, slice);
        route.addCarriers(betweenServers);
        route.addSampleOf(betweenServers);
        return route;
    }

    /** Adds the write's request and reply and the failing message, each with the messages that led to it. */
    private void addCausesOfReplies(List<MessageEntry> messages, Slice slice) {
        for (MessageEntry message : messages) {
            boolean isExchangeWithWriter = message.involvesClient() && servesWrite(message);
            if (slice.hasRoleAtLeast(message, Role.FAILURE) || isExchangeWithWriter) {
                CauseFinder.causalChainOf(message).stream()
                        .limit(MAX_CAUSES)
                        .filter(this::isBetweenWriteAndFailure)
                        .forEach(decisiveEvents::add);
            }
        }
    }

    /** Returns the position of the failing event, or of the proof's last successful message if that is later. */
    private static long findFailurePosition(Slice slice) {
        Predicate<Entry> isSuccessfulMessage = entry -> entry instanceof MessageEntry && !entry.isError();
        return slice.entriesWithRoleAtLeast(Role.PROOF)
                .filter(entry -> slice.hasRoleAtLeast(entry, Role.FAILURE) || isSuccessfulMessage.test(entry))
                .mapToLong(Entry::position)
                .max()
                .orElseThrow();
    }

    /** Adds, for each receiver, the first message with the write that arrived, and the first failed try before it. */
    private void addCarriers(List<MessageEntry> messages) {
        Set<String> reached = new HashSet<>();
        Set<String> triedInVain = new HashSet<>();
        for (MessageEntry message : messages) {
            boolean isSentInTime = message.begin.nanos() >= writeNanos() && message.begin.position() <= failurePosition;
            if (!isSentInTime || reached.contains(message.dest) || !write.appearsIn(message.body())) {
                continue;
            }

            if (message.hasArrived()) {
                reached.add(message.dest);
                decisiveEvents.add(message);
            } else if (!triedInVain.contains(message.dest)) {
                triedInVain.add(message.dest);
                decisiveEvents.add(message);
            }
        }
    }

    /** Adds the first and the last message of each type and outcome from each sender to each receiver. */
    private void addSampleOf(List<MessageEntry> messages) {
        Collection<List<MessageEntry>> groups =
                messages.stream()
                        .filter(this::isBetweenWriteAndFailure)
                        .collect(Collectors.groupingBy(MessageEntry::linkKey))
                        .values();
        for (List<MessageEntry> similar : groups) {
            contextEvents.add(similar.getFirst());
            contextEvents.add(similar.getLast());
        }
    }

    /** Returns a list whose only element is the written value, which may be null. */
    public List<Object> writtenValueAsList() {
        return Collections.singletonList(write.access().value());
    }

    /** Whether an event takes effect between the request of the write and the failure. */
    public boolean isBetweenWriteAndFailure(Entry entry) {
        return entry.nanos() >= writeNanos() && entry.position() <= failurePosition;
    }

    /**
     * Whether an event follows the failure, and so does not matter. The exception is a message about the write that was
     * still in flight at the failure, because its delay may be the cause. For example, n0 sends the write to n1, a
     * client reads the old value from n1, and only then does the write arrive.
     */
    public boolean comesTooLate(Entry entry) {
        if (entry.position() <= failurePosition) {
            return false;
        }
        boolean wasInFlight =
                entry instanceof MessageEntry message
                        && message.loss().isEmpty()
                        && message.begin.position() <= failurePosition;
        boolean isAboutWrite = decisiveEvents.contains(entry) || servesWrite(entry);
        return !(wasInFlight && isAboutWrite);
    }

    private boolean servesWrite(Entry entry) {
        return entry.owner.belongsToAnyOf(List.of(write.operation()));
    }

    private long writeNanos() {
        return write.operation().time();
    }
}

package bench.report.explain;

import module java.base;
import bench.base.Lazy;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.history.Body;
import bench.history.Header;
import bench.history.Op;
import bench.net.Message;
import bench.net.Service;
import bench.report.cost.ValuePropagation.Presence;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import tools.jackson.databind.JsonNode;

/**
 * Says which messages have carried a {@link MissedWrite}, and how far it got. The write's <i>origin</i> is the node
 * that got it from a client, its <i>reader</i> is the node that lacked it, and a message with it is a <i>carrier</i>.
 *
 * <p>The nodes' protocol is unknown, and values are small numbers, as are counts and versions. So a number in a body is
 * not enough. The element of a set must stand in a field that holds nothing but elements, as in {@code "values":[7]}
 * and not in {@code "round":7}. The value of a key must stand beside or below that key, as in {@code {"k":2,"v":7}} or
 * {@code {"2":[7,1]}}. Where the write may be in some other form, this class claims neither that it was sent, nor that
 * it was not. An encoded value, such as a bit in a mask, is overlooked.
 */
public final class Spread {

    /** Matches a name or a number, such as {@code x}, {@code -3} or {@code 1.5}. */
    private static final Pattern WORD = Pattern.compile("-?\\w+(?:\\.\\d+)?");

    /** How far a write got towards its reader, the furthest first. */
    public enum Progress {
        /** The reader is the origin. */
        NOT_KEPT,
        /** The reader has returned the value to a client before. */
        FORGOTTEN,
        /** A carrier has reached the reader. */
        ARRIVED,
        /** A node has sent the reader several carriers, but all carriers to the reader were lost. */
        GIVEN_UP,
        /** All carriers to the reader were lost, and no node has sent more than one. */
        NOT_REPEATED,
        /** The write has gone to other nodes, but nobody has sent it to the reader. */
        SENT_ELSEWHERE,
        /** The origin has sent the write only to itself. */
        SENT_TO_ITSELF,
        /** The origin has sent messages since, but no carrier. */
        LEFT_OUT,
        /** The origin has sent nothing but replies since. */
        NOT_SENT
    }

    /** The invocation of the write. */
    public final Op invocation;

    /** The key and the value that it wrote. */
    public final KeyAccess access;

    private final Run run;
    private final String origin;

    /** Empty if no single node has missed the write. */
    private final Optional<String> reader;

    /** When the write was missed. What happened later explains nothing. */
    private final long missedNanos;

    /** Finding these takes a pass over the journal, and most findings of a run never need them. */
    private final Supplier<Carriers> carriers;

    /**
     * @param certain  the carriers in the order of sending, including those from and to clients
     * @param possible the messages between servers that may have the write in a form that is not certain
     */
    private record Carriers(Set<LinkedMessage> certain, Set<LinkedMessage> possible) {}

    /** Follows a write, whose operation the journal must show. */
    public Spread(MissedWrite write, Run run) {
        this.run = run;
        this.invocation = run.history.invocationOf(write.operation());
        this.access = write.access();
        this.origin = run.index.nodeOf(invocation).orElseThrow();
        this.reader =
                switch (write.reader()) {
                    case MissedWrite.Read(Op read) -> run.index.nodeOf(read);
                    case MissedWrite.Replica(String node) -> Optional.of(node);
                    case MissedWrite.Everybody _ -> Optional.empty();
                };
        this.missedNanos = write.reader() instanceof MissedWrite.Read(Op read) ? read.time() : Long.MAX_VALUE;
        this.carriers = new Lazy<>(this::findCarriers);
    }

    /** Whether the origin has sent this to a server between the write and the miss, and not as a reply. */
    private boolean isLaterRequestOfOrigin(LinkedMessage message) {
        boolean isInTime = invocation.time() <= message.nanos() && message.nanos() <= missedNanos;
        return isInTime && message.src().equals(origin) && message.isBetweenServers() && !message.header().isReply();
    }

    // ---- which messages have the write ----

    private Carriers findCarriers() {
        Carriers found = new Carriers(new LinkedHashSet<>(), new LinkedHashSet<>());
        Map<Long, Presence> presenceByHash = new HashMap<>(); // gossip repeats long bodies, which are slow to parse
        run.index.forEachBody(
                message -> message.nanos() >= invocation.time() && message.header().hasPayload(),
                (message, body) -> {
                    Presence presence = presenceByHash.computeIfAbsent(message.contentHash(), _ -> presenceIn(body));
                    boolean isWriteItself =
                            message.isClientRequest() && message.operation().equals(Optional.of(invocation));
                    if (presence == Presence.CERTAIN || isWriteItself) {
                        found.certain.add(message);
                    } else if (presence == Presence.POSSIBLE && message.isBetweenServers()) {
                        found.possible.add(message);
                    }
                });
        return found;
    }

    private Presence presenceIn(Body body) {
        if (!body.text().contains(String.valueOf(access.value()))) {
            return Presence.NONE; // saves parsing the body
        }
        if (!access.hasKey()) {
            return run.propagation().presenceOf(access.value(), body, this::appearsIn);
        }
        if (!appearsIn(Message.withoutIds(body.text()))) {
            return Presence.NONE;
        }
        return hasValueWithKey(body.json(), "") ? Presence.CERTAIN : Presence.POSSIBLE;
    }

    /**
     * Whether a list or an object has the value, with the key beside it or in an enclosing record. So the key of one
     * record is not paired with the value of another, or with a counter at the top of the body.
     *
     * @param context the names and the single values of the enclosing records
     */
    private boolean hasValueWithKey(JsonNode container, String context) {
        List<Map.Entry<String, JsonNode>> members =
                container.isObject()
                        ? container.propertyStream().filter(field -> !Header.NAMES.contains(field.getKey())).toList()
                        : container.valueStream().map(item -> Map.entry("", item)).toList();

        // The entries of a map, such as {"1":2,"3":7}, do not belong together as the fields of a record do.
        Predicate<Map.Entry<String, JsonNode>> isMapEntry =
                member -> member.getKey().chars().anyMatch(Character::isDigit);
        String record =
                members.stream()
                        .filter(member -> !member.getValue().isContainer() && !isMapEntry.test(member))
                        .map(member -> member.getValue().toString())
                        .collect(Collectors.joining(" ", context + " ", " "));

        for (Map.Entry<String, JsonNode> member : members) {
            JsonNode value = member.getValue();
            String path = record + member.getKey();
            if (value.isContainer()) {
                if (hasValueWithKey(value, path)) {
                    return true;
                }
            } else if (wordsOf(value.toString()).contains(String.valueOf(access.value()))) {
                if (appearsIn(isMapEntry.test(member) ? path + " " + value : path)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether a text has both the value and the key, each as a word of its own. This is how the write is found in a
     * node's field, such as {@code log[2]=7}.
     */
    public boolean appearsIn(String text) {
        List<String> words = new ArrayList<>(wordsOf(text));
        boolean hasValue = words.remove(String.valueOf(access.value())); // so that one word cannot count as both
        return hasValue && (!access.hasKey() || words.contains(String.valueOf(access.key())));
    }

    private static List<String> wordsOf(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    public boolean isCarriedBy(LinkedMessage message) {
        return carriers.get().certain.contains(message);
    }

    public boolean mayBeCarriedBy(LinkedMessage message) {
        return isCarriedBy(message) || carriers.get().possible.contains(message);
    }

    public boolean isMissedBy(String node) {
        return reader.equals(Optional.of(node));
    }

    /**
     * Whether a node may have sent the write in this period, although no carrier shows that. For example, a bit mask
     * travels in a type of message in which no value was ever found. Nobody may then say that the node has not sent it.
     */
    public boolean mayBeSentUnnoticed(String node, long beginNanos, long endNanos) {
        boolean hasSentOtherData =
                run.index.messages().stream()
                        .filter(message -> message.src().equals(node) && message.isBetweenServers())
                        .filter(message -> beginNanos <= message.nanos() && message.nanos() <= endNanos)
                        .filter(message -> message.header().hasPayload())
                        .anyMatch(message -> !run.propagation().carriesPlainValues(message.type()));
        return hasSentOtherData || mayHaveOtherCarriersFrom(node);
    }

    private boolean mayHaveOtherCarriersFrom(String node) {
        return carriers.get().possible.stream().anyMatch(message -> message.src().equals(node));
    }

    // ---- how far it got ----

    /**
     * Returns up to two carriers that tried to reach the reader in time, in the order of sending: the first that was
     * lost, and the first that arrived or else the last that was lost.
     */
    public List<LinkedMessage> deliveryAttempts() {
        List<LinkedMessage> tries =
                carriersToReader().filter(carrier -> !carrier.src().equals(carrier.dest())).toList();
        Optional<LinkedMessage> arrived =
                tries.stream()
                        .filter(carrier -> isInTime(carrier.arrival()))
                        .min(Comparator.comparingLong(carrier -> carrier.arrival().orElseThrow().position()));
        long neededUntilNanos = arrived.flatMap(LinkedMessage::arrival).map(Moment::nanos).orElse(missedNanos);
        List<LinkedMessage> lost =
                tries.stream()
                        .filter(carrier -> carrier.loss().isPresent() && carrier.nanos() <= neededUntilNanos)
                        .toList();
        if (lost.isEmpty()) {
            return arrived.stream().toList();
        }
        return Stream.of(lost.getFirst(), arrived.orElse(lost.getLast()))
                .distinct()
                .sorted(Comparator.comparingLong(carrier -> carrier.sent().position()))
                .toList();
    }

    /** Returns the furthest point that the write has reached. Empty if that does not explain why it was missed. */
    public Optional<Progress> progress() {
        if (reader.isEmpty()) {
            return Optional.empty();
        }
        if (reader.get().equals(origin)) {
            return Optional.of(Progress.NOT_KEPT);
        }
        if (carriersInTime().anyMatch(carrier -> Service.NAMES.contains(carrier.dest()))) {
            return Optional.empty(); // the reader could have fetched it from there
        }
        if (hasReaderReturnedElement()) {
            return Optional.of(Progress.FORGOTTEN);
        }
        if (carriersToReader().anyMatch(carrier -> isInTime(carrier.arrival()))) {
            return Optional.of(Progress.ARRIVED);
        }

        boolean isInFlight = carriersToReader().anyMatch(carrier -> !isInTime(carrier.loss()));
        boolean mayHaveArrived =
                carriers.get().possible.stream()
                        .anyMatch(message -> isToReader(message) && isInTime(message.arrival()));
        if (isInFlight || mayHaveArrived) {
            return Optional.empty();
        }

        List<String> senders = carriersToReader().map(LinkedMessage::src).toList();
        if (senders.isEmpty()) {
            return progressAtOrigin();
        }
        boolean hasTriedAgain = Set.copyOf(senders).size() < senders.size();
        return Optional.of(hasTriedAgain ? Progress.GIVEN_UP : Progress.NOT_REPEATED);
    }

    /** Says what the origin has done with a write that nobody has sent to the reader. */
    private Optional<Progress> progressAtOrigin() {
        List<String> receivers =
                carriersInTime()
                        .filter(carrier -> carrier.src().equals(origin) && carrier.isBetweenServers())
                        .map(LinkedMessage::dest)
                        .toList();
        if (receivers.stream().anyMatch(receiver -> !receiver.equals(origin))) {
            return Optional.of(Progress.SENT_ELSEWHERE);
        }
        if (mayHaveOtherCarriersFrom(origin)) {
            return Optional.empty();
        }
        if (!receivers.isEmpty()) {
            return Optional.of(Progress.SENT_TO_ITSELF);
        }
        List<LinkedMessage> sent = run.index.messages().stream().filter(this::isLaterRequestOfOrigin).toList();
        if (sent.isEmpty()) {
            return Optional.of(Progress.NOT_SENT);
        }

        // If the origin has sent the key, another value may have replaced the write before it could be sent.
        Predicate<Body> hasKey =
                body -> wordsOf(Message.withoutIds(body.text())).contains(String.valueOf(access.key()));
        boolean hasSentKey = access.hasKey() && run.index.bodies(sent).values().stream().anyMatch(hasKey);
        return hasSentKey ? Optional.empty() : Optional.of(Progress.LEFT_OUT);
    }

    /** The value of a key does not count, because a later write may rightly have replaced it. */
    private boolean hasReaderReturnedElement() {
        return !access.hasKey()
                && carriersInTime()
                        .anyMatch(carrier -> carrier.src().equals(reader.get()) && Message.isClient(carrier.dest()));
    }

    private Stream<LinkedMessage> carriersInTime() {
        return carriers.get().certain.stream().filter(carrier -> carrier.nanos() <= missedNanos);
    }

    private Stream<LinkedMessage> carriersToReader() {
        return carriersInTime().filter(this::isToReader);
    }

    private boolean isToReader(LinkedMessage message) {
        return message.isBetweenServers() && isMissedBy(message.dest());
    }

    private boolean isInTime(Optional<Moment> moment) {
        return moment.isPresent() && moment.get().nanos() <= missedNanos;
    }
}

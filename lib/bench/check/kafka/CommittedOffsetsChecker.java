package bench.check.kafka;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.DurabilityChecker;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * Compares the replies to {@code list_committed_offsets} with what clients have committed. Upstream Maelstrom ignores
 * these replies and keeps them out of the history, so this checker reads the messages in the journal.
 *
 * <p>The challenge promises little, so much is allowed: a node may know only of the commits that it has acknowledged
 * itself, may show them late, may keep either the highest offset or the last one, and may answer 0 or less for a key
 * that has none.
 *
 * <p>Clients list few keys, and none after their last commits. So an audit can follow, in which the bench lists all.
 */
public final class CommittedOffsetsChecker implements SafetyChecker {

    public static final String LOST_COMMIT = "lost-commit";

    private static final String UNCOMMITTED_OFFSET = "uncommitted-offset";
    private static final String COMMIT = "commit_offsets";
    private static final String LIST = "list_committed_offsets";

    /** How long a node may take to show a commit that it has acknowledged: as long as a client waits for a reply. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A single reply may come from a replica that happens to be far behind. */
    private static final int FEWEST_STALE_REPLIES = 3;

    private final Predicate<String> isClient;

    /** The request that each client waits for, if it is one of the two kinds. */
    private final Map<String, Request> pending = new HashMap<>();

    /** By key, in the order of the requests. */
    private final Map<String, List<Commit>> commits = new HashMap<>();

    /** The request to which each client has got a reply, until its operation ends. */
    private final Map<String, Request> answered = new HashMap<>();

    private final List<WrongListing> invented = new ArrayList<>();
    private final List<WrongListing> stale = new ArrayList<>();

    /** What a verdict on stale listings rests on: the first few of them, and the first listing with an offset. */
    private final List<Comparison> deciding = new ArrayList<>();

    private int acknowledged;
    private boolean hasListedAnOffset;

    /** After a fault, a replica may be behind for any length of time, or may have lost its memory. */
    private boolean hadFault;

    /** A late message excuses a stale listing, but not in the audit, which waits for it. */
    private boolean hadLateMessage;

    private boolean isAuditing;

    /** What the latest listings of the audit lack, by node and key. */
    private final Map<String, Map<String, MissingCommit>> missing = new HashMap<>();

    private static final class Request {

        private final String node;
        private final Event.Send message;
        private final JsonNode body;
        private final long sentNanos;
        private long acknowledgedNanos = Long.MAX_VALUE;
        private List<Op> completion = List.of();

        Request(Event.Send message, long sentNanos) {
            this.node = message.dest();
            this.message = message;
            this.body = Json.tree(message.body());
            this.sentNanos = sentNanos;
        }

        String type() {
            return body.path("type").asString("");
        }
    }

    /** The part of a {@code commit_offsets} that concerns one key. */
    private record Commit(Request request, String key, long offset) {

        boolean isAcknowledged() {
            return request.acknowledgedNanos != Long.MAX_VALUE;
        }
    }

    /** A listing, and a commit that it shows or misses. */
    private record Comparison(Request listing, Commit commit) {

        /** The operations that repeat both. A client commits what it has polled, and polls what it was assigned. */
        Stream<Op> operations(History history) {
            Stream<Op> polls =
                    commit.request.completion.stream()
                            .flatMap(poll ->
                                    Stream.concat(
                                            history
                                                    .invocations()
                                                    .filter(op ->
                                                            op.f().equals("assign")
                                                                    && op.process() == poll.process()
                                                                    && op.index() < poll.index())
                                                    .reduce((_, later) -> later)
                                                    .stream(),
                                            Stream.of(poll)));
            Stream<Op> sends =
                    history.invocations()
                            .filter(op -> op.f().equals("send") && OpRecords.of(op).messages().containsKey(commit.key))
                            .limit(2); // the first may get the offset 0, which counts as none
            return Stream.of(sends, polls, listing.completion.stream()).flatMap(each -> each);
        }
    }

    /** @param messages those of the proof that its operation lacks, such as the commit that it misses */
    private record WrongListing(Request request, String sentence, List<Object> messages) {}

    /**
     * A commit that a listing of the audit lacks.
     *
     * @param messages   the commit, and the first reply that has listed this offset in its place
     * @param operations the poll that made the commit
     */
    public record MissingCommit(long listed, String sentence, List<Object> messages, List<Op> operations) {}

    /** @param isClient whether a name in the network is that of a client; nodes may forward the same requests */
    public CommittedOffsetsChecker(Predicate<String> isClient) {
        this.isClient = isClient;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when isClient.test(send.src()) -> noteRequest(nanos, send);
            case Event.Send send when pending.containsKey(send.dest()) -> noteReply(nanos, send);
            case Event.Operation(Op op, _, String client) when !op.isInvoke() && answered.containsKey(client) ->
                    answered.remove(client).completion = List.of(op);
            case Event.Fault _ -> hadFault = true;
            case Event.Late _ -> hadLateMessage = true;
            case Event.Lost lost -> hadFault |= lost.why() == Event.Loss.LOSS;
            default -> {}
        }
    }

    private void noteRequest(long nanos, Event.Send send) {
        pending.remove(send.src());
        if (send.body().contains(COMMIT) || send.body().contains(LIST)) { // which saves parsing all other requests
            Request request = new Request(send, nanos);
            pending.put(send.src(), request);
            if (request.type().equals(COMMIT)) {
                request.body
                        .path("offsets")
                        .forEachEntry((key, offset) ->
                                commits.computeIfAbsent(key, _ -> new ArrayList<>())
                                        .add(new Commit(request, key, offset.asLong(0))));
            }
        }
    }

    private void noteReply(long nanos, Event.Send send) {
        Request request = pending.get(send.dest());
        JsonNode reply = Json.tree(send.body());
        if (!reply.path("in_reply_to").equals(request.body.path("msg_id"))) {
            return;
        }
        pending.remove(send.dest());
        String type = reply.path("type").asString("");
        if (request.type().equals(COMMIT) && type.equals(COMMIT + "_ok")) {
            request.acknowledgedNanos = nanos;
            acknowledged++;
            answered.put(send.dest(), request);
        } else if (request.type().equals(LIST) && type.equals(LIST + "_ok")) {
            answered.put(send.dest(), request);
            checkListing(request, send, reply.path("offsets"), nanos);
        }
    }

    private void checkListing(Request request, Event.Send reply, JsonNode offsets, long nanos) {
        String firstInvented = null;
        Commit firstMissed = null;
        Map<String, MissingCommit> lacking = new HashMap<>();
        for (JsonNode asked : request.body.path("keys")) {
            String key = asked.asString("");
            long offset = offsets.path(key).asLong(0);
            List<Commit> ofKey = commits.getOrDefault(key, List.of());
            if (offset > 0 && !hasListedAnOffset) {
                hasListedAnOffset = true;
                ofKey.stream()
                        .filter(commit -> commit.offset == offset)
                        .findFirst()
                        .ifPresent(shown -> deciding.add(new Comparison(request, shown)));
            }
            if (offset > 0 && ofKey.stream().noneMatch(commit -> commit.offset == offset)) {
                firstInvented =
                        firstInvented != null
                                ? firstInvented
                                : listing(request, key, offsets, nanos) + ", but no client had committed that offset.";
            } else if (isAuditing) {
                lostCommit(request.node, offset, ofKey)
                        .ifPresent(lost ->
                                lacking.put(
                                        key,
                                        new MissingCommit(
                                                offset,
                                                listing(request, key, offsets, nanos) + despite(lost, request),
                                                List.of(lost.request.message, reply),
                                                lost.request.completion)));
            } else if (!hadFault && !hadLateMessage && firstMissed == null) {
                firstMissed =
                        replacing(request.node, offset, ofKey)
                                .filter(commit -> commit.request.acknowledgedNanos < request.sentNanos - GRACE_NANOS)
                                .findFirst()
                                .orElse(null);
            }
        }
        Optional.ofNullable(firstInvented)
                .ifPresent(sentence ->
                        invented.add(new WrongListing(request, sentence, isAuditing ? List.of(reply) : List.of())));
        if (firstMissed != null) {
            stale.add(
                    new WrongListing(
                            request,
                            listing(request, firstMissed.key, offsets, nanos) + despite(firstMissed, request),
                            List.of(firstMissed.request.message)));
            if (stale.size() <= FEWEST_STALE_REPLIES) {
                deciding.add(new Comparison(request, firstMissed));
            }
        }
        // Of equal listings the first is kept, so that a trace ends before the retries.
        missingOn(request.node)
                .forEach((key, earlier) ->
                        lacking.computeIfPresent(key, (_, now) -> now.listed == earlier.listed ? earlier : now));
        Map<String, MissingCommit> ofNode = missing.computeIfAbsent(request.node, _ -> new HashMap<>());
        request.body.path("keys").forEach(asked -> ofNode.remove(asked.asString("")));
        ofNode.putAll(lacking);
    }

    /**
     * The commits on a node that replace the listed offset, whether it keeps the highest offset or the last one: each
     * is higher, and every commit of the listed offset had ended before it began.
     */
    private static Stream<Commit> replacing(String node, long listed, List<Commit> ofKey) {
        long listedUntil =
                ofKey.stream()
                        .filter(commit -> commit.offset == listed)
                        .mapToLong(commit -> commit.request.acknowledgedNanos)
                        .max()
                        .orElse(Long.MIN_VALUE);
        return ofKey.stream()
                .filter(commit ->
                        commit.offset > listed
                                && commit.request.sentNanos > listedUntil
                                && commit.request.node.equals(node));
    }

    /** A commit of another node may be the last that this node has learned of, however old it is. */
    private static Optional<Commit> lostCommit(String node, long listed, List<Commit> ofKey) {
        if (ofKey.stream().anyMatch(commit -> commit.offset == listed && !commit.request.node.equals(node))) {
            return Optional.empty();
        }
        return replacing(node, listed, ofKey).filter(Commit::isAcknowledged).findFirst();
    }

    /**
     * Counts all further listings as part of the audit, and returns the keys to ask each node for. There is no audit
     * after a fault, or if the clients' own listings have failed the run.
     */
    public SortedMap<String, Set<String>> beginAudit() {
        SortedMap<String, Set<String>> keys = new TreeMap<>();
        if (!hadFault && violations().isEmpty()) {
            commits.forEach((key, ofKey) ->
                    ofKey.stream()
                            .filter(Commit::isAcknowledged)
                            .forEach(commit ->
                                    keys.computeIfAbsent(commit.request.node, _ -> new HashSet<>()).add(key)));
        }
        isAuditing = !keys.isEmpty();
        return keys;
    }

    /** What a node's latest listing of each key in the audit lacks. The node may only lag. */
    public Map<String, MissingCommit> missingOn(String node) {
        return missing.getOrDefault(node, Map.of());
    }

    private static String despite(Commit commit, Request listing) {
        boolean isSameClient = commit.request.message.src().equals(listing.message.src());
        return ", but it had acknowledged a commit of offset %d at %s."
                        .formatted(commit.offset, Times.seconds(commit.request.acknowledgedNanos))
                + (isSameClient ? "" : " Another client asked, but all clients share the committed offsets.");
    }

    private static String listing(Request request, String key, JsonNode offsets, long nanos) {
        return "At %s, %s listed %s for key %s"
                .formatted(
                        Times.seconds(nanos),
                        request.node,
                        offsets.has(key) ? "the committed offset " + offsets.get(key) : "no committed offset",
                        Json.write(key));
    }

    /** A polled message that nobody sent explains wrong offsets, too. */
    @Override
    public List<Violation> violations(History history, List<Violation> audited) {
        return DurabilityChecker.unwritten(history, OpRecords::accesses)
                .map(List::of)
                .orElseGet(() -> violations().stream().map(each -> withPremises(each, history)).toList());
    }

    /** The proof names one stale listing, but a run with only that one passes. */
    private Violation withPremises(Violation violation, History history) {
        return violation.anomaly().equals(UNCOMMITTED_OFFSET)
                ? violation
                : violation.withPremises(deciding.stream().flatMap(each -> each.operations(history)).toList());
    }

    /** What is wrong with the replies so far. */
    public List<Violation> violations() {
        List<Violation> violations = new ArrayList<>();
        if (!invented.isEmpty()) {
            violations.add(violation(UNCOMMITTED_OFFSET, invented));
        }
        if (stale.size() >= FEWEST_STALE_REPLIES) {
            violations.add(
                    hasListedAnOffset
                            ? violation(LOST_COMMIT, stale)
                            : new Violation(
                                    "no-commit-listed",
                                    stale.getFirst().messages,
                                    stale.getFirst().request.completion,
                                    _ ->
                                            List.of(
                                                    "%s acknowledged, but %s never returned the offset of one."
                                                            .formatted(
                                                                    Nouns.count(acknowledged, "commit")
                                                                            + (acknowledged == 1 ? " was" : " were"),
                                                                    LIST),
                                                    stale.getFirst().sentence)));
        }
        return violations;
    }

    private static Violation violation(String anomaly, List<WrongListing> listings) {
        WrongListing first = listings.getFirst();
        return new Violation(
                anomaly,
                first.messages,
                first.request.completion,
                _ -> List.of(first.sentence),
                new Violation.Others(listings.size() - 1, "listing", List.of()));
    }
}

package bench.report.explain.trace.fold;

import module java.base;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Turn;
import bench.history.Op;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.OpenCalls;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Groups equal events into folds, each of which becomes one step of a trace. Two kinds of event join an earlier fold: a
 * repetition, such as a retry, and a multicast, which is the same message sent to several receivers at one time.
 *
 * <p>A fold is shown where its first event happened, so joining moves an event up. But no event may appear above its
 * cause. A fold therefore takes repetitions only while it is <i>open</i>:
 *
 * <ul>
 * <li>A fault that is new closes all folds.
 * <li>Any other new event closes the folds of the node that it reaches, whose next message may be a reaction to it.
 * <li>An event that has happened before, but finds no open fold, closes only that node's folds of new events. It spares
 *     other folds of repetitions, or else the retries of two nodes would never fold.
 * </ul>
 *
 * <p>For example, n1 sends a request, gets an error, and sends the same request again. The error closes the fold of the
 * first request. Otherwise the second request would be shown above the error that has caused it.
 */
final class FoldBuilder {
    private final Map<Entry, Role> roles;
    private final TurnEntries turnEntries;
    private final OpenCalls openCalls;

    /** The events that have a role, in order. */
    private final NavigableSet<Entry> chosen = new TreeSet<>(Entry.IN_ORDER);

    private final NodeActivity activity;

    private final List<Fold> folds = new ArrayList<>();

    /** The keys of the chosen events so far. An event with any other key is new. */
    private final Set<Key> seenKeys = new HashSet<>();

    /** By sender, the folds that a repetition may still join. */
    private final Map<String, Map<Key, Fold>> openFolds = new HashMap<>();

    /** The folds that the same message to a further receiver may join. */
    private final Map<Multicast, Fold> multicasts = new HashMap<>();

    /** The replies that share the step of their request, and need no step of their own. */
    private final Set<Entry> foldedReplies = new HashSet<>();

    /** Equal for an event and its repetitions. */
    private record Key(String src, String dest, Gist gist) {

        boolean changesFields() {
            return !gist.changedFields.isEmpty();
        }
    }

    /** Equal for the messages of one multicast. */
    private record Multicast(String src, Gist gist, long sentNanos) {}

    /**
     * All that a step would show of an event, apart from its sender, its receiver and its time.
     *
     * @param reply         the content of the reply that shares the step; otherwise empty
     * @param request       for a reply, the content of its request; otherwise empty
     * @param operation     the client's operation that the event is known to serve
     * @param changedFields the fields of nodes that the event and its reply change
     */
    private record Gist(
            Shape shape,
            String content,
            String reply,
            String request,
            String storeRemark,
            Optional<Op> operation,
            List<FieldPath> changedFields) {}

    private FoldBuilder(Selection selection, Map<Entry, Role> roles) {
        this.roles = roles;
        this.turnEntries = selection.turnEntries;
        this.openCalls = selection.timeline.openCalls();
        chosen.addAll(roles.keySet());
        this.activity = new NodeActivity(selection.timeline, selection.entries());
    }

    /**
     * Returns a mutable list of the folds, in the order of their first events.
     *
     * @param roles the chosen entries. Any other entry begins no fold, but is counted if it repeats a chosen one
     */
    static List<Fold> fold(Selection selection, Map<Entry, Role> roles) {
        FoldBuilder builder = new FoldBuilder(selection, roles);
        selection.entries().forEach(builder::add);
        return builder.folds;
    }

    private void add(Entry entry) {
        if (foldedReplies.contains(entry)) {
            return;
        }
        boolean isChosen = roles.containsKey(entry);
        boolean mayRepeatChosenEvent = !entry.involvesClient() && openFolds.containsKey(entry.src);
        if (!isChosen && !mayRepeatChosenEvent) {
            return;
        }

        Optional<MessageEntry> reply = entry.reply().filter(candidate -> canShareStep(entry, candidate));
        Key key = keyOf(entry, reply);
        Optional<Fold> earlierFold = findFoldToJoin(entry, key);
        if (!isChosen) {
            earlierFold.ifPresent(fold -> join(fold, entry, key, reply));
            return;
        }

        boolean isNew = seenKeys.add(key);
        if (isNew && entry.isFault()) {
            openFolds.clear();
        } else if (isNew) {
            openFolds.remove(nodeReachedBy(entry));
        } else if (earlierFold.isEmpty() && openFolds.containsKey(nodeReachedBy(entry))) {
            openFolds.get(nodeReachedBy(entry)).values().removeIf(fold -> fold.form == Fold.Form.NEW);
        }

        Fold.Form form = isNew ? Fold.Form.NEW : Fold.Form.REPETITION;
        Fold fold = earlierFold.orElseGet(() -> beginFold(entry, key, form, reply.isPresent()));
        join(fold, entry, key, reply);
    }

    /** Returns the node that learns of an event, or an empty string for a message that has not arrived. */
    private static String nodeReachedBy(Entry entry) {
        return entry instanceof MessageEntry message && !message.hasArrived() ? "" : entry.dest;
    }

    /** Returns the earlier fold that an event can join. An event of the proof always gets a step of its own. */
    private Optional<Fold> findFoldToJoin(Entry entry, Key key) {
        if (roleOf(entry).isProof()) {
            return Optional.empty();
        }

        return findMulticastToJoin(entry, key).or(() -> findRepetitionToJoin(entry, key));
    }

    /** Returns the fold of the same message to another receiver. A message that changes a field does not join one. */
    private Optional<Fold> findMulticastToJoin(Entry entry, Key key) {
        if (!(entry instanceof MessageEntry) || key.changesFields()) {
            return Optional.empty();
        }
        return Optional.ofNullable(multicasts.get(multicastOf(entry, key))).filter(fold -> canMoveUpTo(fold, entry));
    }

    /** Returns the open fold of an equal event. Each fault gets a step of its own. */
    private Optional<Fold> findRepetitionToJoin(Entry entry, Key key) {
        Optional<Fold> earlier = Optional.ofNullable(openFolds.getOrDefault(key.src, Map.of()).get(key));
        if (earlier.isEmpty() || entry.isFault()) {
            return Optional.empty();
        }
        // A message that changes a field for the second time gets a step of its own, to show that it does.
        boolean isSecondChange = key.changesFields() && earlier.get().form != Fold.Form.REPETITION;
        return isSecondChange ? Optional.empty() : earlier;
    }

    /**
     * Whether a message can be shown in the earlier step of its multicast. It must not move above a chosen event that
     * may have changed its receiver. Init can always move up.
     */
    private boolean canMoveUpTo(Fold multicast, Entry message) {
        Set<Entry> skippedInputs = activity.inputsBetween(message.dest, multicast.first(), message);
        return message.isInit()
                || skippedInputs.stream().filter(chosen::contains).allMatch(turnEntries::changesNothing);
    }

    private Fold beginFold(Entry entry, Key key, Fold.Form form, boolean includesReplies) {
        Fold fold = new Fold(form, includesReplies, turnEntries);
        folds.add(fold);
        if (!roleOf(entry).isProof()) {
            multicasts.put(multicastOf(entry, key), fold);
        }
        return fold;
    }

    private void join(Fold fold, Entry entry, Key key, Optional<MessageEntry> reply) {
        fold.entries.add(entry);
        Role roleOfReply = reply.map(this::roleOf).orElse(Role.CONTEXT);
        fold.role = Collections.min(List.of(fold.role, roleOf(entry), roleOfReply)); // the strongest role is the least

        openFolds.computeIfAbsent(key.src, _ -> new HashMap<>()).put(key, fold);
        reply.ifPresent(foldedReplies::add);
    }

    private Role roleOf(Entry entry) {
        return roles.getOrDefault(entry, Role.CONTEXT);
    }

    /**
     * Returns the key of the multicast to which a message may belong. Setup messages count as one multicast whichever
     * client sends them. So do all answered inits, although the nodes may start at different times.
     */
    private static Multicast multicastOf(Entry entry, Key key) {
        String sender = entry.isSetup() ? "" : key.src;
        boolean isAnsweredInit = entry.isInit() && entry.reply().isPresent();
        return new Multicast(sender, key.gist, isAnsweredInit ? 0 : entry.begin.nanos());
    }

    private Key keyOf(Entry entry, Optional<MessageEntry> reply) {
        String content = entry.isInit() ? "" : entry.repetitionKey(); // each init has another node_id
        String replyContent = reply.map(Entry::repetitionKey).orElse("");
        List<FieldPath> changedFields = entry.isSetup() ? List.of() : fieldsChangedBy(entry, reply);

        String requestContent = "";
        String storeRemark = "";
        if (entry instanceof MessageEntry message) {
            requestContent = message.request.map(Entry::repetitionKey).orElse("");
            storeRemark = message.storeOutcome().remark();
        }
        Optional<Op> operation = openCalls.hasDoubtfulOwner(entry) ? Optional.empty() : entry.owner.operation();

        Gist gist =
                new Gist(entry.shape(), content, replyContent, requestContent, storeRemark, operation, changedFields);
        return new Key(entry.src, entry.dest, gist);
    }

    private List<FieldPath> fieldsChangedBy(Entry entry, Optional<MessageEntry> reply) {
        return Stream.concat(Stream.of(entry), reply.stream())
                .flatMap(event -> turnEntries.effectsAt(event).stream())
                .map(Turn.Effect::subject)
                .toList();
    }

    // ---- replies ----

    /**
     * Whether a reply can share the step of its request, as in {@code read key=1 ⇒ ok value=5}.
     *
     * <p>That moves the reply up to where the request arrived, so it is allowed only if the reply's own place tells a
     * reader nothing. For example, if a node handles another message while it waits for a reply, the order may be the
     * bug, and the reply gets its own step.
     */
    private boolean canShareStep(Entry entry, MessageEntry reply) {
        if (!reply.hasArrived() || reply.isDelayed() || reply.position() < entry.position()) {
            return false;
        }
        if (!(entry instanceof MessageEntry request)) {
            return true; // the entry is a restart, and the "reply" is the init that follows
        }

        SortedSet<Entry> stepsBetween = chosen.subSet(request, false, reply, false);
        if (request.involvesClient()) {
            return request.isSetup || canFoldReplyToClient(request, reply, stepsBetween);
        }
        return isUninformative(request, reply, stepsBetween) && isCallerIdleMeanwhile(request, reply);
    }

    /** A reply to a client is folded if it comes from the node that was asked, and at once or as the next step. */
    private static boolean canFoldReplyToClient(
            MessageEntry request, MessageEntry reply, SortedSet<Entry> stepsBetween) {
        if (!reply.src.equals(request.dest)) {
            return false;
        }
        if (stepsBetween.isEmpty()) {
            return true;
        }

        // An error must stay below the log line that explains it.
        boolean isErrorAfterLog = reply.isError() && stepsBetween.getFirst() instanceof Entry.Log;
        return isSentAtOnce(request, reply) && !isErrorAfterLog;
    }

    /**
     * Whether a server's reply says too little to need a step of its own. A node's reply that changes a field always
     * needs a step.
     */
    private boolean isUninformative(MessageEntry request, MessageEntry reply, SortedSet<Entry> stepsBetween) {
        if (request.isToService()) {
            return stepsBetween.isEmpty() || hasNoEffects(reply);
        }
        return isSentAtOnce(request, reply) && hasNoEffects(reply) && (stepsBetween.isEmpty() || reply.hasNoPayload());
    }

    private static boolean isSentAtOnce(MessageEntry request, MessageEntry reply) {
        return reply.cause().equals(Optional.of(request)) && reply.begin.nanos() == request.nanos();
    }

    /** Whether the sender of a request has sent nothing until the reply, and got only equal replies from others. */
    private boolean isCallerIdleMeanwhile(MessageEntry request, MessageEntry reply) {
        String caller = reply.dest;
        if (activity.hasSentBetween(caller, request, reply)) {
            return false;
        }
        return activity.inputsBetween(caller, request, reply).stream()
                .allMatch(input -> isEqualReplyFromOtherServer(input, request, reply));
    }

    /** Whether an event is the same answer to the same request from another server, and has no effect. */
    private boolean isEqualReplyFromOtherServer(Entry input, MessageEntry request, MessageEntry reply) {
        if (!(input instanceof MessageEntry other) || other.request.isEmpty() || other.src.equals(reply.src)) {
            return false;
        }
        return other.repetitionKey().equals(reply.repetitionKey())
                && hasNoEffects(other)
                && other.request.get().repetitionKey().equals(request.repetitionKey());
    }

    private boolean hasNoEffects(MessageEntry message) {
        return turnEntries.effectsAt(message).isEmpty();
    }
}

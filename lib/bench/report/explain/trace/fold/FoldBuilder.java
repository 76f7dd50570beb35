package bench.report.explain.trace.fold;

import module java.base;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Turn;
import bench.history.Op;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Groups equal events into folds, each of which becomes one step of a trace. Two kinds of event join an earlier fold: a
 * repetition, such as a retry, and a multicast, which is the same message sent to several receivers at one time.
 *
 * <p>A repetition can only join one of the {@link OpenFolds}, so that no event appears above its cause.
 */
final class FoldBuilder {
    private final Map<Entry, Role> roles;
    private final TurnEntries turnEntries;

    /** The events that have a role, in order. */
    private final NavigableSet<Entry> chosen = new TreeSet<>(Entry.IN_ORDER);

    private final NodeActivity activity;
    private final ReplyFolding replyFolding;

    private final List<Fold> folds = new ArrayList<>();

    /** The keys of the chosen events so far. An event with any other key is new. */
    private final Set<Key> seenKeys = new HashSet<>();

    private final OpenFolds openFolds = new OpenFolds();

    /** The folds that the same message to a further receiver may join. */
    private final Map<Multicast, Fold> multicasts = new HashMap<>();

    /** The replies that share the step of their request, and need no step of their own. */
    private final Set<Entry> foldedReplies = new HashSet<>();

    /** Equal for an event and its repetitions. */
    record Key(String src, String dest, Gist gist) {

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
    record Gist(
            Shape shape,
            String content,
            String reply,
            String request,
            String storeRemark,
            Optional<Op> operation,
            List<FieldPath> changedFields) {}

    private FoldBuilder(Timeline timeline, List<Entry> entries, Map<Entry, Role> roles, TurnEntries turnEntries) {
        this.roles = roles;
        this.turnEntries = turnEntries;
        chosen.addAll(roles.keySet());
        this.activity = new NodeActivity(timeline, entries);
        this.replyFolding = new ReplyFolding(chosen, activity, turnEntries);
    }

    /**
     * Returns a mutable list of the folds, in the order of their first events.
     *
     * @param roles the chosen entries. Any other entry begins no fold, but is counted if it repeats a chosen one
     */
    static List<Fold> fold(Timeline timeline, List<Entry> entries, Map<Entry, Role> roles, TurnEntries turnEntries) {
        FoldBuilder builder = new FoldBuilder(timeline, entries, roles, turnEntries);
        entries.forEach(builder::add);
        return builder.folds;
    }

    private void add(Entry entry) {
        if (foldedReplies.contains(entry)) {
            return;
        }
        boolean isChosen = roles.containsKey(entry);
        boolean mayRepeatChosenEvent = !entry.involvesClient() && openFolds.hasSender(entry.src);
        if (!isChosen && !mayRepeatChosenEvent) {
            return;
        }

        Optional<MessageEntry> reply = replyFolding.foldableReplyTo(entry);
        Key key = keyOf(entry, reply);
        Optional<Fold> earlierFold = findFoldToJoin(entry, key);
        if (!isChosen) {
            earlierFold.ifPresent(fold -> join(fold, entry, key, reply));
            return;
        }

        boolean isNew = seenKeys.add(key);
        if (isNew) {
            openFolds.closeForNewEvent(entry);
        } else if (earlierFold.isEmpty()) {
            openFolds.closeForRepetition(entry);
        }

        Fold.Form form = isNew ? Fold.Form.NEW : Fold.Form.REPETITION;
        Fold fold = earlierFold.orElseGet(() -> beginFold(entry, key, form, reply.isPresent()));
        join(fold, entry, key, reply);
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
        Optional<Fold> earlier = openFolds.find(key);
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

        openFolds.open(key, fold);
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
        Optional<Op> operation = entry.owner.operation();
        if (entry instanceof MessageEntry message) {
            requestContent = message.request.map(Entry::repetitionKey).orElse("");
            storeRemark = message.storeRemark();
            if (message.hasDoubtfulOwner()) {
                operation = Optional.empty();
            }
        }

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
}

package bench.report.explain.trace.fold;

import module java.base;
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
 * <p>A fold is shown where its first event happened, so joining moves an event up. But no event may appear above its
 * cause. A fold therefore takes repetitions only while it is <i>open</i>:
 *
 * <ul>
 * <li>A fault that is new closes all folds.
 * <li>Any other new event closes the folds of the node that it reaches, whose next message may be a reaction to it.
 * <li>An event that has happened before, but finds no open fold, closes only that node's folds of new events. It spares
 *     other folds of repetitions, or else the retries of two nodes would never fold.
 * </ul>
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

    /** By sender, the folds that repetitions may still join. */
    private final Map<String, Map<Key, Fold>> openFolds = new HashMap<>();

    /** The folds that the same message to a further receiver may join. */
    private final Map<Multicast, Fold> multicasts = new HashMap<>();

    /** The replies that share the step of their request, and need no step of their own. */
    private final Set<Entry> foldedReplies = new HashSet<>();

    /** Equal for an event and its repetitions. */
    private record Key(String src, String dest, Gist gist) {}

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
            List<String> changedFields) {}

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
        boolean mayRepeatChosenEvent = !entry.involvesClient() && openFolds.containsKey(entry.src);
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
            closeFoldsForNewEvent(entry);
        } else if (earlierFold.isEmpty()) {
            closeFoldsForRepetition(entry);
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

        boolean changesFields = !key.gist.changedFields.isEmpty();
        if (entry instanceof MessageEntry && !changesFields) {
            Fold multicast = multicasts.get(multicastOf(entry, key));
            if (multicast != null && canMoveUpTo(multicast, entry)) {
                return Optional.of(multicast);
            }
        }

        Fold earlier = openFolds.getOrDefault(entry.src, Map.of()).get(key);
        if (earlier == null || entry.isFault()) {
            return Optional.empty();
        }
        // A message that changes a field for the second time gets a step of its own, to show that it does.
        boolean isSecondChange = changesFields && earlier.form != Fold.Form.REPETITION;
        return isSecondChange ? Optional.empty() : Optional.of(earlier);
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

    private void closeFoldsForNewEvent(Entry entry) {
        if (entry.isFault()) {
            openFolds.clear();
        } else {
            openFolds.remove(nodeReachedBy(entry));
        }
    }

    private void closeFoldsForRepetition(Entry entry) {
        Map<Key, Fold> foldsOfNode = openFolds.get(nodeReachedBy(entry));
        if (foldsOfNode != null) {
            foldsOfNode.values().removeIf(fold -> fold.form == Fold.Form.NEW);
        }
    }

    /** Returns the node that learns of an event, or an empty string for a message that has not arrived. */
    private static String nodeReachedBy(Entry entry) {
        return entry instanceof MessageEntry message && !message.hasArrived() ? "" : entry.dest;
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

        openFolds.computeIfAbsent(entry.src, _ -> new HashMap<>()).put(key, fold);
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
        String content = entry.isInit() ? "" : entry.content(); // each init has another node_id
        String replyContent = reply.map(Entry::content).orElse("");
        List<String> changedFields = entry.isSetup() ? List.of() : fieldsChangedBy(entry, reply);

        String requestContent = "";
        String storeRemark = "";
        Optional<Op> operation = entry.owner.operation();
        if (entry instanceof MessageEntry message) {
            requestContent = message.request.map(Entry::content).orElse("");
            storeRemark = message.storeRemark();
            if (message.hasDoubtfulOwner()) {
                operation = Optional.empty();
            }
        }

        Gist gist =
                new Gist(entry.shape(), content, replyContent, requestContent, storeRemark, operation, changedFields);
        return new Key(entry.src, entry.dest, gist);
    }

    private List<String> fieldsChangedBy(Entry entry, Optional<MessageEntry> reply) {
        return Stream.concat(Stream.of(entry), reply.stream())
                .flatMap(event -> turnEntries.effectsAt(event).stream())
                .map(Turn.Effect::subject)
                .toList();
    }
}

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
 * Folds equal events into one step, and a reply into the step of its request.
 *
 * <p>A repetition must not stand above its cause. So an event that is new ends the folds of the node that it reaches,
 * and a fault ends all. An event that has happened before spares other repetitions, or retries would never fold.
 */
final class FoldBuilder {
    private final Map<Entry, Role> roles;
    private final TurnEntries recorded;
    private final NavigableSet<Entry> chosen = new TreeSet<>(Entry.IN_ORDER);

    /** By node, what happened to it, and the positions at which it sent a message. */
    private final Map<String, NavigableSet<Entry>> inputs = new HashMap<>();

    private final Map<String, NavigableSet<Long>> outputs = new HashMap<>();
    private final List<Fold> folds = new ArrayList<>();
    private final Set<Key> seen = new HashSet<>();

    /** By sender, the folds that further events may join. */
    private final Map<String, Map<Key, Fold>> open = new HashMap<>();

    /** The folds that further receivers may join. */
    private final Map<Multicast, Fold> multicasts = new HashMap<>();

    private final Set<Entry> foldedReplies = new HashSet<>();

    /** Equal for events that a reader need not tell apart. */
    private record Key(String src, String dest, Gist gist) {}

    /** @param subjects the fields that it changes */
    private record Gist(
            Shape shape,
            String content,
            String reply,
            String request,
            String surprise,
            Optional<Op> operation,
            List<String> subjects) {}

    private record Multicast(String src, Gist gist, long sentNanos) {}

    private FoldBuilder(Timeline timeline, List<Entry> entries, Map<Entry, Role> roles, TurnEntries recorded) {
        this.roles = roles;
        this.recorded = recorded;
        chosen.addAll(roles.keySet());
        for (Entry entry : timeline.entries) { // a node was not idle just because the trace leaves out its messages
            if (entry instanceof MessageEntry message) {
                outputsOf(message.src).add(message.begin.position());
                if (message.hasArrived()) {
                    inputsOf(message.dest).add(message);
                }
            }
        }
        entries.stream()
                .filter(entry -> !(entry instanceof MessageEntry) && !entry.isOfClient())
                .forEach(entry -> inputsOf(entry.dest).add(entry));
    }

    /** @param roles of the chosen entries. The others only count as repetitions of these */
    static List<Fold> fold(Timeline timeline, List<Entry> entries, Map<Entry, Role> roles, TurnEntries recorded) {
        FoldBuilder builder = new FoldBuilder(timeline, entries, roles, recorded);
        entries.forEach(builder::add);
        return builder.folds;
    }

    private NavigableSet<Entry> inputsOf(String node) {
        return inputs.computeIfAbsent(node, _ -> new TreeSet<>(Entry.IN_ORDER));
    }

    private NavigableSet<Long> outputsOf(String node) {
        return outputs.computeIfAbsent(node, _ -> new TreeSet<>());
    }

    private void add(Entry entry) {
        boolean isChosen = roles.containsKey(entry);
        if (foldedReplies.contains(entry) || !isChosen && (entry.isOfClient() || !open.containsKey(entry.src))) {
            return;
        }
        Optional<MessageEntry> reply = entry.reply().filter(it -> canFold(entry, it));
        Key key = key(entry, reply);
        Optional<Fold> fold = roleOf(entry).isProof() ? Optional.empty() : foldToJoin(entry, key);
        String reached = entry instanceof MessageEntry message && !message.hasArrived() ? "" : entry.dest;
        if (isChosen && seen.add(key)) {
            if (entry.isFault()) {
                open.clear();
            }
            open.remove(reached);
            fold = Optional.of(fold.orElseGet(() -> begin(entry, key, Fold.Form.NEW, reply.isPresent())));
        } else if (isChosen && fold.isEmpty()) {
            open.getOrDefault(reached, new HashMap<>()).values().removeIf(other -> other.form == Fold.Form.NEW);
            fold = Optional.of(begin(entry, key, Fold.Form.REPETITION, reply.isPresent()));
        }
        fold.ifPresent(own -> {
            open.computeIfAbsent(entry.src, _ -> new HashMap<>()).put(key, own);
            own.entries.add(entry);
            own.role = Collections.min(List.of(own.role, roleOf(entry), reply.map(this::roleOf).orElse(Role.CONTEXT)));
            reply.ifPresent(foldedReplies::add);
        });
    }

    private Role roleOf(Entry entry) {
        return roles.getOrDefault(entry, Role.CONTEXT);
    }

    /** A message that changes a field a second time gets a step of its own, which shows that. */
    private Optional<Fold> foldToJoin(Entry entry, Key key) {
        boolean hasEffects = !key.gist.subjects.isEmpty();
        if (entry instanceof MessageEntry
                && !hasEffects
                && multicasts.get(multicast(entry, key)) instanceof Fold others
                && inputsOf(entry.dest).subSet(others.first(), false, entry, false).stream()
                        .allMatch(input -> entry.isInit() || !chosen.contains(input) || recorded.isInert(input))) {
            return Optional.of(others);
        }
        return Optional.ofNullable(open.getOrDefault(entry.src, Map.of()).get(key))
                .filter(earlier -> !entry.isFault() && (!hasEffects || earlier.form == Fold.Form.REPETITION));
    }

    private Fold begin(Entry entry, Key key, Fold.Form form, boolean hasReply) {
        folds.add(new Fold(form, hasReply, recorded));
        if (!roleOf(entry).isProof()) {
            multicasts.put(multicast(entry, key), folds.getLast());
        }
        return folds.getLast();
    }

    /** Nodes may start at different times, but those that answer init share one step. */
    private static Multicast multicast(Entry entry, Key key) {
        return new Multicast(
                entry.isSetup() ? "" : key.src,
                key.gist,
                entry.isInit() && entry.reply().isPresent() ? 0 : entry.begin.nanos());
    }

    private Key key(Entry entry, Optional<MessageEntry> reply) {
        List<String> subjects =
                entry.isSetup()
                        ? List.of()
                        : Stream.concat(Stream.of(entry), reply.stream())
                                .flatMap(each -> effectsOf(each).stream())
                                .map(Turn.Effect::subject)
                                .toList();
        String request = entry instanceof MessageEntry message ? message.request.map(Entry::content).orElse("") : "";
        String surprise = entry instanceof MessageEntry message ? message.surprise() : "";
        boolean isInDoubt = entry instanceof MessageEntry message && message.hasDoubtfulOwner();
        return new Key(
                entry.src,
                entry.dest,
                new Gist(
                        entry.shape(),
                        entry.isInit() ? "" : entry.content(),
                        reply.map(Entry::content).orElse(""),
                        request,
                        surprise,
                        isInDoubt ? Optional.empty() : entry.owner.operation(),
                        subjects));
    }

    private List<Turn.Effect> effectsOf(Entry entry) {
        return recorded.turnAt(entry).map(Turn::effects).orElse(List.of());
    }

    /**
     * A reply shares the step of its request if its own place tells nothing. So its receiver must have done nothing in
     * between. Besides, no step comes between them, or it was sent at once and says little, or is a store's or for a
     * client. A node's reply that changes a field has its own step.
     */
    private boolean canFold(Entry entry, MessageEntry reply) {
        if (!reply.hasArrived() || reply.isDelayed() || reply.position() < entry.position()) {
            return false;
        }
        if (!(entry instanceof MessageEntry request)) {
            return true; // the init after a restart
        }
        SortedSet<Entry> between = chosen.subSet(request, false, reply, false);
        boolean isAtOnce = reply.cause().equals(Optional.of(request)) && reply.begin.nanos() == request.nanos();
        if (request.isOfClient()) {
            boolean followsFromLog = !between.isEmpty() && reply.isError() && between.getFirst() instanceof Entry.Log;
            return reply.src.equals(request.dest) && (between.isEmpty() || isAtOnce && !followsFromLog)
                    || request.isSetup;
        }
        boolean hasNoEffects = effectsOf(reply).isEmpty();
        boolean saysLittle =
                request.isToService()
                        ? between.isEmpty() || hasNoEffects
                        : isAtOnce && hasNoEffects && (between.isEmpty() || reply.isBare());
        return saysLittle && isIdleUntil(reply, request);
    }

    /** Whether the sender of a request has sent nothing, and got nothing but the same reply from other receivers. */
    private boolean isIdleUntil(MessageEntry reply, MessageEntry request) {
        return outputsOf(reply.dest).subSet(request.position(), reply.position()).isEmpty()
                && inputsOf(reply.dest).subSet(request, false, reply, false).stream()
                        .allMatch(input ->
                                input instanceof MessageEntry twin
                                        && twin.request.isPresent()
                                        && !twin.src.equals(reply.src)
                                        && twin.content().equals(reply.content())
                                        && effectsOf(twin).isEmpty()
                                        && twin.request.get().content().equals(request.content()));
    }
}

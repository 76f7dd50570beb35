package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.report.explain.trace.Trace.Role;

/**
 * Folds equal events into one step, and a reply into the step of its request.
 *
 * <p>A repetition must not stand above its cause. So an event that is new ends the folds of the node that it reaches,
 * and a fault ends all. An event that has happened before spares other repetitions, or retries would never fold.
 */
final class Folder {
    private final Map<Entry, Role> roles;
    private final NavigableSet<Entry> chosen = new TreeSet<>(Entry.IN_ORDER);
    private final List<Fold> folds = new ArrayList<>();
    private final Set<Key> seen = new HashSet<>();
    /** By sender, the folds that further events may join. */
    private final Map<String, Map<Key, Fold>> open = new HashMap<>();
    /** By key without a receiver and by time of sending, the folds that further receivers may join. */
    private final Map<List<Object>, Fold> multicasts = new HashMap<>();
    private final Set<Entry> foldedReplies = new HashSet<>();

    /** Equal for events that a reader need not tell apart. */
    private record Key(String src, String dest, List<Object> rest) { }

    private Folder(Map<Entry, Role> roles) {
        this.roles = roles;
        chosen.addAll(roles.keySet());
    }

    /** @param roles of the chosen entries. The others only count as repetitions of these */
    static List<Fold> fold(List<Entry> entries, Map<Entry, Role> roles) {
        Folder folder = new Folder(roles);
        entries.forEach(folder::add);
        return folder.folds;
    }

    private void add(Entry entry) {
        Role role = roles.get(entry);
        if (foldedReplies.contains(entry) || role == null && (entry.isOfClient() || !open.containsKey(entry.src))) {
            return;
        }
        boolean hasReply = canFoldReply(entry);
        Key key = key(entry, hasReply);
        Fold fold = role != null && role.isProof() ? null : foldToJoin(entry, key, hasReply);
        if (role != null && seen.add(key)) {
            if (entry.isFault()) {
                open.clear();
            }
            open.remove(entry.dest);
            fold = fold != null ? fold : begin(entry, key, hasReply, false);
        } else if (role != null && fold == null) {
            open.getOrDefault(entry.dest, new HashMap<>()).values().removeIf(other -> !other.isRepetition);
            fold = begin(entry, key, hasReply, true);
        }
        if (fold != null) {
            open.computeIfAbsent(entry.src, _ -> new HashMap<>()).put(key, fold);
            fold.entries.add(entry);
            fold.role = Stream.of(fold.role, role, hasReply ? roles.get(entry.reply) : null).filter(Objects::nonNull)
                    .min(Comparator.naturalOrder()).orElseThrow();
            foldedReplies.add(hasReply ? entry.reply : null);
        }
    }

    /** A message that changes a field a second time gets a step of its own, which shows that. */
    private Fold foldToJoin(Entry entry, Key key, boolean hasReply) {
        boolean hasEffects = !subjects(entry, hasReply).isEmpty();
        Fold earlier = open.getOrDefault(entry.src, Map.of()).get(key);
        Fold toOthers = entry.isMessage() && (!hasEffects || entry.isSetup) ? multicasts.get(multicast(entry, key))
                : null;
        boolean joinsEarlier = toOthers == null && earlier != null && !entry.isFault() && entry.stall == null
                && (!hasEffects || earlier.isRepetition);
        return joinsEarlier ? earlier : toOthers;
    }

    private Fold begin(Entry entry, Key key, boolean hasReply, boolean isRepetition) {
        folds.add(new Fold(hasReply, isRepetition));
        if (!roles.get(entry).isProof()) {
            multicasts.put(multicast(entry, key), folds.getLast());
        }
        return folds.getLast();
    }

    /** Nodes may start at different times, but those that answer init share one step. */
    private static List<Object> multicast(Entry entry, Key key) {
        if (entry.isInit() && entry.reply != null) {
            return key.rest;
        }
        return List.of(entry.isSetup ? "" : key.src, key.rest, entry.sentNanos);
    }

    private static Key key(Entry entry, boolean hasReply) {
        return new Key(entry.src, entry.dest, Arrays.asList(entry.shape(), entry.isInit() ? "" : entry.content(),
                hasReply ? entry.reply.content() : "", entry.request == null ? "" : entry.request.content(),
                entry.surprise, entry.operation, entry.isSetup ? List.of() : subjects(entry, hasReply)));
    }

    private static List<String> subjects(Entry entry, boolean hasReply) {
        return Fold.turnsOf(entry, hasReply).flatMap(turn -> turn.effects().stream()).map(Turn.Effect::subject)
                .toList();
    }

    /**
     * A reply shares the step of its request if its own place tells nothing: no step comes between them, or it was sent
     * at once to a client, or it is a store's or says little. A node's reply that changes a field has its own step.
     */
    private boolean canFoldReply(Entry request) {
        Entry reply = request.reply;
        if (reply == null || !reply.hasArrived || reply.isLate || reply.isOvertaken) {
            return false;
        } else if (!request.isMessage()) {
            return true; // the init after a restart
        }
        Entry next = chosen.higher(request);
        boolean isNext = next == null || Entry.IN_ORDER.compare(next, reply) >= 0;
        boolean changesNothing = reply.turn == null || reply.turn.effects().isEmpty();
        if (request.isOfClient()) {
            boolean followsFromLog = !isNext && reply.isError() && next.event instanceof Event.Log;
            return isNext || reply.cause == request && !followsFromLog || request.isSetup;
        }
        return request.isToService() ? isNext || changesNothing
                : reply.cause == request && changesNothing && (isNext || StepText.isBare(reply));
    }
}

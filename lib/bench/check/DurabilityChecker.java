package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Notices that nodes do not keep what they should, or keep more. Maelstrom takes a read that fails for one that says
 * nothing, and does not ask where the elements of a set come from.
 */
public final class DurabilityChecker {

    /** A right node in a short run may miss a value a few times, such as while it waits for another node. */
    private static final int FEWEST_MISSES = 5;

    private DurabilityChecker() {}

    /**
     * Finds keys of registers that were written, and gone later; nothing in a workload deletes a key.
     *
     * @param readsProve whether a value that was read shows that, too. Its write may have timed out
     */
    public static Optional<Violation> forgotten(History history, boolean readsProve) {
        Map<Object, Op> written = new HashMap<>();
        Map<Op, Op> begun = new HashMap<>(); // for an operation that is under way, the last write before it
        Map<Object, List<Op>> gone = new LinkedHashMap<>();
        history.clientOps()
                .filter(op -> RegisterCall.isOne(history.invocationOf(op)))
                .forEach(op -> {
                    Object key = RegisterCall.of(history.invocationOf(op)).key();
                    if (op.isInvoke()) {
                        begun.put(op, written.get(key));
                        return;
                    }
                    Op before = begun.remove(history.invocationOf(op));
                    if (before != null && foundNothing(op)) {
                        gone.putIfAbsent(key, List.of(before, op));
                    } else if (op.isOk() && !op.f().equals("read")) {
                        written.put(key, op);
                    } else if (readsProve && op.isOk() && !foundNothing(op)) {
                        written.putIfAbsent(key, op);
                    }
                });
        return gone.entrySet().stream()
                .findFirst()
                .map(first ->
                        new Violation(
                                "forgotten-key",
                                List.of(first.getKey()),
                                first.getValue(),
                                clients ->
                                        List.of(
                                                "Key %s must exist: %s %s it at %s, and %s did not find it at %s."
                                                        .formatted(
                                                                Json.write(first.getKey()),
                                                                clients.of(first.getValue().getFirst()),
                                                                first.getValue().getFirst().f().equals("read")
                                                                        ? "read"
                                                                        : "wrote",
                                                                Times.seconds(first.getValue().getFirst().time()),
                                                                clients.of(first.getValue().getLast()),
                                                                Times.seconds(first.getValue().getLast().time()))),
                                Violation.Others.after(List.copyOf(gone.keySet()), "key")));
    }

    private static boolean foundNothing(Op end) {
        return end.error() instanceof OpError.Reply(int code, _) && code == RegisterCall.NO_SUCH_KEY
                || end.isOk() && end.f().equals("read") && RegisterCall.of(end).found() == null;
    }

    /** A value that no client wrote. If there are more values than clients wrote, that points to an earlier run. */
    public static Optional<Violation> unwritten(History history, KeyAccess.Reader accesses) {
        return ReadChecker.unwrittenValue(history, accesses).map(found -> leftOver(history, accesses).orElse(found));
    }

    /** Finds the first read of more than clients had written until then. */
    public static Optional<Violation> leftOver(History history, KeyAccess.Reader accesses) {
        Map<Object, Integer> begun = new HashMap<>();
        for (Op op : history.clientOps().filter(each -> each.isInvoke() || each.isOk()).toList()) {
            for (KeyAccess access : accesses.of(op)) {
                if (op.isInvoke() && access.isWrite()) {
                    begun.merge(access.key(), 1, Integer::sum);
                } else if (op.isOk() && !access.isWrite() && access.hasMoreThan(begun.getOrDefault(access.key(), 0))) {
                    return Optional.of(leftOver(op, access, begun.getOrDefault(access.key(), 0)));
                }
            }
        }
        return Optional.empty();
    }

    private static Violation leftOver(Op op, KeyAccess access, int begun) {
        return new Violation(
                "left-over",
                List.of(access.key(), access.value()),
                List.of(op),
                clients ->
                        List.of(
                                "%s read %s%s at %s, but until then clients had written %s there."
                                        .formatted(
                                                clients.of(op),
                                                access.value() instanceof Collection<?> items
                                                        ? Nouns.count(items.size(), "value")
                                                        : Json.write(access.value()),
                                                access.key().equals(KeyAccess.ONLY_KEY)
                                                        ? ""
                                                        : " from key " + Json.write(access.key()),
                                                Times.seconds(op.time()),
                                                begun == 0 ? "nothing" : "only " + begun)));
    }

    /**
     * Finds that no transaction ever read what another one wrote. Maelstrom finds such a run valid under weak models,
     * because nobody ever saw a wrong value. Yet a store that stores nothing looks just like this.
     */
    public static Optional<Violation> nothingRead(History history, KeyAccess.Reader accesses) {
        Predicate<KeyAccess> wasRequested = requestedIn(history, accesses);
        Map<List<Object>, Integer> written = new HashMap<>(); // by process and key, when a write was first acknowledged
        int writes = 0;
        List<Op> misses = new ArrayList<>();
        boolean ownWritesRead = false;
        boolean othersRead = false;
        for (Op begin : history.invocations().toList()) {
            Op end = history.completionOf(begin);
            Set<Object> own = new HashSet<>();
            for (KeyAccess access : end.isOk() ? accesses.of(end) : List.<KeyAccess>of()) {
                boolean isEmpty =
                        switch (access.value()) {
                            case null -> true;
                            case List<?> list -> list.isEmpty();
                            case Object value -> !wasRequested.test(new KeyAccess(access.key(), value, true));
                        };
                othersRead |= isEmpty && access.value() != null && !(access.value() instanceof List<?>);
                if (access.isWrite()) {
                    own.add(access.key());
                    writes++;
                } else if (own.contains(access.key())) {
                    ownWritesRead |= !isEmpty;
                } else if (!isEmpty) {
                    return Optional.empty();
                } else if (written.getOrDefault(Arrays.asList(begin.process(), access.key()), Integer.MAX_VALUE)
                        < begin.index()) {
                    misses.add(end);
                }
            }
            own.forEach(key -> written.putIfAbsent(Arrays.asList(begin.process(), key), end.index()));
        }
        String claim =
                "No read ever returned a value%s, though %s acknowledged."
                        .formatted(
                                ownWritesRead
                                        ? " from an earlier transaction"
                                        : othersRead ? " that a client had written" : "",
                                Nouns.count(writes, "write") + (writes == 1 ? " was" : " were"));
        return misses.size() < FEWEST_MISSES
                ? Optional.empty()
                : Optional.of(
                        new Violation("nothing-read", List.of(), List.of(misses.getFirst()), _ -> List.of(claim)));
    }

    /** Whether any client asked for an access. It reads no more of the history than its answers need. */
    private static Predicate<KeyAccess> requestedIn(History history, KeyAccess.Reader accesses) {
        Set<KeyAccess> requested = new HashSet<>();
        Iterator<Op> unread = history.invocations().iterator();
        return access -> {
            while (!requested.contains(access) && unread.hasNext()) {
                requested.addAll(accesses.of(unread.next()));
            }
            return requested.contains(access);
        };
    }
}

package bench.report.explain.trace;

import module java.base;

/** Remembers the last message that each node sent to each other node on its own initiative, so not as a reply. */
public final class LastSends {

    /** A message's number, and when it was sent. */
    record Sent(long id, long nanos) {
    }

    private final Map<String, Map<String, Sent>> bySenderAndReceiver = new HashMap<>();

    public void note(String sender, String receiver, long id, long nanos) {
        bySenderAndReceiver.computeIfAbsent(sender, _ -> new HashMap<>()).put(receiver, new Sent(id, nanos));
    }

    Optional<Sent> to(String sender, String receiver) {
        return Optional.ofNullable(bySenderAndReceiver.getOrDefault(sender, Map.of()).get(receiver));
    }

    Optional<Sent> toAny(String sender) {
        return bySenderAndReceiver.getOrDefault(sender, Map.of()).values().stream()
                .max(Comparator.comparingLong(Sent::id));
    }
}

package bench.report.explain.log;

import module java.base;

/** Finds in the nodes' logs the requests that the helper left unanswered because they had become too old. */
public final class DroppedReplies {

    static final Pattern DROPPED =
            Pattern.compile("No reply: (\\S+) has probably given up, it asked (\\d{1,9}) ms ago");

    private record Drop(String client, long nanos, Duration age) {
    }

    private final List<Drop> drops = new ArrayList<>();

    public void note(long nanos, String line) {
        Matcher dropped = DROPPED.matcher(line);
        if (dropped.lookingAt()) {
            drops.add(new Drop(dropped.group(1), nanos, Duration.ofMillis(Long.parseLong(dropped.group(2)))));
        }
    }

    /** The age at which the helper dropped a request that this client made between these times. */
    public Optional<Duration> age(String client, long fromNanos, long toNanos) {
        return drops.stream().filter(drop -> drop.client.equals(client))
                .filter(drop -> fromNanos <= drop.nanos && drop.nanos - drop.age.toNanos() < toNanos)
                .map(Drop::age).findFirst();
    }
}

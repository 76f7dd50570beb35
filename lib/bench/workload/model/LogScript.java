package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;

/**
 * Sends the requests of the workload {@code kafka} in the quiet run (a test without faults that sends one request at a
 * time). The nodes choose the offsets of messages, so this script looks up in the {@link LogModel} where to poll from,
 * and what to commit.
 */
final class LogScript {

    /** Each round has two keys. That makes enough for each node of a small cluster to own some, however it shards. */
    private static final int MIN_ROUNDS = 6;

    /** After its first message, a round sends this many more to each key, each time through the next node. */
    private static final int SENDS_PER_KEY = 3;

    /** Messages count up from here, so that none looks like its offset. */
    private static final long FIRST_MESSAGE = 101;

    /** Chooses an offset in a log, given the offsets of all its messages. */
    private interface Position {
        long in(NavigableSet<Long> offsets);
    }

    private static final Position BEGINNING = _ -> 0;
    private static final Position AFTER_FIRST = offsets -> offsets.first() + 1;
    private static final Position SECOND_TO_LAST = offsets -> offsets.lower(offsets.last());
    private static final Position LAST = NavigableSet::last;
    private static final Position AFTER_LAST = offsets -> offsets.last() + 1;

    private final LogModel model;
    private final QuietClient client;

    LogScript(LogModel model, QuietClient client) {
        this.model = model;
        this.client = client;
    }

    void run() {
        int rounds = Math.max(MIN_ROUNDS, client.nodes().size());
        for (int round = 0; round < rounds; round++) {
            runRound(round);
        }
    }

    /** Tests two new keys. One node gets the round's commits, and is the only one that must list them. */
    private void runRound(int round) {
        String firstKey = Integer.toString(2 * round);
        String secondKey = Integer.toString(2 * round + 1);
        List<String> keys = List.of(firstKey, secondKey);
        String node = client.nodeForTurn(round);

        // One log has a message, the other is empty, and nothing is committed.
        send(node, firstKey);
        pollEverywhere(keys, BEGINNING);
        listCommits(node, keys);

        // Both logs get messages through several nodes.
        for (int turn = round; turn < round + SENDS_PER_KEY; turn++) {
            send(client.nodeForTurn(turn), firstKey);
            send(client.nodeForTurn(turn), secondKey);
        }
        pollEverywhere(keys, BEGINNING);
        pollEverywhere(keys, AFTER_FIRST);

        // A later commit of one key must replace its earlier one, and leave that of the other key.
        commit(node, keys, SECOND_TO_LAST);
        listCommits(node, keys);
        commit(node, List.of(firstKey), LAST);
        listCommits(node, keys);

        // Commits must not remove messages, and a poll from the end of a log must return nothing.
        pollEverywhere(keys, BEGINNING);
        pollEverywhere(keys, AFTER_LAST);
    }

    private void send(String node, String key) {
        client.sendUntilAccepted(node, body("send", "key", key, "msg", FIRST_MESSAGE + model.acknowledgedSends()));
    }

    private void commit(String node, List<String> keys, Position position) {
        client.sendUntilAccepted(node, body("commit_offsets", "offsets", offsetsAt(keys, position)));
    }

    private void listCommits(String node, List<String> keys) {
        client.sendUntilAccepted(node, body("list_committed_offsets", "keys", keys.stream().sorted().toList()));
    }

    /** Polls each node until it has returned all messages from this position on. A single poll may return fewer. */
    private void pollEverywhere(List<String> keys, Position start) {
        for (String node : client.nodes()) {
            Map<String, Long> from = offsetsAt(keys, start);
            do {
                Map<?, ?> reply = client.sendUntilAccepted(node, body("poll", "offsets", new TreeMap<>(from)));
                from.replaceAll((key, offset) -> LogMessages.nextOffset(reply.get("msgs"), key).orElse(offset));
            } while (!model.fullPollResult(from).isEmpty());
        }
    }

    private Map<String, Long> offsetsAt(List<String> keys, Position position) {
        Map<String, Long> offsets = new TreeMap<>();
        for (String key : keys) {
            offsets.put(key, position.in(model.usedOffsets(key)));
        }
        return offsets;
    }
}

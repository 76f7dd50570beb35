package bench.workload.model;

import static bench.workload.model.QuietClient.body;
import static bench.workload.model.TxnModel.read;

import module java.base;

/**
 * Sends the transactions of a quiet run, whose replies are compared with a {@link TxnModel}. Each writing transaction
 * is followed by a read on every node, and by a pause, so that the order of all writes is certain.
 */
final class TxnScript {

    /** A little longer than the tie window, so that a replay whose writes take a little longer has no tie either. */
    private static final Duration PAUSE_BETWEEN_WRITES = TxnModel.TIE_WINDOW.plusMillis(100);

    /** Each round uses two new keys, so even a single node is tested with several. */
    private static final int MIN_ROUNDS = 4;

    private final TxnModel model;
    private final QuietClient client;

    TxnScript(TxnModel model, QuietClient client) {
        this.model = model;
        this.client = client;
    }

    void run() {
        int rounds = Math.max(MIN_ROUNDS, client.nodes().size());
        for (int round = 0; round < rounds; round++) {
            runRound(round);
        }
    }

    /** Runs four writing transactions on two new keys: two on one node, and then two on the next. */
    private void runRound(int round) {
        long x = 2L * round;
        long y = x + 1;
        String firstNode = client.nodeForTurn(round);
        String secondNode = client.nodeForTurn(round + 1);
        List<List<Object>> readBack = List.of(read(x), read(y), read(0)); // key 0 must outlast the later rounds

        writeAndReadBack(firstNode, List.of(read(x), write(x, 5), read(x)), readBack);
        writeAndReadBack(firstNode, List.of(write(y, 4), read(y), write(y, 3), read(y)), readBack);
        writeAndReadBack(secondNode, List.of(write(x, 2), write(y, 6)), readBack);
        writeAndReadBack(secondNode, List.of(write(x, 1), read(x)), readBack);
    }

    /** Runs a writing transaction on one node, and then a read-only transaction on every node. */
    private void writeAndReadBack(String writer, List<List<Object>> transaction, List<List<Object>> readBack) {
        client.sendUntilAccepted(writer, body("txn", "txn", transaction));
        for (String reader : client.nodes()) {
            client.sendUntilAccepted(reader, body("txn", "txn", readBack));
        }
        client.delayNextRequest(PAUSE_BETWEEN_WRITES);
    }

    private List<Object> write(long key, long value) {
        return model.write(key, value);
    }
}

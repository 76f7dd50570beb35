/** Logs on a single node, which backs up each message and its time in lin-kv, through a pool of four connections. */
class PooledLogs extends Logs {

    private int freeConnections = 4;

    PooledLogs(Maelstrom.Node node) {
        super(node);
    }

    @Override
    final long send(String key, long msg) {
        long offset = super.send(key, msg);
        String entry = key + " " + offset;
        withConnection(() -> {
            node.linKv().write(entry, msg);
            storeTime(entry);
        });
        return offset;
    }

    /** The caller holds a connection. */
    void storeTime(String entry) {
        node.linKv().write("time " + entry, node.now());
    }

    final void withConnection(Runnable task) {
        node.waitUntil(() -> freeConnections > 0, Long.MAX_VALUE);
        freeConnections--;
        try {
            task.run();
        } finally {
            freeConnections++;
        }
    }
}

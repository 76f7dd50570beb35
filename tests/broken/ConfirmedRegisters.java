import module java.base;

/**
 * The writes of a transaction travel together, and again after a second without an answer. Each peer has one request at
 * a time, with all that it has not confirmed. With a request for each transaction, the retries after a long partition
 * would come faster than the peer can answer them, and clients would starve.
 */
class ConfirmedRegisters extends VersionedRegisters {

    record Writes(List<Write> writes) {
    }

    record WritesOk() {
    }

    private record Unconfirmed(long since, List<Write> writes) {
    }

    /** By peer, the oldest first. A peer has an entry as long as {@link #deliver} runs for it. */
    private final Map<String, List<Unconfirmed>> backlogs = new HashMap<>();

    ConfirmedRegisters(Maelstrom.Node node) {
        super(node);
        node.on(Writes.class, writes -> {
            writes.writes().forEach(this::learn);
            return new WritesOk();
        });
    }

    @Override
    final void spread(List<Write> writes) {
        for (String peer : node.peers()) {
            if (backlogs.putIfAbsent(peer, new ArrayList<>()) == null) {
                node.after(0, () -> deliver(peer));
            }
            backlogs.get(peer).add(new Unconfirmed(node.now(), writes));
        }
    }

    private void deliver(String peer) {
        List<Unconfirmed> backlog = backlogs.get(peer);
        while (!backlog.isEmpty()) {
            int count = backlog.size();
            try {
                node.rpc(peer, new Writes(backlog.stream().flatMap(each -> each.writes().stream()).toList()),
                        WritesOk.class, 1_000);
                backlog.subList(0, count).clear();
            } catch (Maelstrom.RpcError e) {
                backlog.removeIf(each -> !goesOn(each.since()));
            }
        }
        backlogs.remove(peer);
    }

    /** Whether writes that a peer has not confirmed since then are sent again. */
    boolean goesOn(long begin) {
        return true;
    }
}

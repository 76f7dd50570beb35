package bench.engine.replay;

import module java.base;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Parts;
import bench.node.SimulatedNode;

/**
 * Records in a replay how the turns of one node change its fields. A turn belongs to the message that began it, and the
 * turn of a timer to the first wanted message that it sends. Fields are read only around the turns of wanted messages.
 */
public final class FieldRecorder {

    private static final int MAX_CHANGES = 40;

    private final String node;
    private final Consumer<Turn> listener;
    private Optional<Parts> before = Optional.empty();
    private Optional<Parts> beforeKill = Optional.empty();
    private long message;

    /** @param fields the text of each one after the turn */
    public record Turn(long message, String node, List<String> changes, Map<String, String> fields) { }

    FieldRecorder(String node, Consumer<Turn> listener) {
        this.node = node;
        this.listener = listener;
    }

    /** A restart ends with init, which is compared with the time before the kill: that shows what the node has lost. */
    void beginTurn(SimulatedNode script, long wanted, boolean isInit) {
        message = wanted;
        before = isInit && beforeKill.isPresent() ? beforeKill : read(script);
    }

    /** @param counts false if the turn has not done what was expected of it */
    void endTurn(SimulatedNode script, LongPredicate counts) {
        if (before.isPresent() && counts.test(message)) {
            read(script).ifPresent(after -> {
                Map<String, String> fields = new LinkedHashMap<>();
                after.parts().forEach((name, value) ->
                        fields.put(name, Printable.shortened(value.text(), Snapshot.MAX_FIELD_LENGTH)));
                List<String> changes = new ArrayList<>(after.changesSince(before.get(), node).limit(MAX_CHANGES + 1)
                        .toList());
                if (changes.size() > MAX_CHANGES) {
                    changes.set(MAX_CHANGES, "…");
                }
                listener.accept(new Turn(message, node, changes, fields));
            });
        }
        before = Optional.empty();
    }

    void beforeKill(SimulatedNode script) {
        beforeKill = read(script);
    }

    private static Optional<Parts> read(SimulatedNode script) {
        return script.state().map(main -> SnapshotReader.fieldsOf(main, script.handlers()));
    }
}

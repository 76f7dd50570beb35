package bench.engine.replay;

import module java.base;
import bench.engine.replay.Snapshot.Change;
import bench.engine.replay.Snapshot.Parts;

/**
 * A copy of all fields of a node's script at one moment. Comparing two copies shows what the node has changed in
 * between. An object to which several fields refer may be in the copy more than once.
 *
 * @param values  the copy of each field, by its name
 * @param origins maps each part of the copy to the object that it was copied from. The map compares by identity
 */
public record Fields(Parts values, Map<Snapshot, Object> origins) {

    private static final BinaryOperator<FieldPath> SHORTER =
            BinaryOperator.minBy(Comparator.comparingInt(path -> path.toString().length()));

    /**
     * Returns how these fields differ from an earlier copy. A change to a shared object is listed only once, under its
     * shortest path. For example, if {@code n0.log} and {@code n0.raft.log} are one list, only the first is listed.
     *
     * @param node the name of the node, with which each path begins
     */
    public Stream<Change> changesSince(Fields earlier, String node) {
        FieldPath root = FieldPath.of(node);

        // The first pass lists all changes, and finds the shortest path of each object that was modified.
        Map<Object, FieldPath> shortestPaths = new IdentityHashMap<>();
        List<Change> changes =
                values.changesSince(earlier.values, root, recordingPaths(earlier, shortestPaths)).toList();
        if (changes.size() <= 1) {
            return changes.stream();
        }

        // The second pass skips a modified object wherever it appears under another path.
        return values.changesSince(earlier.values, root, onlyShortestPaths(earlier, shortestPaths));
    }

    /** Returns a filter that admits every change, and puts the shortest path of each modified object into a map. */
    private Snapshot.Filter recordingPaths(Fields earlier, Map<Object, FieldPath> shortestPaths) {
        return (before, now, path) -> {
            Optional<Object> modified = modifiedObject(earlier, before, now);
            if (modified.isPresent()) {
                shortestPaths.merge(modified.get(), path, SHORTER);
            }
            return true;
        };
    }

    /** Returns a filter that admits the changes of a modified object only under that object's shortest path. */
    private Snapshot.Filter onlyShortestPaths(Fields earlier, Map<Object, FieldPath> shortestPaths) {
        return (before, now, path) -> {
            Optional<FieldPath> shortest = modifiedObject(earlier, before, now).map(shortestPaths::get);
            return shortest.isEmpty() || shortest.get().equals(path);
        };
    }

    /**
     * Returns the object of which both snapshots are copies, so that it was modified in place. Returns empty if the
     * field was assigned another object. That is a change of this field alone, whichever other fields share the object.
     */
    private Optional<Object> modifiedObject(Fields earlier, Snapshot before, Snapshot now) {
        Object origin = origins.get(now);
        return origin == earlier.origins.get(before) ? Optional.ofNullable(origin) : Optional.empty();
    }
}

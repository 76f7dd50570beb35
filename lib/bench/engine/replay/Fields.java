package bench.engine.replay;

import module java.base;
import bench.engine.replay.Snapshot.Change;
import bench.engine.replay.Snapshot.Parts;

/**
 * A copy of all fields of a script. An object that several of them share may be in it more than once.
 *
 * @param origins the object of which each part is a copy; compares by identity
 */
public record Fields(Parts values, Map<Snapshot, Object> origins) {

    private static final BinaryOperator<String> SHORTER = BinaryOperator.minBy(Comparator.comparingInt(String::length));

    /** How they differ from an earlier copy. A change to a shared object is listed once, under its shortest name. */
    public Stream<Change> changesSince(Fields earlier, String node) {
        Map<Object, String> names = new IdentityHashMap<>();
        List<Change> all =
                values.changesSince(
                                earlier.values,
                                node,
                                (before, now, path) -> {
                                    changedObject(earlier, before, now)
                                            .ifPresent(object -> names.merge(object, path, SHORTER));
                                    return true;
                                })
                        .toList();
        return all.size() < 2
                ? all.stream()
                : values.changesSince(
                        earlier.values,
                        node,
                        (before, now, path) ->
                                changedObject(earlier, before, now).map(names::get).orElse(path).equals(path));
    }

    /** Empty if a field has got another object. That is a change of this field, whoever else has the object. */
    private Optional<Object> changedObject(Fields earlier, Snapshot before, Snapshot now) {
        return Optional.ofNullable(origins.get(now)).filter(object -> object == earlier.origins.get(before));
    }
}

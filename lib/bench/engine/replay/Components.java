package bench.engine.replay;

import static bench.engine.replay.Reflection.isStatic;
import static bench.engine.replay.Reflection.valueOf;

import module java.base;

/**
 * Decides where in a snapshot each component of a script is copied. A <em>component</em> is an instance of one of the
 * script's own classes, other than a record or an enum.
 *
 * <p>Components often refer to each other, as a Raft object and its Log do. So a component that fields lead to is
 * copied only once, under its shortest path, and appears elsewhere as {@code (Log)}. Paths begin at the <em>roots</em>:
 * the script's instance, and the objects that its handlers have captured.
 */
final class Components {

    private final ScriptClasses scriptClasses;

    /** The roots, and the components that have been copied as the value of a field. */
    private final Set<Object> claimed = Collections.newSetFromMap(new IdentityHashMap<>());

    /** For each component, the smallest number of fields that lead to it from a root. */
    private final Map<Object, Integer> depths = new IdentityHashMap<>();

    Components(ScriptClasses scriptClasses) {
        this.scriptClasses = scriptClasses;
    }

    /** Marks a root as copied. Returns false if it has been copied already. */
    boolean claimRoot(Object root) {
        return claimed.add(root);
    }

    /** Searches breadth first from a root, to find the shortest path to each component. */
    void measureDepthsFrom(Object root) {
        List<Object> level = List.of(root);
        for (int depth = 1; depth <= SnapshotReader.MAX_DEPTH; depth++) {
            // A level with more objects than a snapshot can hold is not searched further.
            if (level.isEmpty() || level.size() > SnapshotReader.MAX_VALUES) {
                return;
            }
            List<Object> nextLevel = new ArrayList<>();
            for (Object value : level.stream().flatMap(Components::fieldValuesOf).toList()) {
                if (isComponent(value) && !scriptClasses.isPlainCollection(value) && !depths.containsKey(value)) {
                    depths.put(value, depth);
                    nextLevel.add(value);
                }
            }
            level = nextLevel;
        }
    }

    private static Stream<Object> fieldValuesOf(Object owner) {
        return Reflection.fieldsOf(owner.getClass()).stream()
                .filter(field -> !isStatic(field) && ScriptClasses.nameInCopy(field, owner).isPresent())
                .map(field -> valueOf(field, owner))
                .filter(Objects::nonNull);
    }

    boolean isComponent(Object value) {
        return scriptClasses.contains(value.getClass()) && !(value instanceof Record) && !(value instanceof Enum<?>);
    }

    /** Returns whether a component is to be copied at this depth: only at its smallest depth, and only once. */
    boolean claim(Object component, int depth) {
        boolean hasShorterPath = depth > depths.getOrDefault(component, SnapshotReader.MAX_DEPTH);
        if (hasShorterPath) {
            return false;
        }
        return claimed.add(component);
    }
}

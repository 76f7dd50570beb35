package bench.report.explain.trace.describe;

import module java.base;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Turn;
import bench.finding.Frame;

/**
 * The changes of a step that differ only in the key of a map, and so are shown as one line. For example, a node adds a
 * value to the outbox of each peer: {@code n0.outboxes["n1", "n2"]: +5}.
 */
final class EqualChanges {

    /** Of more keys, only the first few are named. */
    private static final int MAX_NAMED_KEYS = 4;

    /** What the changes have in common: their text before and behind the key, and the line that has made them. */
    private record Shape(String before, String behind, Optional<Frame> line) {}

    private final Shape shape;
    private final Set<String> keys = new LinkedHashSet<>();

    private EqualChanges(Shape shape) {
        this.shape = shape;
    }

    /** Groups the effects of a step. Each group stands where its first effect did. */
    static List<EqualChanges> group(List<Turn.Effect> effects, Function<Turn.Effect, String> textOf) {
        List<EqualChanges> groups = new ArrayList<>();
        Map<Shape, EqualChanges> byShape = new HashMap<>();
        for (Turn.Effect effect : effects) {
            String text = textOf.apply(effect);
            Optional<FieldPath> entry = effect.subject().upToLastKey().filter(path -> text.startsWith(path.toString()));
            if (entry.isEmpty()) {
                groups.add(new EqualChanges(new Shape(text, "", effect.line())));
                continue;
            }
            String key = entry.get().parts().getLast().name();
            int keyEnd = entry.get().toString().length() - "]".length();
            Shape shape = new Shape(text.substring(0, keyEnd - key.length()), text.substring(keyEnd), effect.line());

            EqualChanges group = byShape.get(shape);
            if (group == null || group.keys.contains(key)) { // a change that is made again is shown again
                group = new EqualChanges(shape);
                groups.add(group);
                byShape.put(shape, group);
            }
            group.keys.add(key);
        }
        return groups;
    }

    Optional<Frame> line() {
        return shape.line;
    }

    String text() {
        if (keys.size() <= MAX_NAMED_KEYS) {
            return shape.before + String.join(", ", keys) + shape.behind;
        }
        List<String> named = keys.stream().limit(MAX_NAMED_KEYS - 1).toList();
        int others = keys.size() - named.size();
        return "%s%s and %d more%s".formatted(shape.before, String.join(", ", named), others, shape.behind);
    }
}

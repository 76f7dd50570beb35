package bench.report.explain.trace.fold;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn.Effect;

/**
 * Merges the changes that many events have made to the same field of a node, so that one step can show them in one row.
 * For example, {@code n0.term: 1 → 2}, {@code 2 → 3} and {@code 3 → 4} become {@code n0.term: 1 → … → 4}.
 */
final class EffectMerger {

    /** The effects on each field in the order of the run. The fields are sorted by name. */
    private final SortedMap<String, List<Effect>> byField;

    /** @param effects in the order of the run */
    EffectMerger(Stream<Effect> effects) {
        this.byField = effects.collect(Collectors.groupingBy(EffectMerger::fieldOf, TreeMap::new, Collectors.toList()));
    }

    /**
     * Returns the field that an effect changes. The entries of a map count as one field if their keys are numbers, such
     * as the ids of requests: {@code n0.pending[7]} gives {@code n0.pending[…]}.
     */
    static String fieldOf(Effect effect) {
        return effect.subject().replaceAll("\\[\\d+]", "[…]");
    }

    /** Returns the given effects, each replaced with the range up to its field's last value where there is one. */
    List<Effect> extendToLastValues(List<Effect> firstEffects) {
        return firstEffects.stream().map(effect -> asRange(byField.get(fieldOf(effect))).orElse(effect)).toList();
    }

    /** Returns one effect for each field: its only change, the range of its values, or the count of its changes. */
    List<Effect> onePerField() {
        return byField.values().stream().map(EffectMerger::merge).toList();
    }

    private static Effect merge(List<Effect> ofOneField) {
        if (ofOneField.size() == 1) {
            return ofOneField.getFirst();
        }
        return asRange(ofOneField).orElseGet(() -> withText(ofOneField, Nouns.count(ofOneField.size(), "change")));
    }

    /**
     * Returns an effect that names the first and the last value of a field. Empty unless there are several effects,
     * and each replaces the whole value of that field.
     */
    private static Optional<Effect> asRange(List<Effect> ofOneField) {
        String field = fieldOf(ofOneField.getFirst());
        List<Snapshot.Change> replacements =
                ofOneField.stream()
                        .flatMap(effect -> effect.change().stream())
                        .filter(change -> !change.isOfItems() && change.subject().equals(field))
                        .toList();
        if (ofOneField.size() == 1 || replacements.size() < ofOneField.size()) {
            return Optional.empty();
        }

        String fromFirstValue = replacements.getFirst().difference().replaceFirst(" → .*", " → …"); // "1 → …"
        String toLastValue = replacements.getLast().difference().replaceFirst(".*(?= → )", ""); // " → 4"
        return Optional.of(withText(ofOneField, fromFirstValue + toLastValue));
    }

    /** Returns an effect that stands for all of these, and has the source line of the first. */
    private static Effect withText(List<Effect> ofOneField, String text) {
        Effect first = ofOneField.getFirst();
        String field = fieldOf(first);
        return new Effect(field, field + ": " + text, first.line(), Optional.empty());
    }
}

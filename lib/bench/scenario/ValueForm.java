package bench.scenario;

import module java.base;
import bench.history.format.Edn;
import bench.history.format.Keyword;

/**
 * Compares the form of a value in a scenario with an example of its operation. Given the example {@code [[:w 1 7]]},
 * the value {@code [[:w 2 3] [:w 4 5]]} has the right form, but in {@code [[:w "x" 3]]} a key must be a whole number.
 */
final class ValueForm {

    /** What error messages call the parts of {@code [:w 1 7]}. A pair of key and value has only the last two. */
    private static final List<String> PART_NAMES = List.of("a micro-operation", "a key", "a value");

    private ValueForm() {}

    /** Returns a phrase that says how a value differs in form from the example, or empty if it does not. */
    static Optional<String> describeMismatch(Object example, Object value) {
        return compare("the value", example, value);
    }

    /**
     * Returns how a value differs in form from an example, or empty if it does not. Where the example has nil, anything
     * will do. Where it has a keyword, the value must have the same one. Nil may replace a string or a number.
     *
     * @param subject what the message calls the value, such as "a key"
     */
    private static Optional<String> compare(String subject, Object example, Object value) {
        return switch (example) {
            case null -> Optional.empty();
            case Keyword keyword -> problemUnless(keyword.equals(value), subject + " must begin with " + keyword);
            case List<?> examples when value instanceof List<?> items -> compareLists(examples, items);
            case List<?> _ -> Optional.of(subject + " must be a list");
            case String _ -> problemUnless(value == null || value instanceof String, subject + " must be a string");
            default -> problemUnless(value == null || value instanceof Long, subject + " must be a whole number");
        };
    }

    private static Optional<String> compareLists(List<?> example, List<?> value) {
        return ScenarioValidator.hasAnyLength(example) ? compareItems(example, value) : compareParts(example, value);
    }

    private static Optional<String> problemUnless(boolean isValid, String problem) {
        return isValid ? Optional.empty() : Optional.of(problem);
    }

    /** Returns the first problem in a list of any length, each of whose items must be like one of the examples. */
    private static Optional<String> compareItems(List<?> examples, List<?> items) {
        return items.stream().flatMap(item -> compareItem(examples, item).stream()).findFirst();
    }

    /**
     * Returns empty if an item is like one of the examples, and otherwise how it differs from the first. If some
     * examples begin with the item's keyword, only those count, so that a bad write is compared with a write.
     */
    private static Optional<String> compareItem(List<?> examples, Object item) {
        List<?> ofSameKind = examples.stream().filter(example -> beginAlike(example, item)).toList();
        List<?> candidates = ofSameKind.isEmpty() ? examples : ofSameKind;

        List<String> problems = new ArrayList<>();
        for (Object example : candidates) {
            String subject = example instanceof List<?> ? "a micro-operation" : "a key";
            Optional<String> problem = compare(subject, example, item);
            if (problem.isEmpty()) {
                return Optional.empty();
            }
            problems.add(problem.get());
        }
        return Optional.of(problems.getFirst());
    }

    /** Whether both are lists with the same first element. */
    private static boolean beginAlike(Object example, Object item) {
        return example instanceof List<?> exampleParts
                && item instanceof List<?> parts
                && parts.indexOf(exampleParts.getFirst()) == 0;
    }

    /** Returns the first problem in a tuple: a micro-operation, or a pair of key and value. */
    private static Optional<String> compareParts(List<?> example, List<?> parts) {
        if (parts.size() != example.size()) {
            return Optional.of(Edn.write(parts) + " should have " + example.size() + " parts");
        }
        List<String> names = PART_NAMES.subList(PART_NAMES.size() - example.size(), PART_NAMES.size());
        for (int i = 0; i < parts.size(); i++) {
            Optional<String> problem = compare(names.get(i), example.get(i), parts.get(i));
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }
}

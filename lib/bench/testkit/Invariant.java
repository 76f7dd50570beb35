package bench.testkit;

import module java.base;
import bench.base.text.Times;
import bench.run.monitor.InvariantChecker.Condition;
import tools.jackson.databind.JsonNode;

/**
 * A property of the nodes that must hold after every {@link Step} of every run. An invariant often breaks long before a
 * client sees a wrong value, and so points closer to the bug. See lib/docs/junit.md.
 *
 * @param name     what a failure calls the invariant
 * @param newCheck makes the check for one run. A check may remember earlier steps, but must share no state with other
 *                 checks, because several runs go on at the same time. It fails by returning false, or by throwing an
 *                 {@link AssertionError}
 */
public record Invariant(String name, Supplier<Predicate<Step>> newCheck) {

    /** Collects values that must stay the same for their keys throughout a run, on all nodes and across restarts. */
    public interface Facts {

        /**
         * Records a key's value. Throws an {@link AssertionError} if the key has had another value before. The type of
         * a whole number or a string does not matter: {@code 3}, {@code 3L} and the JSON number 3 are one key.
         */
        void put(Object key, Object value);
    }

    /** Returns an invariant that looks at each step on its own, and remembers nothing. */
    public static Invariant always(String name, Predicate<Step> check) {
        return new Invariant(name, () -> check);
    }

    /**
     * Returns the invariant that no key ever has two values; for example, that no term has two leaders.
     *
     * @param observer is called after each step, and puts the keys and values that it finds there into the facts
     */
    public static Invariant unique(String name, BiConsumer<Step, Facts> observer) {
        return new Invariant(name, () -> new UniquenessCheck(observer));
    }

    /** Converts invariants to the simulator's form: for each, a factory of the condition to check in one run. */
    static List<Supplier<Condition>> conditions(List<Invariant> invariants) {
        return invariants.stream().<Supplier<Condition>>map(invariant -> invariant::newCondition).toList();
    }

    private Condition newCondition() {
        Predicate<Step> check = newCheck.get();
        return new Condition(name, turn -> check.test(new Step(turn)));
    }

    static boolean isWholeNumber(Object value) {
        return value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
    }

    /** Returns a value in a form that equals the same value in other types, also inside lists, sets and maps. */
    private static Object normalize(Object value) {
        return switch (value) {
            case Number number when isWholeNumber(number) -> number.longValue();
            case JsonNode json when json.isIntegralNumber() && json.canConvertToLong() -> json.longValue();
            case JsonNode json when json.isString() -> json.stringValue();
            case List<?> items -> items.stream().map(Invariant::normalize).toList();
            case Set<?> members -> members.stream().map(Invariant::normalize).collect(Collectors.toSet());
            case Map<?, ?> map -> normalize(map.entrySet());
            case Map.Entry<?, ?> entry -> Arrays.asList(normalize(entry.getKey()), normalize(entry.getValue()));
            case null, default -> value;
        };
    }

    /** The check of {@link #unique} for one run. It fails by throwing, so that it can name both values. */
    private static final class UniquenessCheck implements Predicate<Step> {

        private record Sighting(Object value, String node, Duration time) {}

        private final BiConsumer<Step, Facts> observer;
        private final Map<Object, Sighting> firstSightings = new HashMap<>();

        UniquenessCheck(BiConsumer<Step, Facts> observer) {
            this.observer = observer;
        }

        @Override
        public boolean test(Step step) {
            observer.accept(step, (key, value) -> checkFact(step, key, value));
            return true;
        }

        private void checkFact(Step step, Object key, Object value) {
            Sighting first = firstSightings.get(normalize(key));
            if (first == null) {
                firstSightings.put(normalize(key), new Sighting(value, step.node().id(), step.time()));
            } else if (!Objects.equals(normalize(first.value), normalize(value))) {
                String time = Times.seconds(first.time.toNanos());
                throw new AssertionError(
                        "For %s it has %s, but %s had %s at %s.".formatted(key, value, first.node, first.value, time));
            }
        }
    }
}

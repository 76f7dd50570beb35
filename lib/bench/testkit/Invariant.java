package bench.testkit;

import module java.base;
import bench.base.text.Times;
import bench.run.monitor.InvariantChecker.Condition;

/**
 * A property that must hold after every {@link Step} of every run. It often breaks long before a client sees a wrong
 * value. See lib/docs/junit.md.
 *
 * @param newCheck makes the check for one run, which may remember earlier steps. Several runs go on at the same time.
 *                 A check fails by returning false, or by an assertion
 */
public record Invariant(String name, Supplier<Predicate<Step>> newCheck) {

    /** Values that must stay the same for their keys throughout a run, on all nodes and across restarts. */
    public interface Facts {
        void put(Object key, Object value);
    }

    /** An invariant that needs no memory. */
    public static Invariant always(String name, Predicate<Step> check) {
        return new Invariant(name, () -> check);
    }

    /** The invariant that no key ever has two values, such as a term and its leader. */
    public static Invariant unique(String name, BiConsumer<Step, Facts> observer) {
        record Seen(Object value, String node, Duration time) {}
        return new Invariant(
                name,
                () -> {
                    Map<Object, Seen> seen = new HashMap<>();
                    return step -> {
                        observer.accept(
                                step,
                                (key, value) -> {
                                    Seen first =
                                            seen.computeIfAbsent(
                                                    key, _ -> new Seen(value, step.node().id(), step.time()));
                                    if (!Objects.equals(first.value, value)) {
                                        throw new AssertionError(
                                                "For %s it has %s, but %s had %s at %s."
                                                        .formatted(
                                                                key,
                                                                value,
                                                                first.node,
                                                                first.value,
                                                                Times.seconds(first.time.toNanos())));
                                    }
                                });
                        return true;
                    };
                });
    }

    static List<Supplier<Condition>> conditions(List<Invariant> invariants) {
        return invariants.stream()
                .<Supplier<Condition>>map(each ->
                        () -> {
                            Predicate<Step> check = each.newCheck.get();
                            return new Condition(each.name, turn -> check.test(new Step(turn)));
                        })
                .toList();
    }
}

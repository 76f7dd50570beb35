package bench.search.pool;

import module java.base;
import bench.run.TestOptions;
import bench.scenario.Scenario;

/**
 * The options of a test, in a form that can be sent to a {@link Worker}.
 *
 * @param scenario the text of the test's plan, whose values would lose their types in JSON; null if it has none
 */
public record PortableOptions(TestOptions withoutPlan, String scenario) {

    public static PortableOptions of(TestOptions test) {
        String scenario = test.hasPlan() ? new Scenario("", test, List.of(), "").write() : null;
        return new PortableOptions(test.withPlan(null), scenario);
    }

    public TestOptions options() {
        return scenario == null
                ? withoutPlan
                : withoutPlan.withPlan(Scenario.read("the scenario", scenario, withoutPlan).plan());
    }
}

package bench.search.pool;

import module java.base;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.scenario.Scenario;

/**
 * The options of a test, in a form that can be sent to a worker process as JSON.
 *
 * <p>The values in a test's plan, which lists its operations and faults, would lose their types in JSON. So the plan is
 * sent as the text of a scenario file.
 *
 * @param withoutPlan all options except the plan
 * @param scenario the plan as the text of a scenario, or null if the test has no plan
 */
public record PortableOptions(TestOptions withoutPlan, String scenario) {

    public static PortableOptions of(TestOptions test) {
        String scenario = test.hasPlan() ? scenarioText(test) : null;
        return new PortableOptions(test.withPlan(null), scenario);
    }

    private static String scenarioText(TestOptions test) {
        return new Scenario(/* title= */ "", test, /* args= */ List.of(), /* expected= */ "").write();
    }

    /** Returns the original options, with their plan. */
    public TestOptions options() {
        if (scenario == null) {
            return withoutPlan;
        }
        Plan plan = Scenario.read("the scenario", scenario, withoutPlan).plan();
        return withoutPlan.withPlan(plan);
    }
}

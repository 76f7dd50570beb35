import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.run.Plan;
import bench.run.TestOption;
import bench.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What each fault needs besides the switches that the compiler checks. */
class FaultTypeTest {

    private static final String FAULTS = "bench.history.FaultType#OF_NEMESIS";
    private static final List<String> TARGETS = List.of("", "n1 | n0", "n1", "{\"n1\" [5 107]}", "{\"n1\" 800}");

    private static Optional<FaultTarget> parse(FaultType fault, String text) {
        try {
            return Optional.of(fault.parseTarget(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @FieldSource(FAULTS)
    void aScenarioReadsWhatItWrites(FaultType fault) {
        FaultTarget target =
                TARGETS.stream()
                        .flatMap(text -> parse(fault, text).stream())
                        .filter(parsed -> Set.of("n0", "n1").containsAll(parsed.nodes()))
                        .findFirst()
                        .orElseThrow();
        Plan plan =
                new Plan(
                        List.of(),
                        List.of(
                                new Plan.FaultChange(1_000_000, fault, true, target),
                                new Plan.FaultChange(2_000_000, fault, false, FaultTarget.ALL)),
                        List.of());
        assertEquals(plan, Scripts.scenario(new Scenario("", List.of("test"), plan, "").write()).plan());
    }

    @ParameterizedTest
    @FieldSource(FAULTS)
    void theHelpOfTheOptionNamesIt(FaultType fault) {
        assertTrue(
                List.of(TestOption.NEMESIS.description.split("[ ,.;]+")).contains(fault.toString()),
                "the description of TestOption.NEMESIS lacks " + fault);
    }

    @Test
    void aHeldLinkKeepsItsNameInAJournal() {
        assertEquals(
                new Event.Fault(FaultType.HOLD, "hold-n0->n1", true, FaultTarget.ALL),
                Event.Fault.named("hold-n0->n1", true, FaultTarget.ALL).orElseThrow());
    }
}

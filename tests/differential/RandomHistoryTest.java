import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.check.elle.RwRegister;
import bench.history.History;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Random histories are worth comparing: some are valid and some are not, and a seed repeats its history. */
class RandomHistoryTest {

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("workloads")
    void someAreValidAndSomeAreNot(String workload) {
        Set<Status> found = LongStream.rangeClosed(1, 200).mapToObj(seed -> RandomHistory.of(workload, seed))
                .map(random -> random.verdicts().get("workload").valid()).collect(Collectors.toSet());
        assertTrue(found.containsAll(Set.of(Status.VALID, Status.INVALID)), found::toString);
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void aSeedRepeatsItsHistory(String workload) {
        assertEquals(RandomHistory.of(workload, 7).history().ops(), RandomHistory.of(workload, 7).history().ops());
    }

    /** Under Adya's name for a model, the checker takes no shortcut. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"read-uncommitted, PL-1", "read-committed, PL-2"})
    void skippingAntiDependenciesChangesNoResult(String model, String alias) {
        for (int seed = 1; seed <= 300; seed++) {
            History history = RandomHistory.of("txn-rw-register", seed).history();
            assertEquals(new RwRegister(List.of(alias)).check(history).toMap(),
                    new RwRegister(List.of(model)).check(history).toMap(), "seed " + seed);
        }
    }

    private static Set<String> workloads() {
        return Set.copyOf(RandomHistory.workloads());
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.check.Status;
import bench.check.elle.ConsistencyModels;
import bench.check.elle.ListAppend;
import bench.check.elle.RwRegister;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of consistency models, and which of them are stronger than others. */
class ConsistencyModelsTest {

    private static final String SERIAL = "0 ok w x 1, r y nil | 1 ok r x 1, w x 2 | 0 ok r x 2";
    private static final String ABORTED_READ = "0 fail w x 1 | 1 ok r x 1 | 1 ok w y 1 | 0 ok r y 1";
    private static final String LOST_UPDATE = "0 begin r x nil, w x 1 | 1 begin r x nil, w x 2 | 0 ok | 1 ok";
    private static final String READ_SKEW = "0 ok w x 1, w y 1 | 1 ok r x 1, r y nil";
    private static final String WRITE_SKEW = "0 begin r x nil, w y 1 | 1 begin r y nil, w x 1 | 0 ok | 1 ok";
    private static final String STALE_READ = "0 ok w x 1 | 1 ok r x nil | 0 ok r x 1";

    private static Status judge(String history, String... models) {
        return new RwRegister(List.of(models)).check(Histories.of(history)).valid();
    }

    @Test
    void helpTextsOfferAllModelsButNotAdyasNames() {
        assertEquals(
                List.of(
                        "1SR",
                        "PRAM",
                        "causal",
                        "causal-cerone",
                        "conflict-serializable",
                        "consistent-view",
                        "cursor-stability",
                        "forward-consistent-view",
                        "linearizable",
                        "monotonic-atomic-view",
                        "monotonic-reads",
                        "monotonic-snapshot-read",
                        "monotonic-view",
                        "monotonic-writes",
                        "parallel-snapshot-isolation",
                        "prefix",
                        "read-atomic",
                        "read-committed",
                        "read-uncommitted",
                        "read-your-writes",
                        "repeatable-read",
                        "sequential",
                        "serializable",
                        "session-serializable",
                        "snapshot-isolation",
                        "strict-serializable",
                        "strong-read-committed",
                        "strong-read-uncommitted",
                        "strong-serializable",
                        "strong-session-read-committed",
                        "strong-session-read-uncommitted",
                        "strong-session-serializable",
                        "strong-session-snapshot-isolation",
                        "strong-snapshot-isolation",
                        "update-atomic",
                        "update-serializable",
                        "view-serializable",
                        "writes-follow-reads"),
                ConsistencyModels.names());
    }

    @ParameterizedTest
    @CsvSource({
        "PL-1, read-uncommitted",
        "PL-2, read-committed",
        "PL-CS, cursor-stability",
        "PL-2L, monotonic-view",
        "PL-MSR, monotonic-snapshot-read",
        "PL-2+, consistent-view",
        "PL-FCV, forward-consistent-view",
        "PL-2.99, repeatable-read",
        "PL-3U, update-serializable",
        "PL-SI, snapshot-isolation",
        "PL-3, serializable",
        "PL-SS, strong-serializable",
        "conflict-serializable, serializable",
        "strict-serializable, strong-serializable",
        "strong-session-PL-1, strong-session-read-uncommitted",
        "strong-session-PL-2, strong-session-read-committed",
        "strong-PL-1, strong-read-uncommitted",
        "strong-PL-2, strong-read-committed"
    })
    void aModelMayHaveTwoNames(String alias, String model) {
        for (String broken : List.of(ABORTED_READ, LOST_UPDATE, READ_SKEW, WRITE_SKEW, STALE_READ)) {
            assertEquals(judge(broken, model), judge(broken, alias));
        }
    }

    @Test
    void otherNamesAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> new RwRegister(List.of("very-serializable")));
        assertThrows(IllegalArgumentException.class, () -> new ListAppend(List.of("very-serializable")));
    }

    @Test
    void aModelIsHeldToWhatTheWeakerOnesForbid() {
        assertEquals(
                List.of(),
                ConsistencyModels.names().stream().filter(model -> judge(SERIAL, model) != Status.VALID).toList());
        assertEquals(
                List.of(
                        "1SR",
                        "PRAM",
                        "causal",
                        "linearizable",
                        "monotonic-reads",
                        "monotonic-writes",
                        "read-uncommitted",
                        "read-your-writes",
                        "sequential",
                        "session-serializable",
                        "strong-read-uncommitted",
                        "strong-session-read-uncommitted",
                        "view-serializable",
                        "writes-follow-reads"),
                ConsistencyModels.names().stream()
                        .filter(model -> judge(ABORTED_READ, model) == Status.VALID)
                        .toList());
    }

    @Test
    void severalModelsMustAllHold() {
        assertEquals(Status.INVALID, judge(LOST_UPDATE, "read-committed", "update-atomic"));
        assertEquals(Status.VALID, judge(LOST_UPDATE, "read-committed"));
    }
}

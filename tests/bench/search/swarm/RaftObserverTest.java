import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.course.Catalogue;
import bench.history.Event;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.swarm.RaftObserver;
import bench.search.swarm.RunFinding;
import org.junit.jupiter.api.Test;

/** Which tests and messages get Raft's rules checked without {@code --invariants raft}. */
class RaftObserverTest {

    private static final String HEARTBEAT =
            """
            {"type":"append_entries","term":1,"prev_log_index":0,"prev_log_term":0,"leader_commit":0,"entries":[]}\
            """;

    private static final Optional<String> WARNING = Optional.of("raft-rule-broken");

    private static TestOptions level(String name) {
        return Catalogue.require(name).test().withSeed(1);
    }

    /** Returns the code of the finding for a run in which n0 and n1 each send this message to n2. */
    private static Optional<String> findingIfTwoNodesSend(String body, TestOptions test) {
        RaftObserver observer = new RaftObserver(test, test);
        observer.record(0, new Event.Send(1, "n0", "n2", body));
        observer.record(0, new Event.Send(2, "n1", "n2", body));
        return observer.check().map(RunFinding::finding).map(finding -> finding.code());
    }

    @Test
    void twoLeadersGetAWarningAtBothLevels() {
        assertEquals(WARNING, findingIfTwoNodesSend(HEARTBEAT, level("7c")));
        assertEquals(WARNING, findingIfTwoNodesSend(HEARTBEAT, level("7d")));
    }

    @Test
    void theFieldsMayHaveAnyCase() {
        assertEquals(WARNING, findingIfTwoNodesSend(HEARTBEAT.replace("term", "Term"), level("7c")));
        assertEquals(WARNING, findingIfTwoNodesSend(HEARTBEAT.toUpperCase(Locale.ROOT), level("7c")));
    }

    @Test
    void otherTestsAreNotChecked() {
        TestOptions checkedAnyway = level("7c").with(TestOption.INVARIANTS, TestOption.RAFT);
        for (TestOptions test : List.of(level("7b"), level("9"), checkedAnyway)) {
            assertEquals(Optional.empty(), findingIfTwoNodesSend(HEARTBEAT, test), test::toString);
        }
    }

    @Test
    void otherAlgorithmsAreNotChecked() {
        assertEquals(Optional.empty(), findingIfTwoNodesSend("{\"type\":\"prepare\",\"ballot\":1}", level("7c")));
        assertEquals(Optional.empty(), findingIfTwoNodesSend("{\"type\":\"prepare\",\"term\":1}", level("7c")));
    }

    @Test
    void aMessageThatMakesTheCheckerThrowLeavesTheRunUnchecked() {
        assertEquals(Optional.empty(), findingIfTwoNodesSend("{\"term\":", level("7c")));
    }
}

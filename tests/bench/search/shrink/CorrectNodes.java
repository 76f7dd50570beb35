import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Requirement;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.ScenarioRepair;

/** Checks that a shrunk scenario tells a buggy node from a correct one. */
final class CorrectNodes {

    private static final Map<String, String> BY_WORKLOAD =
            Map.of(
                    "echo",
                    "echo_after_a_pause",
                    "unique-ids",
                    "ids_from_the_oracle",
                    "broadcast",
                    "gossip_everything",
                    "g-counter",
                    "counter_of_operations",
                    "pn-counter",
                    "counter_of_operations",
                    "kafka",
                    "logs_in_lin_kv",
                    "txn-rw-register",
                    "transactions_in_one_cell",
                    "lin-kv",
                    "lin_kv_by_itself");

    private final Scripts examples;

    /** @param classes an empty folder */
    CorrectNodes(Path classes) throws IOException {
        examples =
                Scripts.compile(
                        Stream.of("lib/examples/write_ahead.java", "lib/examples/list_append.java", "txn.java")
                                .map(Shell.home()::resolve)
                                .toList(),
                        classes);
    }

    static boolean fails(RunResult run) {
        return run.reason().ending().isFailure() && !run.hasNothingToCheck();
    }

    /**
     * The buggy node fails the stored scenario for its original reason, and a correct node passes it.
     *
     * @param fixed the name of its fixed version, if it has one. That is checked as on a remembered scenario: without a
     *              quorum, it may refuse the only read there is
     */
    void assertOnlyFailedBy(Player buggy, Optional<String> fixed, RunResult original, String stored) {
        TestOptions small = Scripts.parse(Scripts.scenario(stored));
        assertTrue(ScenarioRepair.isFair(small, original.test().settings().nodes()), stored);
        assertTrue(original.failsLike(buggy.play(small, Journal.NOBODY)), stored);
        Set<Requirement> required = new HashSet<>(small.required());
        required.remove(Requirement.NO_SERVICES); // the correct registers use lin-kv
        TestOptions test = small.with(TestOption.REQUIRE, required);
        RunResult correct =
                fixed.isPresent()
                        ? Specimen.compiled().player(fixed.get()).play(test, Journal.NOBODY).asVariant()
                        : nodeFor(original.test()).play(test, Journal.NOBODY);
        assertFalse(fails(correct), correct.reason() + "\n" + stored);
    }

    private Player nodeFor(TestOptions test) {
        if (test.workload().equals("broadcast") && test.killsNodes()) {
            return examples.player("write_ahead");
        } else if (test.workload().equals("txn-rw-register") && test.availability() != null) {
            return examples.player("txn");
        }
        return test.workload().equals("txn-list-append")
                ? examples.player("list_append")
                : Specimen.compiled().player(BY_WORKLOAD.get(test.workload()));
    }
}

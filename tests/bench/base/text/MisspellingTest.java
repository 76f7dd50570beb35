import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.text.Misspelling;
import bench.check.elle.ConsistencyModels;
import bench.workload.Workloads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which name people mean who type another one. */
@Tag("quick")
class MisspellingTest {

    @ParameterizedTest
    @CsvSource({
        "serialisable, serializable",
        "snapshot, snapshot-isolation",
        "SI, snapshot-isolation",
        "RC, read-committed",
        "linearizability, linearizable",
        "causal-consistency, causal",
        "Read Committed, read-committed",
        "repeatable, repeatable-read",
        "uniqueid, unique-ids",
        "counter, g-counter",
        "kafka-log, kafka",
        "txn-append, txn-list-append",
        "linkv, lin-kv",
        "xyz,"
    })
    void theNearestNameIsFound(String typed, String meant) {
        List<String> names = Stream.concat(ConsistencyModels.names().stream(), Workloads.names().stream()).toList();
        assertEquals(Optional.ofNullable(meant), Misspelling.closest(typed, names));
    }
}

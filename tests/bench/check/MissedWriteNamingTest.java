import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Checker;
import bench.check.MissedWrite;
import bench.check.SetFull;
import bench.check.elle.RwRegister;
import bench.check.kafka.KafkaChecker;
import bench.check.linear.Linearizable;
import bench.history.History;
import bench.history.Op;
import org.junit.jupiter.api.Test;

/** A checker names the write that was missed, and who has missed it. */
class MissedWriteNamingTest {

    /** Describes the missed write of each violation that has one. */
    private static List<String> missedWrites(Checker checker, String events) {
        History history = Histories.of(events);
        return checker.check(history).violations().stream()
                .flatMap(violation -> violation.missedWrite().stream())
                .map(MissedWriteNamingTest::describe)
                .toList();
    }

    private static String describe(MissedWrite write) {
        String reader = write.reader() instanceof MissedWrite.Read(Op read) ? "process " + read.process() : "all";
        return "%s of process %d, missed by %s".formatted(write.access().value(), write.operation().process(), reader);
    }

    @Test
    void aLostElementIsTracedToItsAdditionEvenIfOnlyAReadProvesIt() {
        assertEquals(
                List.of("7 of process 0, missed by process 2"),
                missedWrites(new SetFull("add"), "0 info add 7 | 1 ok read [7] | 2 ok read []"));
    }

    @Test
    void aStaleReadMissesTheNewerWrite() {
        assertEquals(
                List.of("2 of process 1, missed by process 2"),
                missedWrites(new Linearizable(), "0 ok write x=1 | 1 ok write x=2 | 2 ok read x=1"));
    }

    @Test
    void aReadOfAValueThatNobodyWroteMissesNothing() {
        assertEquals(List.of(), missedWrites(new Linearizable(), "0 ok read x=9"));
    }

    @Test
    void aTransactionThatSeesHalfOfAnotherMissesTheRest() {
        assertEquals(
                List.of("2 of process 0, missed by process 1"),
                missedWrites(new RwRegister(List.of("serializable")), "0 ok w x 1, w y 2 | 1 ok r x 1, r y nil"));
    }

    @Test
    void anUnseenMessageIsMissedByAll() {
        assertEquals(
                List.of("6 of process 1, missed by all"),
                missedWrites(new KafkaChecker(), "0 ok send x 0:5 | 1 ok send x 1:6 | 2 ok poll x 0:5"));
    }
}

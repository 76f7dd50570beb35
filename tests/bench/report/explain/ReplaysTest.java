import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A journal can have millions of events, so the stories of a run go through it only a few times. */
class ReplaysTest {

    private static final int MOST_REPLAYS = 3;

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    @ParameterizedTest
    @MethodSource("broken")
    void allStoriesOfARunTakeThreeReplaysAtMost(Specimen broken) {
        Specimen.Conviction told = broken.conviction();
        AtomicInteger replays = new AtomicInteger();
        new Explainer(broken.options().get(1), told.run().outcome().history(), journal -> {
            replays.incrementAndGet();
            told.replay(journal);
        }).tell(told.run().verdicts());
        assertTrue(replays.get() <= MOST_REPLAYS, replays + " replays");
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Journal;
import bench.net.DeliveryCost;
import bench.net.EventLoop.Clock;
import bench.net.EventLoop.Lateness;
import bench.net.EventLoop;
import bench.net.Message;
import bench.net.Network.Receiver;
import bench.net.Network;
import bench.net.nemesis.Fates.Latency;
import bench.net.nemesis.Fates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

/** The bench measures how late its own events are. */
@Tag("real")
class LatenessTest {

    private static final long LATE_NANOS = 20_000_000;

    /** A loop in real time. Its first event takes so long that the second one is late. */
    private static EventLoop lateLoop(Consumer<EventLoop> second) {
        EventLoop loop = new EventLoop(new Clock.Wall());
        loop.at(0, () -> {
            long end = loop.now() + LATE_NANOS;
            while (loop.now() < end) {
                Thread.onSpinWait();
            }
        });
        loop.at(0, () -> second.accept(loop));
        loop.sleep(0);
        return loop;
    }

    @Test
    void anEventWaitsForTheOneBeforeIt() {
        assertTrue(lateLoop(_ -> { }).lateness().quantileMillis(1) >= 19);
    }

    /** Else each hop of a message would add to how late it is. */
    @Test
    void aLateEventKnowsWhenItWasDue() {
        lateLoop(loop -> assertTrue(loop.now() - loop.dueNanos() >= LATE_NANOS));
    }

    @Test
    void whatIsSentLateArrivesNoLaterForThat() {
        List<Long> due = new ArrayList<>();
        lateLoop(loop -> {
            Fates fates = new Fates(new Latency(Latency.Distribution.CONSTANT, 100), 1);
            Network network = new Network(loop, fates, new DeliveryCost(0, _ -> false), Journal.NOBODY);
            network.add("n0", new Receiver() {
                @Override
                public void expect(Message message, long dueNanos) {
                    due.add(dueNanos - loop.dueNanos());
                }

                @Override
                public void receive(Message message) {
                }
            });
            network.send("n1", "n0", JsonNodeFactory.instance.objectNode());
        });
        assertEquals(List.of(100_000_000L), due);
    }

    @Test
    void inVirtualTimeNothingIsLate() {
        EventLoop loop = new EventLoop(new Clock.Virtual());
        loop.sleepUntil(5_000_000);
        loop.sleep(0);
        Lateness lateness = loop.lateness();
        assertEquals(0, lateness.quantileMillis(1));
    }

    /** A process gets a message from another thread, so its reply can be there before a late loop notes the arrival. */
    @Test
    void whatAnotherThreadPostsComesAfterWhatWasDueEarlier() {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Wall());
        List<String> order = new ArrayList<>();
        loop.soon(() -> order.add("arrival"));
        for (long due = loop.now(); loop.now() == due;) {
            Thread.onSpinWait();
        }
        loop.post(() -> order.add("reply"));
        loop.sleep(0);
        assertEquals(List.of("arrival", "reply"), order);
    }
}

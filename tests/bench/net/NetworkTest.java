import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Op;
import bench.history.Partition;
import bench.history.format.Edn;
import bench.history.format.Keyword;
import bench.net.DeliveryCost;
import bench.net.EventLoop;
import bench.net.EventLoop.Clock;
import bench.net.Message;
import bench.net.Network;
import bench.net.Network.Receiver;
import bench.net.nemesis.Fates;
import bench.net.nemesis.Fates.Latency;
import bench.net.nemesis.Fates.Latency.Distribution;
import bench.net.nemesis.Fates.Mishap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;

/** The network delivers, delays and drops messages as Maelstrom's does; times are in milliseconds. */
class NetworkTest {

    private static final long MILLI = 1_000_000;
    private static final long HOP_NANOS = 300_000;

    private final EventLoop loop = new EventLoop(new Clock.Virtual());
    private final Fates fates = new Fates(new Latency(Distribution.CONSTANT, 100), 1);
    private final List<String> sent = new ArrayList<>();
    private final List<String> arrivals = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private final DeliveryCost hop = new DeliveryCost(HOP_NANOS, Op::seeksToBeginning);
    private final Network network = new Network(loop, fates, hop, (nanos, event) -> {
        hop.record(nanos, event);
        if (event instanceof Event.Lost(long id, _, _, Event.Loss why)) {
            losses.add("%s %s %.1f".formatted(sent.get((int) id), why, (double) nanos / MILLI));
        }
    });

    /** Performs {@code 10 send n0 n1 a}, which sends the message a, or a change of the network. */
    private void plan(String step) {
        String[] words = step.split(" ");
        long nanos = Long.parseLong(words[0]) * MILLI;
        if (words[1].equals("hold")) {
            fates.force(new Mishap.Delay(words[2], words[3], 1, nanos));
            return;
        }
        loop.at(nanos, () -> {
            switch (words[1]) {
                case "send" -> {
                    sent.add(words[4]);
                    network.send(words[2], words[3], JsonNodeFactory.instance.objectNode().put("text", words[4]));
                }
                case "cut" -> network.cut(new Partition("", Map.of(words[3], Set.of(words[2]))));
                case "heal" -> network.heal();
                case "kill" -> network.silence(words[2]);
                case "start" -> start(words[2]);
                default -> network.remove(words[2], _ -> NodeError.Type.CLIENT_LEFT);
            }
        });
    }

    private void start(String id) {
        network.add(id, message -> arrivals.add("%s %.1f".formatted(
                message.body().json().get("text").asString(), (double) loop.now() / MILLI)));
    }

    private void play(String steps) {
        List.of("n0", "n1", "n2", "c1", "lin-kv").forEach(this::start);
        Stream.of(steps.split(", ")).forEach(this::plan);
        loop.sleepUntil(10_000 * MILLI);
    }

    /** The messages of n0 are 10 ms apart, so none waits for another. */
    @Test
    void jitterDelaysAFewMessagesToServicesWhicheverOthersAreSent() {
        List<String> all = arrivalsWithJitter("lin-kv", 10);
        DoubleSummaryStatistics transit = transitMillis(all);

        assertEquals(100.3, transit.getMin(), 0.01);
        assertTrue(transit.getMax() > 102 && transit.getMax() < 103.4, transit::toString);
        assertTrue(all.containsAll(arrivalsWithJitter("lin-kv", 30)));
        assertEquals(100.3, transitMillis(arrivalsWithJitter("n1", 10)).getMax(), 0.01);
    }

    @Test
    void jitterAndLateMessagesKeepTheOrderOfALink() {
        network.addServiceJitter(1);
        fates.slowDown(0);
        fates.delay(new Fates.Delays(0.1, 0));
        play(IntStream.range(0, 5_000).mapToObj(i -> "%d send n0 lin-kv %<d, %<d send n1 lin-kv x".formatted(i))
                .collect(Collectors.joining(", ")));

        assertEquals(IntStream.range(0, 5_000).mapToObj(Integer::toString).toList(),
                arrivals.stream().map(each -> each.split(" ")[0]).filter(text -> !text.equals("x")).toList());
    }

    /** Each message has the time at which it was sent as its text. */
    private static List<String> arrivalsWithJitter(String dest, int pauseMillis) {
        NetworkTest test = new NetworkTest();
        test.network.addServiceJitter(1);
        test.play(IntStream.iterate(0, millis -> millis < 5_000, millis -> millis + pauseMillis)
                .mapToObj(millis -> millis + " send n0 " + dest + " " + millis).collect(Collectors.joining(", ")));
        return test.arrivals;
    }

    private static DoubleSummaryStatistics transitMillis(List<String> arrivals) {
        return arrivals.stream().map(each -> each.split(" "))
                .mapToDouble(times -> Double.parseDouble(times[1]) - Double.parseDouble(times[0])).summaryStatistics();
    }

    /** Under stress, a is up to 20 ms late. */
    @ParameterizedTest
    @CsvSource({"60, 'init 60.3,a'", "200, init 200.3"})
    void aLateMessageDoesNotOvertakeTheInitOfARestartedNode(int initMillis, String expected) {
        fates.delay(new Fates.Delays(1, 0));
        play("0 send n0 n1 a, 50 start n1, " + initMillis + " send c1 n1 init");
        assertEquals(expected, String.join(",", arrivals).replaceFirst("a 1\\d\\d\\.3", "a"));
    }

    /** A hop takes 0.3 ms. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Messages between servers take the latency and a hop, those from or to a client a hop.
            10 send n0 n1 a, 20 send n0 lin-kv b, 30 send c1 n0 c, 40 send n0 c1 d | c 30.3, d 40.3, a 110.3, b 120.3 |
            # A request waits behind a message that is on its way, and overtakes one that still waits.
            0 send n1 n0 a, 10 send n1 n0 b, 50 send c1 n0 c              | a 100.3, c 100.6, b 110.3 |
            # Messages due at one time arrive in the order in which they were sent.
            0 send n1 n0 a, 0 send n2 n0 b, 0 send n1 n0 c                | a 100.3, b 100.6, c 100.9 |
            # A message that is held is overtaken, and holds up nobody.
            205 hold n1 n0, 0 send n1 n0 a, 10 send n1 n0 b, 150 send n2 n0 c | b 110.3, a 205.0, c 250.3 |
            # A held message is lost in a cut, or if its receiver is dead.
            200 hold n1 n0, 200 hold n1 n2, 0 send n1 n0 a, 0 send n1 n2 b, 150 cut n1 n0, 150 kill n2 | '' | \
            a CUT 200.0, b DEAD 200.0
            # A cut drops what is taken while it lasts, from one node to one other.
            0 send n1 n0 a, 1 send n1 n0 b, 50 cut n1 n0, 60 send n1 n2 c, 60 send n0 n1 d, 120 send n2 n0 e, \
            150 send n1 n0 f, 200 heal | a 100.3, c 160.3, d 160.3, e 220.3, f 250.3 | b CUT 100.3
            # A killed node loses the messages on their way to it, and all later ones.
            0 send n0 n1 a, 1 send n0 n1 b, 50 kill n1, 60 send n0 n1 c | '' | a DEAD 50.0, b DEAD 50.0, c DEAD 160.3
            # A message to a node that has left is lost, too.
            0 send n0 n1 a, 50 leave n1                                   | '' | a DEAD 50.0
            """)
    void messagesArriveOrAreLost(String steps, String arrived, String lost) {
        play(steps);
        assertEquals(arrived, String.join(", ", arrivals));
        assertEquals(lost == null ? "" : lost, String.join(", ", losses));
        assertEquals(!steps.contains("leave n1"), network.knows("n1"));
    }

    /** The first of them was taken at full length. */
    @ParameterizedTest
    @CsvSource({"true, lin-kv, 7501, 212.8", "true, lin-kv, 7500, 2350.0", "false, lin-kv, 7501, 2350.3",
        "true, n1, 7501, 2350.3"})
    void aServiceIsQuickerOnceFinalOperationsHaveAskedItVeryOften(boolean isFinal, String to, int count, String last) {
        if (isFinal) {
            Op read = new Op(0, 0, Op.Type.INVOKE, 0, "read", null, null, List.of("final?"));
            hop.record(0, new Event.Operation(read, "n0", "c1"));
        }
        play(String.join(", ", Collections.nCopies(count, "0 send n0 " + to + " a")));
        assertEquals("a " + last, arrivals.getLast());
    }

    /** So that a process can get its messages in time from another thread than the event loop. */
    @Test
    void aReceiverIsToldOfItsNextMessageBeforeThatIsDue() {
        network.add("n3", new Receiver() {
            @Override
            public void expect(Message message, long dueNanos) {
                arrivals.add("%d expected at %d, due at %d".formatted(
                        message.id(), loop.now() / MILLI, dueNanos / MILLI));
            }

            @Override
            public void receive(Message message) {
                arrivals.add("%d received at %d".formatted(message.id(), loop.now() / MILLI));
            }
        });
        play("10 send n0 n3 a, 20 send n0 n3 b");
        assertEquals(List.of("0 expected at 10, due at 110", "0 received at 110", "1 expected at 110, due at 120",
                "1 received at 120"), arrivals);
    }

    /** As clients do once they have their answer. */
    @Test
    void aMessageThatMakesItsReceiverLeaveIsNotLost() {
        network.add("n3", _ -> network.remove("n3", _ -> NodeError.Type.CLIENT_LEFT));
        play("10 send n0 n3 a");
        assertEquals(List.of(), losses);
    }

    @Test
    void messagesAreCountedWhenTheyAreSent() {
        play("0 cut n0 n1, 1 send n0 n1 a, 1 send n0 n2 b, 1 send n0 lin-kv c, 1 send c1 n0 d");
        assertEquals("{:send-count 3, :recv-count 2, :msg-count 3, :msgs-per-op 1.5}",
                Edn.write(network.stats().toMap(2).get(Keyword.of("servers"))));
        assertEquals(1.5, network.stats().serverMessagesPerOp(2));
    }

    @Test
    void latenciesHaveTheirMeanAndTheirShape() {
        SplittableRandom random = new SplittableRandom(1);
        assertEquals(List.of(100L), draws(Distribution.CONSTANT, random).distinct().boxed().toList());
        LongSummaryStatistics uniform = draws(Distribution.UNIFORM, random).summaryStatistics();
        assertEquals(List.of(0L, 199L), List.of(uniform.getMin(), uniform.getMax()));
        assertEquals(100, uniform.getAverage(), 1);
        assertEquals(100, draws(Distribution.EXPONENTIAL, random).average().orElseThrow(), 1);
        long late = draws(Distribution.EXPONENTIAL, random).filter(millis -> millis >= 200).count();
        assertEquals(Math.exp(-2), late / 1e5, 0.005);
    }

    private static LongStream draws(Distribution distribution, SplittableRandom random) {
        Latency latency = new Latency(distribution, 100);
        return LongStream.range(0, 100_000).map(_ -> latency.drawMillis(random));
    }
}

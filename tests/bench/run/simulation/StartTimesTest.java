import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.net.nemesis.Fates.Mishap;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.scenario.Steps;
import bench.search.seeds.SingleFaultMutations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulated nodes start at different times. In a scenario with an early line, they start together. */
class StartTimesTest {

    private static final String GREETERS = "-w echo --node-count 5 --time-limit 1";
    private static final String SCENARIO = "test -w echo --nodes n0,n1\n----\n2 s n0 echo \"a\"\n";

    private static Scripts scripts;

    private record Arrival(long nanos, String dest, String type) {}

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Scripts.compile(
                "greeter",
                """
                record Echo(String echo) {}
                record EchoOk(String echo) {}
                record Hello(long number) {}
                void main() {
                    Maelstrom.serve(node -> {
                        node.on(Echo.class, request -> new EchoOk(request.echo()));
                        node.hear(Hello.class, (_, _) -> { });
                        node.after(0, () ->
                                node.peers().forEach(peer -> node.send(peer, new Hello(node.random().nextLong()))));
                    });
                }
                """,
                folder);
        scripts =
                Scripts.compile(
                        "relay",
"""
record Topology(Map<String, List<String>> topology) {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}
record Relay(List<Long> values) {}
final Set<Long> seen = new TreeSet<>();
List<String> neighbours = List.of();
void main(String[] args) {
    Maelstrom.serve(node -> {
        node.on(Topology.class, request -> {
            neighbours = request.topology().get(node.id());
            return new TopologyOk();
        });
        node.on(Read.class, _ -> new ReadOk(seen));
        node.on(Broadcast.class, request -> {
            seen.add(request.message());
            return new BroadcastOk();
        });
        node.hear(Relay.class, (relay, _) -> seen.addAll(relay.values()));
        node.every(Integer.parseInt(args[0]),
                () -> neighbours.forEach(peer -> node.send(peer, new Relay(List.copyOf(seen)))));
    });
}
""",
                        folder);
    }

    private static TestOptions greeters(long seed) {
        return Scripts.parse(List.of(GREETERS.split(" ")), seed);
    }

    private static List<Arrival> arrivals(TestOptions test) {
        Steps steps = new Steps();
        assertEquals(List.of(), scripts.run("greeter", test, steps).complaints());
        List<Arrival> arrivals = new ArrayList<>();
        steps.replay((nanos, event) -> {
            if (event instanceof Event.Recv recv) {
                arrivals.add(new Arrival(nanos, recv.dest(), steps.body(recv.id()).type()));
            }
        });
        return arrivals;
    }

    private static Set<Long> initTimes(TestOptions test) {
        return arrivals(test).stream()
                .filter(each -> each.type.equals("init"))
                .map(Arrival::nanos)
                .collect(Collectors.toSet());
    }

    @Test
    void theSeedDecidesWhenNodesGetInit() {
        assertEquals(5, initTimes(greeters(1)).size());
        assertEquals(initTimes(greeters(1)), initTimes(greeters(1)));
        assertNotEquals(initTimes(greeters(1)), initTimes(greeters(2)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    0.5 s n0 echo "a";                                 1
                    0.1 s cut n0 | n1, 0.9 s heal, 2 s n0 echo "a";    1
                    1 s n0 echo "a";                                   2
                    """)
    void aScenarioWithALineBeforeOneSecondStartsItsNodesTogether(String lines, int startTimes) {
        String scenario = "test -w echo --nodes n0,n1\n----\n" + lines.replace(", ", "\n");
        assertEquals(startTimes, initTimes(Scripts.parse(Scripts.scenario(scenario))).size());
    }

    @Test
    void earlierMessagesWaitForInit() {
        List<Arrival> arrivals = arrivals(greeters(1));
        for (String node : List.of("n0", "n1", "n2", "n3", "n4")) {
            assertEquals(
                    List.of("init", "hello", "hello", "hello", "hello"),
                    arrivals.stream()
                            .filter(each -> each.dest.equals(node) && !each.type.equals("echo"))
                            .map(Arrival::type)
                            .toList());
        }
    }

    @Test
    void clientsBeginAfterTheLastInitOk() {
        List<String> types = arrivals(greeters(1)).stream().map(Arrival::type).toList();
        assertTrue(types.lastIndexOf("init_ok") < types.indexOf("echo"), types::toString);
    }

    /** In lockstep, each message would just miss a tick of 100 ms, and be just in time for one of 110 ms. */
    @Tag("slow")
    @Test
    void aSlowerTickDoesNotLookFaster() {
        assertEquals(1, latencyMillis("100") / latencyMillis("110"), 0.25);
    }

    /** The median stable latency, as the mean of a few seeds. */
    private static double latencyMillis(String tickMillis) {
        List<String> test =
                List.of(
                        "-w broadcast --node-count 5 --topology line --rate 30 --latency 100 --time-limit 10"
                                .split(" "));
        return IntStream.rangeClosed(1, 5)
                .mapToObj(seed -> scripts.run("relay", test, List.of(tickMillis), seed))
                .mapToDouble(run -> Figures.of(Judge.results(run.verdicts(), Map.of())).medianMillis())
                .average()
                .orElseThrow();
    }

    @Test
    void aForkChangesTheRandomNumbersOfNodesThatStartAfterIt() {
        TestOptions scenario = Scripts.parse(Scripts.scenario(SCENARIO));
        Set<String> greetings = new HashSet<>();
        for (int seed = 100; seed <= 300; seed += 100) {
            scripts.run(
                    "greeter",
                    scenario.withPlan(scenario.plan().withFork(0, seed)),
                    (_, event) -> {
                        if (event instanceof Event.Send send && send.header().type().equals("hello")) {
                            greetings.add(send.body().text());
                        }
                    });
        }
        assertEquals(6, greetings.size());
    }

    @Test
    void noVariantOfAScenarioLosesAMessageFromBeforeTheLastStart() {
        long links =
                SingleFaultMutations.recordAndMutate(
                                Scripts.parse(Scripts.scenario(SCENARIO)), scripts.player("greeter"))
                        .all()
                        .stream()
                        .flatMap(variant -> variant.plan().numberedFaults().stream())
                        .map(Mishap::src)
                        .distinct()
                        .count();
        assertEquals(1, links);
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Finding;
import bench.history.Event;
import bench.run.result.RunResult;
import org.junit.jupiter.api.Test;

/** At a level, a message belongs to the node that has printed it. Without requirements, its src decides. */
class ForwardingTest {

    private final List<Event> events = new ArrayList<>();

    /** Nodes hand each request to the owner as it is. */
    private RunResult run(String owner, String options) {
        return FakeNode.run(
                        options + " --node-count 2 --time-limit 30",
                        (_, event) -> events.add(event),
                        () ->
                                (node, message) -> {
                                    if (FakeNode.type(message).equals("init")) {
                                        return;
                                    } else if (node.id().equals(owner)) {
                                        node.reply(
                                                message,
                                                "{'type': 'echo_ok', 'echo': " + message.at("/body/echo") + "}");
                                    } else {
                                        node.print(message.put("dest", owner).toString());
                                    }
                                })
                .outcome();
    }

    private boolean hasDrops() {
        return events.stream().anyMatch(event -> event instanceof Event.Lost lost && lost.why() == Event.Loss.CUT);
    }

    @Test
    void upstreamNeitherCountsNorDropsAForwardedRequest() {
        RunResult run = run("n0", "-w echo --nemesis partition --stress");
        assertEquals(List.of(0.0, false), List.of(run.stats().serverMessagesPerOp(1), hasDrops()));
        assertEquals(List.of("forwarded"), run.findings().stream().map(Finding::code).toList());
    }

    @Test
    void aLevelCountsAndDropsIt() {
        assertTrue(
                run("n0", "-w echo --nemesis partition --stress --require liveness").stats().serverMessagesPerOp(1) > 0
                        && hasDrops());
    }

    @Test
    void theReceiverStillAnswersTheClient() {
        assertTrue(run("n0", "-w echo --availability total --require liveness").reason().isValid());
    }

    @Test
    void aProxyForAServiceFailsOnlyWhereServicesAreForbidden() {
        String quietRun = "-w lin-kv --concurrency 2n --quiet-run --require liveness,safety";
        assertTrue(run("lin-kv", quietRun).reason().isValid());
        assertEquals(List.of("service-used"), run("lin-kv", quietRun + ",no-services").reason().anomalies());
    }
}

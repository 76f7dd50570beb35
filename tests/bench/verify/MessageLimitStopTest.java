import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.ShellWords;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.run.result.Figures;
import bench.run.result.LimitStop;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A level stops its official run as soon as the limit on messages is lost, and reports only that limit. */
@Tag("slow")
class MessageLimitStopTest {

    /** Each value costs 24 messages per copy, and half of all operations are broadcasts. Level 3e allows 20. */
    private static final String SCRIPT =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record Gossip(long message) {}
            Set<Long> values = new TreeSet<>();
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(values));
                    node.hear(Gossip.class, (gossip, _) -> { if (%s) values.add(gossip.message()); });
                    node.on(Broadcast.class, request -> {
                        values.add(request.message());
                        for (int copy = 0; copy < %d; copy++) {
                            for (String peer : node.peers()) {
                                node.send(peer, new Gossip(request.message()));
                            }
                        }
                        return new BroadcastOk();
                    });
                });
            }
            """;

    private static final int SENDING_LINE = 21;
    private static final int WASTEFUL_COPIES = 3;
    private static final String KEEPS_ALL = "true";

    @TempDir private Path folder;

    @Test
    void theFailureIsTheLimitAloneWithItsProfile() throws IOException {
        writeNode(KEEPS_ALL, WASTEFUL_COPIES);
        String out = runFailing("challenge 3e node.java --search-seed 1");

        StoredRun run = lastRun();
        LimitStop stop = LimitStop.inResults(run.readableResults()).orElseThrow();
        assertTrue(stop.messagesPerOperation() > 20);
        assertEquals(List.of("limits"), codesOfProblems(run));
        assertEquals(Figures.NONE, Figures.of(run.readableResults()));
        assertTrue(out.contains(stop.describeRate()) && out.contains("node.java:" + SENDING_LINE), out);
        assertFalse(out.contains("randomized"), out);

        Profile profile = ProfileFile.read(run.folder()).orElseThrow();
        assertEquals(stop.messagesPerOperation(), profile.messagesPerOperation(), 1e-9);
        assertFalse(profile.slowestValues().isEmpty());
        profile.slowestValues().forEach(route -> assertEquals(List.of(), route.missingAt()));
    }

    @Test
    void oneCommandRepeatsTheStopAndAnotherMakesTheWholeRun() throws IOException {
        writeNode(KEEPS_ALL, WASTEFUL_COPIES);
        String out = runFailing("challenge 3e node.java -- an-argument");
        List<String> stopped = lastHistory();

        runFailing(commandAfter("Repeat", out));
        assertEquals(stopped, lastHistory());

        runFailing(commandAfter("Whole run", out));
        assertEquals(Optional.empty(), LimitStop.inResults(lastRun().readableResults()));
        assertEquals(stopped, lastHistory().subList(0, stopped.size()));
        assertNotEquals(stopped.size(), lastHistory().size());
    }

    @Tag("real")
    @Test
    void otherCommandsShowTheStopButNoRateAsAResult() throws IOException {
        writeNode(KEEPS_ALL, WASTEFUL_COPIES);
        runFailing("challenge 3e node.java --seed 1");
        String headline = lastRun().findings().errors().getFirst().title();

        String why = runFailing("why");
        assertTrue(why.contains(headline) && why.contains("node.java:" + SENDING_LINE), why);

        String runs = MaelstromCommand.run(folder, "runs", "--json").out();
        assertTrue(runs.contains(headline) && runs.matches("(?s).*\"messages\" ?: ?null.*"), runs);

        Path page = lastRun().folder().resolve("report.html");
        Files.delete(page);
        assertEquals(0, MaelstromCommand.run(folder, "report").status());
        String html = Files.readString(page);
        assertTrue(html.contains("until the run was stopped") && html.contains("\"hasRates\":false"));
        assertTrue(html.contains("begun before the run was stopped"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seed 1 --json result.json", "--seed 1 --rate 50"})
    void theseOptionsKeepTheWholeRun(String options) throws IOException {
        writeNode(KEEPS_ALL, WASTEFUL_COPIES);
        runFailing("challenge 3e node.java " + options);

        assertEquals(Optional.empty(), LimitStop.inResults(lastRun().readableResults()));
        assertTrue(Figures.of(lastRun().readableResults()).msgsPerOp() > 20);
    }

    @Test
    void aWrongReplyInTheQuietRunComesFirst() throws IOException {
        writeNode("false", WASTEFUL_COPIES);
        String out = runFailing("challenge 3e node.java");
        assertTrue(out.contains("the quiet run") && !out.contains("limits"), out);
    }

    /** Only the official run has this many values, so the saved failure is the official run itself. */
    @Test
    void aRememberedWrongAnswerOfTheOfficialRunComesFirstUntilItIsFixed() throws IOException {
        String losesOneValue = "gossip.message() != 900";
        writeNode(losesOneValue, 1);
        runFailing("challenge 3e node.java --other-runs 1");

        writeNode(losesOneValue, WASTEFUL_COPIES);
        runFailing("challenge 3e node.java --other-runs 1");
        assertEquals("lost", codesOfProblems(lastRun()).getFirst());

        writeNode(KEEPS_ALL, WASTEFUL_COPIES);
        runFailing("challenge 3e node.java --other-runs 1");
        assertTrue(LimitStop.inResults(lastRun().readableResults()).isPresent());
    }

    /**
     * Writes the node.
     *
     * @param keepsGossip the condition under which the node keeps a value from a peer
     * @param copies how often the node sends each value to each peer
     */
    private void writeNode(String keepsGossip, int copies) throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        Files.writeString(folder.resolve("node.java"), SCRIPT.formatted(helper, keepsGossip, copies));
    }

    private String runFailing(String command) {
        String[] arguments = ShellWords.split(command).toArray(String[]::new);
        Shell.Result result = MaelstromCommand.run(Shell.in(folder).with("CI", ""), arguments);
        assertEquals(1, result.status(), result.out() + result.err());
        return result.out();
    }

    private static String commandAfter(String label, String output) {
        Matcher line = Pattern.compile("(?m)^" + label + " +maelstrom (.*)").matcher(output);
        assertTrue(line.find(), output);
        return line.group(1);
    }

    private StoredRun lastRun() throws IOException {
        return StoredRun.latest(folder.resolve("store")).orElseThrow();
    }

    private List<String> lastHistory() throws IOException {
        return Files.readAllLines(lastRun().folder().resolve("history.edn"));
    }

    private static List<String> codesOfProblems(StoredRun run) throws IOException {
        return run.findings().problems().stream().map(problem -> problem.finding().code()).toList();
    }
}

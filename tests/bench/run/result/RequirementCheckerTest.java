import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.course.Catalogue;
import bench.finding.Finding;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.FaultCoverage;
import bench.run.result.Reason;
import bench.run.result.StricterCheck;
import bench.scenario.CommandWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lazy nodes that upstream Maelstrom accepts fail their level, and get the same finding as a warning in a test. */
class RequirementCheckerTest {

    /** What a node does differently from a correct one. */
    enum Habit {
        NONE,
        THROWS_MOSTLY,
        THROWS_RARELY,
        REFUSES_HALF,
        N1_REFUSES,
        FOLLOWERS_REFUSE,
        REFUSES_LATER,
        SILENT_LATER,
        N1_IGNORES_READS,
        N1_GOES_DEAF,
        ABORTS_HALF,
        ABORTS_WRITES,
        INVENTS,
        REPEATS,
        STORES_NOTHING,
        KEEPS_FIRST,
        DROPS_COMMITS,
        LISTING_THROWS,
        N1_FINDS_NO_KEY,
        N1_FAILS_CAS,
        GIVES_UP_HALF
    }

    /** The nodes of any workload. They share their memory, so they are correct except for their habit. */
    private static final class LazyCluster implements FakeNode.Behaviour {

        private final Habit habit;
        private final List<JsonNode> values = new ArrayList<>();
        private final Map<String, JsonNode> registers = new HashMap<>();
        private final Map<String, List<List<Integer>>> logs = new HashMap<>();
        private final String workload;
        private int requests;

        LazyCluster(String workload, Habit habit) {
            this.workload = workload;
            this.habit = habit;
        }

        @Override
        public void on(FakeNode node, ObjectNode message) {
            String type = FakeNode.type(message);
            if (type.equals("init") || type.equals("topology")) {
                return;
            }
            requests++;
            boolean isN1 = node.id().equals("n1");
            if (habit == Habit.N1_GOES_DEAF && isN1) {
                node.print("hello");
            } else if (!(habit == Habit.SILENT_LATER && requests > 10
                    || habit == Habit.N1_IGNORES_READS && isN1 && type.equals("read"))) {
                int code = errorCode(type, isN1, message.get("body"));
                node.reply(
                        message,
                        code >= 0
                                ? "{'type': 'error', 'code': " + code + ", 'text': 'no'}"
                                : serve(type, message.get("body")).put("type", type + "_ok").toString());
            }
        }

        /** -1 if the request is served. */
        private int errorCode(String type, boolean isN1, JsonNode body) {
            int code =
                    switch (habit) {
                        case THROWS_MOSTLY -> requests % 4 != 0 ? 13 : -1;
                        case THROWS_RARELY -> requests == 7 ? 13 : -1;
                        case REFUSES_HALF -> requests % 2 == 0 ? 11 : -1;
                        case N1_REFUSES -> isN1 ? 11 : -1;
                        case FOLLOWERS_REFUSE -> isN1 ? -1 : 11;
                        case REFUSES_LATER -> requests > 300 ? 11 : -1;
                        case ABORTS_HALF -> requests % 2 == 0 ? 30 : -1;
                        case ABORTS_WRITES -> requests > 50 && body.toString().contains("append") ? 30 : -1;
                        case LISTING_THROWS -> type.equals("list_committed_offsets") ? 13 : -1;
                        case N1_FINDS_NO_KEY -> isN1 && type.equals("read") ? 20 : -1;
                        case N1_FAILS_CAS -> isN1 && type.equals("cas") ? 22 : -1;
                        case GIVES_UP_HALF -> requests % 2 == 0 ? 0 : -1;
                        default -> -1;
                    };
            if (code >= 0 || !workload.equals("lin-kv") || type.equals("write")) {
                return code;
            }
            JsonNode current = registers.get(body.get("key").asString());
            return current == null ? 20 : type.equals("cas") && !current.equals(body.get("from")) ? 22 : -1;
        }

        private ObjectNode serve(String type, JsonNode body) {
            ObjectNode reply = FakeNode.JSON.createObjectNode();
            String key = body.path("key").asString("");
            switch (type) {
                case "echo" -> reply.set("echo", body.get("echo"));
                case "broadcast" -> values.add(body.get("message"));
                case "add" -> values.add(body.get("delta"));
                case "write" -> registers.put(key, body.get("value"));
                case "cas" -> registers.put(key, body.get("to"));
                case "read" -> read(key, reply);
                case "txn" -> {
                    body.get("txn").forEach(step -> perform((ArrayNode) step));
                    reply.set("txn", body.get("txn"));
                }
                case "send" -> {
                    reply.put("offset", log(key).size());
                    log(key).add(List.of(log(key).size(), body.get("msg").asInt()));
                }
                case "poll" -> {
                    ObjectNode polled = reply.putObject("msgs");
                    body.get("offsets")
                            .forEachEntry((name, from) ->
                                    polled.putPOJO(name, log(name).stream().skip(from.asInt()).toList()));
                }
                case "commit_offsets" -> body.get("offsets").forEachEntry(registers::put);
                default -> reply.putPOJO("offsets", habit == Habit.DROPS_COMMITS ? Map.of() : registers);
            }
            return reply;
        }

        private List<List<Integer>> log(String key) {
            return logs.computeIfAbsent(key, _ -> new ArrayList<>());
        }

        private void read(String key, ObjectNode reply) {
            switch (workload) {
                case "lin-kv" -> reply.set("value", registers.get(key));
                case "g-counter" ->
                        reply.put(
                                "value",
                                habit == Habit.INVENTS && requests > 20 && requests < 40
                                        ? -1
                                        : values.stream().mapToInt(JsonNode::asInt).sum());
                default -> {
                    ArrayNode messages = reply.putArray("messages").addAll(values);
                    if (!values.isEmpty() && (habit == Habit.INVENTS || habit == Habit.REPEATS)) {
                        messages.add(habit == Habit.INVENTS ? -1 : 0);
                    }
                }
            }
        }

        private void perform(ArrayNode step) {
            String key = step.get(1).asString();
            switch (step.get(0).asString()) {
                case "r" ->
                        step.set(
                                2,
                                registers
                                        .getOrDefault(
                                                key, habit == Habit.INVENTS ? step.numberNode(0) : step.nullNode())
                                        .deepCopy());
                case "append" -> ((ArrayNode) registers.computeIfAbsent(key, _ -> step.arrayNode())).add(step.get(2));
                default -> {
                    if (habit != Habit.STORES_NOTHING && !(habit == Habit.KEEPS_FIRST && registers.containsKey(key))) {
                        registers.put(key, step.get(2));
                    }
                }
            }
        }
    }

    /** Runs the official test of a level without its faults, as one run of each search does. */
    private static Scripts.Run run(String level, Habit habit, boolean isRequired) {
        Catalogue.Challenge challenge = Catalogue.named(level).orElseThrow();
        String options =
                String.join(" ", challenge.options())
                        .replaceAll(" --nemesis \\S+", "")
                        .replace("--rate 1000", "--rate 200")
                        .replace("--time-limit 10", "--time-limit 20");
        LazyCluster cluster = new LazyCluster(challenge.workload(), habit);
        return FakeNode.run(
                options + (isRequired ? " " + String.join(" ", challenge.requireOption()) : ""), () -> cluster);
    }

    private static List<String> anomalies(Map<String, Verdict> verdicts) {
        return verdicts.values().stream()
                .filter(verdict -> verdict.valid() == Status.INVALID)
                .flatMap(verdict -> verdict.violations().stream())
                .map(Violation::anomaly)
                .toList();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    1,  THROWS_MOSTLY,    failed-requests
                    3a, REFUSES_HALF,     failed-requests
                    1,  SILENT_LATER,     no-answers
                    3a, INVENTS,          left-over
                    3a, REPEATS,          repeated-element
                    3b, N1_REFUSES,       failed-requests
                    3b, N1_IGNORES_READS, no-answers
                    3c, N1_GOES_DEAF,     deaf-node
                    4,  N1_REFUSES,       failed-requests
                    4,  SILENT_LATER,     no-answers
                    4,  INVENTS,          impossible-total
                    5a, DROPS_COMMITS,    no-commit-listed
                    5a, LISTING_THROWS,   failed-requests
                    5b, N1_REFUSES,       failed-requests
                    6a, KEEPS_FIRST,      invisible-write
                    6b, INVENTS,          left-over
                    6c, STORES_NOTHING,   invisible-write
                    7a, THROWS_MOSTLY,    failed-requests
                    7b, N1_FINDS_NO_KEY,  forgotten-key
                    7b, N1_FAILS_CAS,     wrong-cas-failure
                    7c, REFUSES_LATER,    failed-requests
                    7d, N1_IGNORES_READS, no-answers
                    8,  THROWS_MOSTLY,    failed-requests
                    9,  ABORTS_WRITES,    failed-requests
                    """)
    void aLazyNodeFailsItsLevel(String level, Habit habit, String anomaly) {
        Scripts.Run atLevel = run(level, habit, true);
        assertEquals(List.of(anomaly), anomalies(atLevel.verdicts()), atLevel.complaints()::toString);
        atLevel.verdicts().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .filter(found -> found.anomaly().equals(anomaly))
                .forEach(found -> assertFalse(found.operations().isEmpty()));
        assertEquals(1, StricterCheck.notes(List.of(atLevel.outcome().reason())).size());

        Scripts.Run plain = run(level, habit, false);
        boolean servesAgain = Set.of(Habit.THROWS_MOSTLY, Habit.REFUSES_HALF).contains(habit);
        assertEquals(servesAgain ? Status.VALID : Status.INVALID, plain.ending());
        assertTrue(anomalies(servesAgain ? plain.outcome().advice() : plain.verdicts()).contains(anomaly));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    1,  THROWS_RARELY,    error-reply
                    4,  ABORTS_HALF,
                    5b, NONE,
                    6c, NONE,
                    7c, GIVES_UP_HALF,
                    7b, FOLLOWERS_REFUSE,
                    9,  ABORTS_HALF,
                    9,  FOLLOWERS_REFUSE,
                    """)
    void lawfulAndRareErrorsPass(String level, Habit habit, String warning) {
        Scripts.Run run = run(level, habit, true);
        assertEquals(Status.VALID, run.ending(), run.complaints()::toString);
        assertEquals(Stream.ofNullable(warning).toList(), anomalies(run.outcome().advice()));
    }

    @Test
    void aFixedLeaderStallsTheMajority() {
        LazyCluster cluster = new LazyCluster("lin-kv", Habit.FOLLOWERS_REFUSE);
        Scripts.Run run =
                FakeNode.run(
                        "-w lin-kv --node-count 3 --concurrency 2n --rate 2 --time-limit 2000 "
                                + "--nemesis partition --nemesis-interval 30 --stress "
                                + "--require liveness,safety,majority",
                        () -> cluster);
        assertEquals(List.of("stalled-majority"), anomalies(run.verdicts()), run.complaints()::toString);
    }

    @Test
    void upstreamIsNotSaidToAcceptARunThatItsCheckersFail() {
        assertEquals(List.of(), StricterCheck.notes(List.of(Reason.parse("invalid: lost, no-answers"))));
    }

    @Test
    void requirementsAreRepeatedButNeitherNameATestNorReachUpstream() {
        TestOptions test = Scripts.parse(List.of("-w", "echo", "--require", "safety,liveness"), 1);
        assertTrue(CommandWriter.write(test, List.of(), List.of()).contains("liveness,safety"));
        assertFalse(
                CommandWriter.equivalentCommands(test, List.of()).anyMatch(command -> command.contains("--require")));
        assertFalse(CommandWriter.forMaelstrom(test).contains("--require"));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    --node-count 1 --nemesis partition, no-partition
                    --node-count 1 --rate 0,            no-requests
                    --node-count 5 --nemesis partition,
                    """)
    void aRunMayLeaveItsFaultUntested(String more, String gap) {
        String options = "-w echo " + more;
        Scripts.Run run = FakeNode.run(options, () -> new LazyCluster("echo", Habit.NONE));
        assertEquals(
                Optional.ofNullable(gap),
                FaultCoverage.findGap(
                                Scripts.parse(List.of(options.split(" ")), 1), run.outcome().history(), run.verdicts())
                        .map(Finding::code));
    }

    /** A write times out, n0 reads its value, and n1 does not find the key. */
    @ParameterizedTest
    @ValueSource(strings = {"--require safety", "--rate 5"})
    void aValueThatWasReadProvesThatItsKeyExists(String options) {
        TestOptions test =
                Scripts.parse(
                        Scripts.scenario(
                                """
                                test -w lin-kv --nodes n0,n1 --concurrency 2n %s
                                ----
                                2 s  n0 write [5 1]
                                3 s  n0 write [0 7]
                                4 s  n0 read [0 nil]
                                5 s  n1 read [0 nil]
                                """
                                        .formatted(options)));
        Scripts.Run run =
                FakeNode.run(
                        test,
                        Journal.NOBODY,
                        () ->
                                (node, message) -> {
                                    if (FakeNode.type(message).equals("read")) {
                                        node.reply(
                                                message,
                                                node.id().equals("n0")
                                                        ? "{'type': 'read_ok', 'value': 7}"
                                                        : "{'type': 'error', 'code': 20}");
                                    } else if (FakeNode.type(message).equals("write")) {
                                        node.reply(
                                                message,
                                                message.at("/body/value").asInt() == 7
                                                        ? "{'type': 'error', 'code': 0}"
                                                        : "{'type': 'write_ok'}");
                                    }
                                });
        assertEquals("forgotten-key", run.outcome().reason().anomalies().getFirst());
    }
}

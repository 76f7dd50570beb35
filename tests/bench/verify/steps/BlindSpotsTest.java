import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** What the result of a whole command says about the runs that it has made, and about those that it has not. */
@Tag("slow")
class BlindSpotsTest {

    private static final String ECHO =
            """
            import json, sys, threading
            def answer(message):
                body = message["body"]
                body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                if sys.argv[1] == "loops" and "echo" in body:
                    message["src"] = message["dest"]
                    body["type"] = "echo"
                if sys.argv[1] == "tires" and body["msg_id"] == 12:
                    body.update(type="error", code=11)
                sys.stdout.write(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}) + "\\n")
                sys.stdout.flush()
            for line in sys.stdin:
                thread = threading.Thread(target=answer, args=[json.loads(line)])
                thread.start() if sys.argv[1] == "threads" else thread.run()
            """;

    @TempDir Path folder;

    private Shell.Result run(String command, String habit) throws IOException {
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"), "#!/usr/bin/env python3\n" + ECHO).toFile().setExecutable(true);
        return MaelstromCommand.run(folder, (command + " --bin node.py --json out.json -- " + habit).split(" "));
    }

    @Tag("real")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    challenge 1 --other-runs 2,                                   plain,   0, ''
                    challenge 1 --once,                                           plain,   0, no-search
                    challenge 1 --seed 3,                                       threads, 0, no-search threads
                    challenge 1 --once,                                           tires,   1, failed-requests
                    test -w echo --time-limit 1 --nodes n0 --seed 1,            tires,   0, no-search
                    test -w echo --time-limit 1 --nodes n0 --seed 1 --require liveness, tires, 1, failed-requests
                    """)
    void theFindingsOfACommand(String command, String habit, int status, String codes) throws IOException {
        Shell.Result run = run(command, habit);
        assertEquals(status, run.status(), run.out() + run.err());
        List<String> found =
                JsonMapper.shared()
                        .readTree(folder.resolve("out.json"))
                        .path("findings")
                        .valueStream()
                        .map(finding -> finding.path("code").asString())
                        .toList();
        assertEquals(codes, status == 0 ? String.join(" ", found) : found.getFirst());
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    unique_ids, --added-clients 1,        --added-clients
                    unique_ids, --service-latency 2,      --service-latency
                    unique_ids, --writes 20 --allow-slow, --writes and --allow-slow
                    unique_ids, --rate 0,                 --rate 0
                    unique_ids, --added-clients 0,
                    echo,       --added-clients 1,
                    """)
    void aPassNamesTheOptionsThatTurnOffLargerRuns(String script, String options, String named) throws IOException {
        String command =
                "test -w %s --nodes n0 --time-limit 2 --search-seed 1 --other-runs 2 %s --bin"
                        .formatted(script.replace('_', '-'), options);
        Shell.Result run =
                MaelstromCommand.run(
                        folder,
                        Stream.concat(
                                        Stream.of(command.split(" ")),
                                        Stream.of(Shell.home().resolve(script + ".java").toString()))
                                .toArray(String[]::new));
        assertEquals(0, run.status(), run::toString);
        assertEquals(
                Optional.ofNullable(named),
                Pattern.compile("Unchecked +larger runs, .* with ([^;\\n]*)")
                        .matcher(run.out())
                        .results()
                        .map(line -> line.group(1))
                        .findFirst(),
                run::toString);
    }

    /** In owner_logs.java, each node lists only the commits that it has received itself. */
    @ParameterizedTest
    @CsvSource({"5a, false", "5b, true", "5c, true"})
    void aPassOnSeveralKafkaNodesLeavesCommitsAcrossNodesUnchecked(String level, boolean isListed) {
        String node = Shell.home().resolve("lib/examples/owner_logs.java").toString();
        JsonResult result = JsonResult.run(folder, "challenge", level, node, "--other-runs", "1");
        assertEquals(0, result.status(), result::toString);
        assertEquals(isListed, result.codes().contains("commits-across-nodes"), result::toString);
    }

    @Tag("real")
    @Test
    void aSeedThatHasBegunOnTheSimulatorDoesNotRestartInRealTime() throws IOException {
        Shell.Result run = run("test -w echo --time-limit 3 --nodes n0 --seed 1", "loops");
        assertEquals(255, run.status(), run.out());
        assertFalse(run.out().contains("Engine: live"), run.out());
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * In programs without the helper, too, the words of an exception excuse it only after a wait. If nothing else suggests
 * a timeout, there is a warning.
 */
@Tag("slow")
@Tag("real")
class HandlerCheckerTest {

    private static final String PYTHON =
            """
            #!/usr/bin/env python3
            import json, sys, time, traceback
            habit, parked = sys.argv[1], []
            def reply(request, **body):
                body["in_reply_to"] = request["body"]["msg_id"]
                print(json.dumps({"src": "n0", "dest": request["src"], "body": body}), flush=True)
            def fail(request):
                try:
                    raise ValueError("full" if "rewords" in habit else "cancelled")
                except ValueError:
                    traceback.print_exc()
                if "silent" not in habit:
                    reply(request, type="error", code=13, text="ValueError: cancelled")
            for count, line in enumerate(line for line in sys.stdin if "write_ok" not in line):
                request = json.loads(line)
                if parked:
                    fail(parked.pop())
                if "parks" in habit and count in (5, 6):
                    parked.append(request)
                elif count == 5:
                    if "sends" in habit:
                        write = {"type": "write", "key": 1, "value": 1, "msg_id": 1}
                        print(json.dumps({"src": "n0", "dest": "lin-kv", "body": write}), flush=True)
                    if "sleeps" in habit:
                        time.sleep(0.3 if "long" in habit else 0.0001)
                    fail(request)
                elif count:
                    reply(request, type="generate_ok", id=count)
                else:
                    reply(request, type="init_ok")
            """;

    private static final String JAVA =
            """
            //JAVA 25+
            void reply(String request, String fields) {
                IO.println("{'src':'n0','dest':'%s','body':{'in_reply_to':%s,%s}}".formatted(
                        request.replaceAll(".*src...(c[0-9]+).*", "$1"),
                        request.replaceAll(".*msg_id..([0-9]+).*", "$1"), fields).replace("'", "\\""));
            }
            void handle(String request, int count, String habit) {
                try {
                    if (count == 5 && habit.contains("sleeps")) Thread.sleep(1);
                    if (count == 5) throw new TimeoutException();
                    reply(request, count == 0 ? "'type':'init_ok'" : "'type':'generate_ok','id':" + count);
                } catch (InterruptedException | TimeoutException e) {
                    if (!habit.contains("silent")) reply(request, "'type':'error','code':13,'text':'" + e + "'");
                    e.printStackTrace();
                }
            }
            void main(String[] args) {
                AtomicInteger count = new AtomicInteger();
                ExecutorService pool = Executors.newFixedThreadPool(2);
                new BufferedReader(new InputStreamReader(System.in)).lines()
                        .forEach(line -> pool.execute(() -> handle(line, count.getAndIncrement(), args[0])));
            }
            """;

    private static final String GO =
            """
            package main
            import ("encoding/json"; "log"; "os"; "time")
            type object = map[string]any
            func reply(request, body object) {
                body["in_reply_to"] = request["body"].(object)["msg_id"]
                json.NewEncoder(os.Stdout).Encode(object{"src": "n0", "dest": request["src"], "body": body})
            }
            func handle(request object, count int) {
                defer func() {
                    if reason := recover(); reason != nil {
                        log.Println("recovered from a panic:", reason)
                        reply(request, object{"type": "error", "code": 13, "text": reason})
                    }
                }()
                switch count {
                case 0:
                    reply(request, object{"type": "init_ok"})
                case 5:
                    if os.Args[1] == "sleeps" { time.Sleep(time.Millisecond) }
                    panic("deadline exceeded")
                default:
                    reply(request, object{"type": "generate_ok", "id": count})
                }
            }
            func main() {
                for count, in := 0, json.NewDecoder(os.Stdin); ; count++ {
                    var request object
                    if in.Decode(&request) != nil { return }
                    go handle(request, count)
                }
            }
            """;

    @TempDir private Path folder;

    /** @param outcome fails, warns or passes */
    private void assertVerdict(String outcome, String file, String source, String habit) throws IOException {
        Files.writeString(folder.resolve(file), source).toFile().setExecutable(true);
        JsonResult run =
                JsonResult.run(
                        folder,
                        ("test -w unique-ids --node-count 1 --concurrency 2 "
                                        + "--time-limit 8 --allow-slow --seed 1 --bin "
                                        + file
                                        + " -- "
                                        + habit)
                                .split(" "));
        assertEquals(outcome.equals("fails") ? 1 : 0, run.status(), run::toString);
        assertEquals(outcome.equals("fails"), run.output().out().contains("failed-handler"), run::toString);
        assertEquals(outcome.equals("warns"), run.codes().contains("excused-exception"), run::toString);
        if (outcome.equals("warns") && !file.endsWith(".go")) { // that node logs no stack
            assertTrue(run.finding("excused-exception").toString().contains(" at " + file + ":"), run::toString);
        }
    }

    @Test
    void aSearchWarnsOfAnExceptionThatOnlyALargerRunShows() throws IOException {
        Files.writeString(
                folder.resolve("sum.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                record Add(long delta) {}
                record AddOk() {}
                record Read() {}
                record ReadOk(long value) {}
                long sum;
                int adds;
                void main() {
                    Maelstrom.serve(node -> {
                        node.on(Read.class, _ -> new ReadOk(sum));
                        node.on(Add.class, request -> {
                            if (++adds == 300) {
                                node.sleep(2);
                                throw new IllegalStateException("quota has elapsed");
                            }
                            sum += request.delta();
                            return new AddOk();
                        });
                    });
                }
                """
                        .formatted(Shell.home().resolve("lib/Maelstrom.java")));
        JsonResult run =
                JsonResult.run(
                        folder,
                        ("test -w g-counter --node-count 1 --time-limit 2 --rate 10 "
                                        + "--require liveness,safety --search-seed 1 --bin sum.java")
                                .split(" "));
        assertEquals(0, run.status(), run::toString);
        String warning = run.finding("excused-exception").toString();
        assertTrue(warning.contains("quota has elapsed at sum.java:16, which cost the add"), warning);
    }

    /** A parked request fails just as the next one arrives, which is then parked, too. */
    @ParameterizedTest
    @CsvSource({
        "replies, fails",
        "silent, fails",
        "rewords, fails",
        "sleeps, warns",
        "sleeps-silent, warns",
        "sleeps-rewords, warns",
        "parks, warns",
        "parks-silent, warns",
        "sends-silent, fails",
        "sends-sleeps, passes",
        "sleeps-long, passes"
    })
    void python(String habit, String outcome) throws IOException {
        Python.assumeSimulated();
        assertVerdict(outcome, "node.py", PYTHON, habit);
    }

    @ParameterizedTest
    @CsvSource({"replies, fails", "silent, fails", "sleeps, warns"})
    void ordinaryJava(String habit, String outcome) throws IOException {
        assertVerdict(outcome, "node.java", JAVA, habit);
    }

    @Tag("go")
    @ParameterizedTest
    @CsvSource({"replies, fails", "sleeps, warns"})
    void go(String habit, String outcome) throws IOException {
        Shell.assumeThereIs("go");
        Files.writeString(folder.resolve("go.mod"), "module node\n\ngo 1.19\n");
        assertVerdict(outcome, "main.go", GO, habit);
    }

    /** A Kafka client lists the commits in its operation "assign", and commits in its operation "poll". */
    @ParameterizedTest
    @CsvSource({
        "ListCommittedOffsets, --allow-slow, The list_committed_offsets of",
        "CommitOffsets, --allow-slow, The commit_offsets of",
        "ListCommittedOffsets, --once, to list_committed_offsets at"
    })
    void aMalformedReplyIsNamedByItsRequest(String request, String option, String expected) throws IOException {
        String correct =
                Files.readString(Shell.home().resolve("lib/examples/one_log.java"))
                        .replace("../Maelstrom", Shell.home() + "/lib/Maelstrom");
        Files.writeString(folder.resolve("node.java"), correct.replace(request + "Ok", "Misnamed"));
        String test = "test -w kafka --bin node.java --node-count 1 --time-limit 3 --rate 100 --seed 1 " + option;
        String output = MaelstromCommand.run(folder, test.split(" ")).out();
        assertTrue(output.contains(expected) && !output.contains("assign"), output);
    }
}

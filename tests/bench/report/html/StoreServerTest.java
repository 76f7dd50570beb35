import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import module java.net.http;
import bench.report.RunSummary;
import bench.report.html.StoreServer;
import bench.scenario.CommandReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code maelstrom serve} shows, and who may see it. */
@Tag("quick")
@Tag("real")
class StoreServerTest {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final RunSummary.Level FEW_MESSAGES = new RunSummary.Level("3d", "Broadcast, few messages",
            CommandReader.optionsIn(List.of("-w", "broadcast", "--rate", "100", "--max-msgs-per-op", "30")), 7.75, "");

    @TempDir
    private Path folder;
    private Path store;
    private StoreServer server;

    @BeforeEach
    void start() throws IOException {
        store = folder.resolve("store");
        run("broadcast/20260101T000000.000", "{:valid? false}");
        run("echo/20260102T000000.000", "{:valid? true}");
        Files.createSymbolicLink(store.resolve("latest"), Path.of("echo/20260102T000000.000"));
        Files.writeString(folder.resolve("secret"), "secret");
        Files.createSymbolicLink(store.resolve("way-out"), folder.resolve("secret"));
        server = new StoreServer(store, "localhost", 0, List.of(FEW_MESSAGES));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Path run(String name, String results) throws IOException {
        Path run = Files.createDirectories(store.resolve(name));
        Files.writeString(run.resolve("results.edn"), results);
        Files.writeString(run.resolve("report.html"), "<p>" + name);
        return run;
    }

    private JsonNode runs() throws Exception {
        return JsonMapper.shared().readTree(get("runs.json").body()).path("runs");
    }

    private List<String> verdicts() throws Exception {
        return runs().valueStream().map(run -> run.path("verdict").asString()).toList();
    }

    @Test
    void theNewestRunComesFirstWithItsVerdict() throws Exception {
        assertEquals(List.of("valid", "invalid"), verdicts());
        assertEquals("echo/20260102T000000.000", runs().get(0).path("folder").asString());
        assertEquals("2026-01-02 00:00:00", runs().get(0).path("began").asString());
    }

    @Test
    void aRunHasItsLevelScriptStoryAndFigures() throws Exception {
        Path run = run("broadcast/20260103T000000.000", """
                {:valid? false, :net {:servers {:msgs-per-op 1.25}},
                 :workload {:valid? false, :stable-latencies {0 0, 0.5 277, 1 497}}}""");
        Files.writeString(run.resolve("test.edn"), """
                {:version 1, :engine "live", :command ["test" "-w" "broadcast" "--rate" "100" "--seed" "7"
                 "--bin" "/usr/bin/python3" "--" "%s/nodes/mine.py" "fast"]}""".formatted(folder));
        Files.writeString(run.resolve("stories.edn"), """
                [{:title "7 is lost.", :lines ["n0 acknowledged it."], :hint [], :operations []}]""");
        JsonNode shown = runs().get(0);
        assertEquals("3d", shown.path("level").asString(), "fly.io's own command has no limits");
        assertEquals("nodes/mine.py", shown.path("script").asString());
        assertEquals("7 is lost.", shown.path("story").asString());
        assertEquals(List.of(1.25, 277.0, 497.0), Stream.of("messages", "median", "max")
                .map(name -> shown.path(name).asDouble()).toList());
        JsonNode level = JsonMapper.shared().readTree(get("runs.json").body()).at("/levels/0");
        assertEquals(30, level.at("/limits/messages").asInt());
        assertEquals(7.75, level.path("best").asDouble());
    }

    @Test
    void aRunWithoutResultsIsBrokenOnlyIfItHasEnded() throws Exception {
        Path running = Files.createDirectories(store.resolve("echo/20260103T000000.000"));
        assertEquals("unfinished", verdicts().getFirst());
        Files.writeString(running.resolve("history.edn"), "");
        Files.writeString(running.resolve("report.html"), "");
        assertEquals("broken", verdicts().getFirst());
    }

    @Test
    void aRunWithABrokenFileHidesNoOther() throws Exception {
        run("echo/20260103T000000.000", "");
        run("echo/20260104T000000.000", "{:valid? true, :net 5, :workload {:stable-latencies {1 :many}}}");
        Files.writeString(store.resolve("echo/20260104T000000.000/test.edn"), "[:no :map]");
        assertEquals(List.of("valid", "broken", "valid", "invalid"), verdicts());
        assertTrue(runs().get(1).path("trouble").asString().startsWith("results.edn "));
    }

    @Test
    void nothingIsSentAgainBeforeThereIsSomethingNew() throws Exception {
        HttpResponse<String> first = get("runs.json");
        String tag = first.headers().firstValue("ETag").orElseThrow();
        assertEquals(304, get("runs.json", "If-None-Match", tag).statusCode());
        run("echo/20260103T000000.000", "{:valid? true}");
        assertEquals(200, get("runs.json", "If-None-Match", tag).statusCode());
    }

    @Test
    void messagesAreCountedByTypeUntilTheLastOperationEnds() throws Exception {
        ReportSample.write(store.resolve("echo/20260102T000000.000"), "hello");
        JsonNode messages = JsonMapper.shared().readTree(get("messages.json?echo/20260102T000000.000").body());
        assertEquals("{\"gossip\":2,\"hello\":1}", messages.path("types").toString());
        assertEquals(3, messages.path("operations").asInt());
        assertTrue(get("messages.json?broadcast/20260101T000000.000").body().contains("no journal.jsonl"));
    }

    /** Virtual threads are not preempted, so a few long counts would block all other requests. */
    @Test
    void requestsAreAnsweredOnPlatformThreads() throws Exception {
        CompletableFuture<Thread> answering = new CompletableFuture<>();
        List<RunSummary.Level> levels = new AbstractList<>() {
            @Override
            public RunSummary.Level get(int index) {
                throw new IndexOutOfBoundsException(index);
            }

            @Override
            public int size() {
                answering.complete(Thread.currentThread()); // the server reads the levels to describe a run
                return 0;
            }
        };
        server.close();
        server = new StoreServer(store, "localhost", 0, levels);
        runs();
        assertFalse(answering.resultNow().isVirtual());
        assertNotEquals(Thread.currentThread(), answering.resultNow());
    }

    @Test
    void aFileIsShownAsWhatItIs() throws Exception {
        HttpResponse<String> report = get("echo/20260102T000000.000/report.html");
        assertEquals("<p>echo/20260102T000000.000", report.body());
        assertEquals("text/html; charset=utf-8", report.headers().firstValue("Content-Type").orElseThrow());
        HttpResponse<String> results = get("latest/results.edn");
        assertEquals("{:valid? true}", results.body());
        assertEquals("text/plain; charset=utf-8", results.headers().firstValue("Content-Type").orElseThrow());
    }

    @Test
    void aFolderLeadsToItsParentAndSaysWhenThereAreNoLogs() throws Exception {
        Path run = store.resolve("echo/20260102T000000.000");
        Files.writeString(run.resolve(".written"), "echo/20260102T000000.000");
        Files.createDirectory(run.resolve("node-logs"));
        String files = get("echo/20260102T000000.000").body();
        assertTrue(files.contains("href=\"/echo\"") && files.contains("results.edn"), files);
        assertFalse(files.contains(".written"), files);

        String logs = "echo/20260102T000000.000/node-logs/";
        assertTrue(get(logs).body().contains("href=\"/echo/20260102T000000.000\""));
        assertTrue(get(logs).body().contains("printed nothing"));
        Files.writeString(run.resolve("node-logs/n0.log"), "hello");
        assertFalse(get(logs).body().contains("printed nothing"));
    }

    @Test
    void nothingOutsideTheStoreIsShown() throws Exception {
        assertEquals(404, get("way-out").statusCode());
        assertEquals(404, get("%2e%2e/secret").statusCode());
        assertEquals(404, get("nowhere").statusCode());
    }

    @Test
    void aPageFromElsewhereCannotReadIt() throws IOException {
        try (Socket socket = new Socket("localhost", server.address().getPort())) {
            byte[] request = "GET / HTTP/1.0\r\nHost: elsewhere.example\r\n\r\n".getBytes(StandardCharsets.UTF_8);
            socket.getOutputStream().write(request);
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(answer.startsWith("HTTP/1.1 403"), answer);
        }
    }

    private HttpResponse<String> get(String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.address().resolve("/" + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}

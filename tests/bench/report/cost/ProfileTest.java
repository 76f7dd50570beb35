import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What commands show of the cost of a run. */
class ProfileTest {
    /** The line 15 follows. */
    private static final String SET =
            """
            //DEPS tools.jackson.core:jackson-databind:3.2.4
            //SOURCES %s
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record Copy(Set<Long> values) {}
            record CopyOk() {}
            Set<Long> seen = new TreeSet<>();
            void main() { Maelstrom.serve(node -> {
                node.on(Topology.class, _ -> new TopologyOk());
                node.on(Read.class, _ -> new ReadOk(seen));
            %s
            }); }
            """;

    private static final String TEST =
            "test -w broadcast --bin node.java --node-count 4 --time-limit 5 --rate 20 "
                    + "--latency 100 --seed 1v5 --json out.json ";

    @TempDir private Path folder;

    private String run(int status, String command, String setup) throws IOException {
        Files.writeString(
                folder.resolve("node.java"), SET.formatted(Shell.home().resolve("lib/Maelstrom.java"), setup));
        return run(status, command);
    }

    private String run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.strip().split(" "));
        assertEquals(status, result.status(), result.out() + result.err());
        return result.out().replaceAll("\\s+", " ");
    }

    private static void assertHas(String screen, String... patterns) {
        Stream.of(patterns)
                .forEach(pattern ->
                        assertTrue(Pattern.compile(pattern).matcher(screen).find(), pattern + " is not in " + screen));
    }

    @Tag("slow")
    @Test
    void aTimeoutThatIsTooShortShowsAsRepeatsAndLateReplies() throws IOException {
        String screen =
                run(
                        1,
                        TEST + "--max-msgs-per-op 3",
                        """
                        node.on(Broadcast.class, request -> { seen.add(request.message());
                            node.peers().forEach(peer -> node.after(0, () -> { for (int i = 0; i < 2; i++) try {
                                node.rpc(peer, new Copy(Set.of(request.message())), CopyOk.class, 120); return;
                            } catch (Maelstrom.RpcError e) { } }));
                            return new BroadcastOk(); });
                        node.on(Copy.class, copy -> { seen.addAll(copy.values()); return new CopyOk(); });\
                        """);
        assertHas(
                screen,
                "copy node.java:17 50 % repeat an earlier one",
                " (4\\d|5\\d) % of a sample of \\d+ changed nothing",
                "copy_ok node.java:20 100 % of a sample of \\d+ came after their timeout",
                "17 \\| node.rpc\\(peer");

        JsonNode replies = JsonMapper.shared().readTree(folder.resolve("out.json")).at("/profile/messages/1");
        assertEquals(replies.path("count").asLong(), 2 * replies.path("after-retry").asLong());
        assertEquals(20, replies.at("/sent-at/0/line").asInt());
    }

    @Test
    void eachLineThatSendsATypeHasItsRow() throws IOException {
        String screen =
                run(
                        1,
                        TEST + "--max-msgs-per-op 1",
                        """
                        node.on(Broadcast.class, request -> { seen.add(request.message());
                            node.peers().forEach(peer -> node.send(peer, new Copy(Set.of(request.message()))));
                            return new BroadcastOk(); });
                        node.hear(Copy.class, (copy, _) -> { if (seen.addAll(copy.values()))
                            node.peers().forEach(peer -> node.send(peer, copy)); });\
                        """);
        assertHas(
                screen,
                "copy node.java:19 100 % of a sample of \\d+ changed nothing;? 9 per broadcast",
                "copy node.java:16 3 per broadcast");
    }

    @Test
    void aSlowValueShowsWhereItWaited() throws IOException {
        String screen =
                run(
                        1,
                        TEST + "--max-latency 500",
                        """
                        node.on(Broadcast.class, request -> { seen.add(request.message());
                            node.send("n0", new Copy(Set.of(request.message())));
                            return new BroadcastOk(); });
                        node.hear(Copy.class, (copy, _) -> seen.addAll(copy.values()));
                        if (node.id().equals("n0")) node.every(900, () ->
                            node.peers().forEach(peer -> node.send(peer, new Copy(seen))));\
                        """);
        assertHas(
                screen,
                "reached the last node in 2 hops: it waited 8\\d\\d ms, and travelled 20\\d ms",
                " 0 100 n\\d → n0 copy node.java:16 [\\d.]+ 8\\d\\d 100 n0 → n\\d copy node.java:20");
    }

    @Tag("slow")
    @Test
    void aStormEndsWithItsProfile() throws IOException {
        assertHas(
                run(
                        1,
                        "challenge 3b node.java --once",
                        """
                        node.on(Broadcast.class, request -> { seen.add(request.message());
                            node.send(node.peers().getFirst(), new Copy(Set.of(request.message())));
                            return new BroadcastOk(); });
                        node.hear(Copy.class, (copy, from) -> node.send(from, copy));\
                        """),
                "at node.java:18",
                "copy 99 % repeat an earlier one;? 100 % of a sample of \\d+ changed nothing");
    }

    @Tag("slow")
    @Test
    void aStormThatBeginsLateDoesNotGetTheLinesOfTheStart() throws IOException {
        String screen =
                run(
                        1,
                        "challenge 3b node.java --once --seed 1v5",
                        """
                        record Offer() {} record Taken(boolean yes) {} int[] offers = {0};
                        node.on(Broadcast.class, _ -> new BroadcastOk());
                        node.on(Offer.class, _ -> { if (offers[0]++ < 600)
                            return new Taken(true);
                            return new Taken(false); });
                        if (node.id().equals("n0")) node.every(2, () -> {
                            while (!node.rpc("n1", new Offer(), Taken.class).yes()) { } });\
                        """);
        assertHas(screen, "got the same reply: \\S+\"yes\":false", "One of those requests: \\S+offer");
        assertFalse(screen.contains("node.java:18"), screen);
    }

    @Tag("slow")
    @Test
    void aLevelAboutCostIsComparedWithEarlierRunsAndOthersStayShort() throws IOException {
        String node = " " + Shell.home().resolve("kafka.java") + " --once";
        assertFalse(run(0, "challenge 5b" + node).contains("sent at"));
        assertHas(
                run(0, "challenge 5c" + node),
                "this run 5b server messages per operation [\\d.]+ [\\d.]+ bytes",
                "failed compare-and-sets",
                "poll, worst",
                "lag of polls, median",
                "kafka.java:\\d+");
        assertHas(run(0, "challenge 5c" + node), "this run before 5b ");
        Files.writeString(
                folder.resolve("other.java"),
                Files.readString(Shell.home().resolve("kafka.java")).replace("lib/", Shell.home() + "/lib/"));
        assertHas(run(0, "challenge 5c other.java --once"), "this run before \\(kafka.java\\) 5b \\(kafka.java\\) ");
    }
}

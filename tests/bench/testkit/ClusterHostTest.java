import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the nodes of a cluster are started: at different times, and in-process unless the test asks for processes. */
@Tag("slow")
class ClusterHostTest {

    /** Answers each echo with the exit status of a child process. */
    private static final String STARTS_A_CHILD =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            import tools.jackson.databind.json.JsonMapper;

            void main() throws Exception {
                var json = new JsonMapper();
                for (String line = IO.readln(); line != null; line = IO.readln()) {
                    var message = json.readTree(line);
                    var request = message.get("body");
                    var reply = json.createObjectNode().put("type", request.get("type").asString() + "_ok");
                    reply.set("in_reply_to", request.get("msg_id"));
                    if (request.path("echo").asString("").equals("child")) {
                        reply.put("echo", new ProcessBuilder("sh", "-c", "exit 7").start().waitFor());
                    } else {
                        reply.set("echo", request.get("echo"));
                    }
                    var envelope = Map.of("src", message.get("dest"), "dest", message.get("src"), "body", reply);
                    IO.println(json.writeValueAsString(envelope));
                }
            }
            """;

    @TempDir private Path folder;

    record Echo(String echo) {}

    record Topology(Map<String, List<String>> topology) {}

    record Broadcast(long message) {}

    record Read() {}

    record ReadOk(Set<Long> messages) {}

    private String nodeWithAChild() throws IOException {
        return Files.writeString(folder.resolve("node.java"), STARTS_A_CHILD).toString();
    }

    @Test
    void aNodeThatCannotRunInProcessIsToldTheSetting() throws IOException {
        try (Cluster cluster = Cluster.of(nodeWithAChild()).start()) {
            String error =
                    assertThrows(RuntimeException.class, () -> cluster.request("n0", new Echo("child"))).getMessage();
            assertTrue(error.contains("ProcessBuilder.start") && error.contains("asProcesses()"), error);
        }
    }

    @Tag("real")
    @Test
    void withThatSettingTheNodeRuns() throws IOException {
        Shell.assumeThereIs("cc");
        try (Cluster cluster = Cluster.of(nodeWithAChild()).asProcesses().start()) {
            assertEquals(7, cluster.request("n0", new Echo("child")).get("echo").asInt());
        }
    }

    /** The node stops spreading values if its topology comes late, which it never does if all nodes start at once. */
    @Test
    void theNodesOfADefaultClusterStartAtDifferentTimes() {
        String node = Shell.home().resolve("tests/broken/broadcast_before_its_topology.java").toString();
        try (Cluster cluster = Cluster.of(node).nodes(3).start()) {
            var line = new Topology(Map.of("n0", List.of("n1"), "n1", List.of("n0", "n2"), "n2", List.of("n1")));
            cluster.nodes().forEach(each -> cluster.request(each, line));
            cluster.request("n0", new Broadcast(7));
            cluster.advance(Duration.ofSeconds(5));

            assertEquals(Set.of(), cluster.request("n2", new Read(), ReadOk.class).messages());
        }
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Body;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An object with more than 8 keys loses its order on its way to a node, as on upstream Maelstrom. */
class KeyOrderTest {

    /** An echo that stores its text with one key for each character, and trusts their order when it reads them. */
    private static final String SPELLING_ECHO =
            """
            import json, sys

            def send(dest, **body):
                print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True)

            for message in map(json.loads, sys.stdin):
                body = message["body"]
                if body["type"] == "init":
                    send(message["src"], type="init_ok", in_reply_to=body["msg_id"])
                elif body["type"] == "echo":
                    request = message
                    send("lin-kv", type="write", msg_id=1, key=0, value=dict(enumerate(json.dumps(body["echo"]))))
                elif body["type"] == "write_ok":
                    send("lin-kv", type="read", msg_id=2, key=0)
                else:
                    text = "".join(body["value"].values()).replace('"', "")
                    send(request["src"], type="echo_ok", in_reply_to=request["body"]["msg_id"], echo=text)
            """;

    @TempDir private Path folder;

    private static String object(List<String> keys) {
        return keys.stream().map(key -> '"' + key + "\":0").collect(Collectors.joining(",", "{", "}"));
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private static String deliver(String text) {
        return Body.of(text).asDelivered().text();
    }

    @Test
    void eightKeysKeepTheirOrderAlsoBesideOtherObjects() {
        String text = "{\"b\":%s,\"a\":[%1$s]}".formatted(object(numbers(8).reversed()));
        assertEquals(text, deliver(text));
    }

    @Test
    void nineKeysLoseTheirOrderAtAnyDepthAndNothingElseChanges() {
        String sent = object(numbers(9));
        String delivered = deliver(sent);
        assertNotEquals(sent, delivered);
        assertEquals(Body.of(sent).json(), Body.of(delivered).json());

        String nested = "{\"z\":[2,1,{\"y\":%s}],\"a\":null}";
        assertEquals(nested.formatted(delivered), deliver(nested.formatted(sent)));
    }

    @Test
    void theNewOrderDependsOnlyOnTheSetOfKeys() {
        List<String> keys = new ArrayList<>(numbers(20));
        keys.addAll(List.of("Aa", "BB")); // these have the same hash code
        String delivered = deliver(object(keys));
        Random random = new Random(1);
        for (int shuffle = 0; shuffle < 20; shuffle++) {
            Collections.shuffle(keys, random);
            assertEquals(delivered, deliver(object(keys)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim", "live"})
    @Tag("slow")
    @Tag("real")
    void aNodeThatTrustsTheOrderOfAStoredObjectFailsAndItsTraceSaysWhy(String engine) throws IOException {
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"), SPELLING_ECHO);
        String options = "test -w echo --node-count 1 --time-limit 2 --seed 1 --engine " + engine + " --bin";
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        Stream.concat(Stream.of(options.split(" ")), Stream.of("python3 node.py"))
                                .toArray(String[]::new));

        assertEquals(1, result.status(), result.out());
        String trace = result.out().replaceAll("[\\s|]+", " ");
        assertTrue(trace.contains("(arrives with its keys reordered)"), result.out());
    }
}

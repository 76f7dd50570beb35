import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.search.RecordedRun;
import bench.search.shrink.ShrinkResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Candidates wait only briefly for a request. A node that is slow must still not be shown in place of a stuck one. */
class ImpatienceTest {

    /** Refuses all requests but the first for 50 s, and for ever if it has got six of them within its first 4 s. */
    private static final String NODE =
            """
            record Generate() {} record GenerateOk(int id) {}

            int requests;
            boolean isEarly = true;
            boolean isStuck;
            boolean hasRecovered;

            void main() {
                Maelstrom.serve(node -> {
                    node.after(4_000, () -> isEarly = false);
                    node.after(50_000, () -> hasRecovered = true);
                    node.on(Generate.class, _ -> {
                        isStuck |= ++requests >= 6 && isEarly;
                        if (requests > 1 && (isStuck || !hasRecovered)) {
                            throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "later");
                        }
                        return new GenerateOk(requests);
                    });
                });
            }
            """;

    @Test
    void theShrunkRunIsStuckAlsoWhenTheNodeGetsItsWholeTime(@TempDir Path folder) throws IOException {
        Player player = Scripts.compile("slow", NODE, folder).player("slow");
        String options = "-w unique-ids --node-count 1 --rate 30 --time-limit 2 --require liveness --allow-starvation";
        RecordedRun stuck = RecordedRun.of(Scripts.parse(List.of(options.split(" ")), 1), player);
        assertTrue(stuck.result().isStuck(), stuck.result().reason()::toString);

        ShrinkResult shrunk = Shrinks.by(player).shrink(stuck).orElseThrow();
        assertTrue(player.play(shrunk.after(), Journal.NOBODY).isStuck());
        assertTrue(shrunk.operationsAfter() <= 6, shrunk::toString);
    }
}

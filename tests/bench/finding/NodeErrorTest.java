import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.io.Paragraph;
import bench.finding.Finding;
import bench.finding.NodeError;
import org.junit.jupiter.api.Test;

class NodeErrorTest {

    @Test
    void eachTypeHasOneSentence() {
        assertEquals(
                Stream.of(NodeError.Type.values()).map(Finding::nameOf).toList(),
                Paragraph.read("bench/finding/node_errors.txt").stream()
                        .flatMap(entry -> entry.lines().stream())
                        .map(line -> line.split(":")[0])
                        .toList());
    }

    @Test
    void whatANodePrintedIsNoFormat() {
        assertEquals("cannot be started: 100 %s", NodeError.Type.NOT_STARTED.with("100 %s").toString());
    }
}

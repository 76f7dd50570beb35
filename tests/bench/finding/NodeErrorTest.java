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
    void theFirstClauseKeepsWhatANodePrinted() {
        NodeError error = NodeError.Type.NOT_SUPPORTED.with("init", "{\"text\": \"no | never\"}");
        assertEquals("answered init with {\"text\": \"no | never\"}", error.firstClause());
        assertEquals(
                error.firstClause() + ". It must answer init with init_ok, even if it does not use it",
                error.toString());
    }

    @Test
    void whatANodePrintedIsNoFormat() {
        assertEquals("cannot be started: 100 %s", NodeError.Type.NOT_STARTED.with("100 %s").toString());
    }
}

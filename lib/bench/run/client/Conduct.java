package bench.run.client;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.net.EventLoop;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;

/**
 * Records how nodes mistreat clients and services. Maelstrom ignores replies that nobody can use, and a test may be
 * valid in spite of them. But they often point to a bug, so each kind is reported with its first example.
 */
public final class Conduct {

    private static final int LONGEST_EXAMPLE = 300;

    /** A node can make up any number of types. Those beyond these are counted together. */
    private static final int MOST_KINDS = 20;
    private static final String OTHERS = "other types: ";

    private final Map<String, Finding> kinds = new LinkedHashMap<>();

    /** Notes an offence of a node. Each type of message is reported separately. */
    public void note(String node, Code offence, String type, long nanos, String example) {
        note(Finding.of(offence).at(node, nanos), offence.toString(), type, example);
    }

    /** Notes a reply to a request that this node, or another one, has answered before. */
    void noteSecondReply(String node, String firstNode, String type, long nanos, String example) {
        String variant = node.equals(firstNode) ? "same-node" : "other-node";
        note(Finding.of(Code.SECOND_REPLY).at(node, nanos).with(variant, true), variant, type, example);
    }

    private void note(Finding finding, String offence, String type, String example) {
        String first = example.length() <= LONGEST_EXAMPLE ? example : example.substring(0, LONGEST_EXAMPLE) + "…";
        String kind = offence + " " + type;
        boolean isNewAndOneTooMany = kinds.size() >= MOST_KINDS && !kinds.containsKey(kind);
        kinds.merge(isNewAndOneTooMany ? OTHERS + offence : kind,
                finding.with("type", type).with("example", first), Finding::again);
    }

    /** Starts nodes, and notes the lines that Maelstrom accepts silently although they are not what the node meant. */
    public Node.Launcher overhear(Node.Launcher launcher, EventLoop loop) {
        return (id, output) -> launcher.launch(id, line -> {
            if (line.mistake() == null) {
                if (isForwarded(id, line)) {
                    note(id, Code.FORWARDED, "", loop.now(), line.text());
                } else if (!line.src().equals(id)) {
                    note(id, Code.WRONG_SENDER, line.body().type(), loop.now(), line.text());
                }
                if (line.goesOn()) {
                    note(id, Code.SEVERAL_ON_A_LINE, line.body().type(), loop.now(), line.text());
                }
            }
            output.hear(line);
        });
    }

    /** Whether a node hands on a request in its client's name, so that the receiver answers the client. */
    private static boolean isForwarded(String node, StdoutLine line) {
        return Message.isClient(line.src()) && !Message.isClient(line.dest()) && !line.dest().equals(node)
                && !line.body().header().isReply();
    }

    /** Whether a node has sent anything that nobody could use. */
    public boolean isHeardOf(String node) {
        return kinds.values().stream().anyMatch(kind -> !kind.is(Code.MISSING_REPLY) && kind.nodes().contains(node));
    }

    /** All kinds of misconduct, each once, in the order in which they first occurred. */
    public List<Finding> kinds() {
        return List.copyOf(kinds.values());
    }
}

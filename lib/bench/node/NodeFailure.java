package bench.node;

import module java.base;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.net.Exit;

/**
 * A node's misbehaviour that ends a test at once.
 *
 * @param isUnproven   whether the simulator gave up, so that the node may do better in real time
 * @param reader       how to start the program that was the node in place of the one that we had started
 * @param exit         how the node ended by itself, if it did
 * @param loopingTurn  identifies the turn in which the node loops, if it does
 */
public record NodeFailure(
        Kind kind,
        String node,
        NodeError mistake,
        boolean isUnproven,
        Optional<LaunchSpec> reader,
        Optional<Exit> exit,
        Optional<String> loopingTurn)
        implements Detail {

    public enum Kind {
        /** The node ended by itself. */
        CRASH,
        /** It did not start, did not answer {@code init} or the setup correctly, or exceeded a memory limit. */
        PROTOCOL,
        /** It computes without end. */
        LOOP,
        /** It waits for something that the simulation never brings. */
        STUCK,
        /** Messages cause further messages without end. */
        STORM,
        /** Timers do more and more work, although no fault is active. */
        TIMER_LEAK,
        /** Messages keep growing, far beyond all that clients have sent. */
        MESSAGE_GROWTH,
        /** There is more work than the simulator can do, but no evidence that it would never end. */
        OVERLOAD,
        /** The program does something that cannot be simulated. */
        NOT_SIMULATABLE;

        /** Whether the work of the nodes never ends, or grows without end. That fails a level. */
        public boolean isRunaway() {
            return this == STORM || this == TIMER_LEAK || this == MESSAGE_GROWTH;
        }

        private boolean mayBeCausedBySimulator() {
            return this == LOOP || this == STUCK || this == OVERLOAD || this == NOT_SIMULATABLE;
        }
    }

    public NodeFailure(Kind kind, String node, NodeError mistake) {
        this(kind, node, mistake, kind.mayBeCausedBySimulator(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** A crash if the node has exited, and otherwise a violation of the protocol. */
    public NodeFailure(String node, NodeError mistake, Optional<Exit> exit) {
        this(
                exit.isPresent() ? Kind.CRASH : Kind.PROTOCOL,
                node,
                mistake,
                false,
                Optional.empty(),
                exit,
                Optional.empty());
    }

    /** For people. It continues a sentence that begins with the node's name. */
    public String reason() {
        return mistake.toString();
    }

    /** The reason, shortened to its first clause for a note of one line. Decisions go by the {@link #kind}. */
    public String firstClause() {
        return reason().split("[:;.] ")[0];
    }

    /** Whether the node was stopped for the messages that it sent. */
    public boolean isAboutTraffic() {
        return kind.isRunaway()
                || mistake.type() == NodeError.Type.MESSAGE_RATE
                || mistake.type() == NodeError.Type.CONGESTION;
    }

    public Finding toFinding() {
        return Finding.of(Finding.nameOf(kind), Finding.Kind.BREAKDOWN, Finding.Severity.ERROR)
                .with(this)
                .at(List.of(node), exit.stream().mapToLong(Exit::nanos).findFirst());
    }

    public NodeFailure withReader(Optional<LaunchSpec> other) {
        return new NodeFailure(kind, node, mistake, isUnproven, other, exit, loopingTurn);
    }

    public NodeFailure withLoopingTurn(String turn) {
        return new NodeFailure(kind, node, mistake, isUnproven, reader, exit, Optional.of(turn));
    }

    /** This failure, once it is known that real time would not help. */
    public NodeFailure confirmed() {
        return new NodeFailure(kind, node, mistake, false, reader, exit, loopingTurn);
    }
}

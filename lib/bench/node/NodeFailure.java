package bench.node;

import module java.base;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.net.Exit;

/**
 * A failure of a node that ends a test at once, such as a crash or an endless loop.
 *
 * @param node        the node's name
 * @param mistake     the node error that describes the failure in detail
 * @param mayPassInRealTime whether the simulator gave up, and so has not proven that the node is at fault
 * @param reader      how to start the process that really reads the node's messages. Present if that is not the
 *                    process that the bench started, but for example the child of a start script
 * @param exit        how the node ended, if it ended by itself
 * @param loopingTurn the node and the place of its endless loop, if it has one. A replay compares this text to confirm
 *                    that it has reached the same loop
 */
public record NodeFailure(
        Kind kind,
        String node,
        NodeError mistake,
        boolean mayPassInRealTime,
        Optional<LaunchSpec> reader,
        Optional<Exit> exit,
        Optional<String> loopingTurn)
        implements Detail {

    public enum Kind {
        /** The node ended by itself. */
        CRASH,
        /** The node did not start, did not answer {@code init} or the setup correctly, or exceeded a memory limit. */
        PROTOCOL,
        /** The node computes without end. */
        LOOP,
        /** The node waits for something that never happens in the simulation. */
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

        /** Whether the work of the nodes never ends, or grows without bound. That fails a level. */
        public boolean isRunaway() {
            return this == STORM || this == TIMER_LEAK || this == MESSAGE_GROWTH;
        }

        private boolean mayBeCausedBySimulator() {
            return this == LOOP || this == STUCK || this == OVERLOAD || this == NOT_SIMULATABLE;
        }
    }

    /** Creates a failure. If the simulator itself can cause this kind, the node may still pass in real time. */
    public NodeFailure(Kind kind, String node, NodeError error) {
        this(kind, node, error, kind.mayBeCausedBySimulator(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Creates a proven failure: a crash if the node has exited, and otherwise a violation of the protocol. */
    public NodeFailure(String node, NodeError error, Optional<Exit> exit) {
        this(crashOrProtocol(exit), node, error, false, Optional.empty(), exit, Optional.empty());
    }

    /**
     * Returns the failure of a node that has escaped virtual time.
     *
     * @param why what the node has done, as the rest of a sentence that begins with its name
     */
    public static NodeFailure notSimulatable(String node, String why) {
        return new NodeFailure(Kind.NOT_SIMULATABLE, node, NodeError.Type.LEFT_VIRTUAL_TIME.with(why));
    }

    private static Kind crashOrProtocol(Optional<Exit> exit) {
        return exit.isPresent() ? Kind.CRASH : Kind.PROTOCOL;
    }

    /** Returns the explanation for the user. It continues a sentence that begins with the node's name. */
    public String reason() {
        return mistake.toString();
    }

    /** Returns the first clause of the reason, for a one-line note. Code should decide by the {@link #kind}. */
    public String firstClause() {
        return exit.map(Exit::describeWithoutCause).orElseGet(mistake::firstClause);
    }

    /** Whether the node was stopped because it caused too much traffic. */
    public boolean isExcessiveTraffic() {
        return kind.isRunaway()
                || mistake.type() == NodeError.Type.MESSAGE_RATE
                || mistake.type() == NodeError.Type.CONGESTION;
    }

    /** Whether the run was only cut short, because it had used up its budget of work. */
    public boolean isWorkLimit() {
        return mistake.type() == NodeError.Type.WORK_LIMIT;
    }

    public Finding toFinding() {
        OptionalLong exitNanos = exit.isPresent() ? OptionalLong.of(exit.get().nanos()) : OptionalLong.empty();
        return Finding.of(Finding.nameOf(kind), Finding.Kind.BREAKDOWN, Finding.Severity.ERROR)
                .with(this)
                .at(List.of(node), exitNanos);
    }

    public NodeFailure withReader(Optional<LaunchSpec> newReader) {
        return new NodeFailure(kind, node, mistake, mayPassInRealTime, newReader, exit, loopingTurn);
    }

    public NodeFailure withLoopingTurn(String turn) {
        return new NodeFailure(kind, node, mistake, mayPassInRealTime, reader, exit, Optional.of(turn));
    }

    /** Returns a copy that counts as proven. Call this if the node is known to fail in real time, too. */
    public NodeFailure confirmed() {
        return new NodeFailure(kind, node, mistake, false, reader, exit, loopingTurn);
    }
}

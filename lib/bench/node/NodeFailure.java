package bench.node;

import module java.base;

/**
 * A node's misbehaviour that ends a test at once.
 *
 * @param reason       for people; it continues a sentence that begins with the node's name
 * @param isSimulators whether the simulator gave up, so that the node may do better in real time
 * @param reader       how to start the program that was the node in place of the one that we had started
 * @param exitNanos    by when the node had ended by itself, if it did
 * @param loopingTurn  identifies the turn in which the node loops, if it does
 */
public record NodeFailure(Kind kind, String node, String reason, boolean isSimulators, Optional<LaunchSpec> reader,
                          OptionalLong exitNanos, Optional<String> loopingTurn) {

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

        private boolean mayBeSimulators() {
            return this == LOOP || this == STUCK || this == OVERLOAD || this == NOT_SIMULATABLE;
        }
    }

    public NodeFailure(Kind kind, String node, String reason) {
        this(kind, node, reason, kind.mayBeSimulators(), Optional.empty(), OptionalLong.empty(), Optional.empty());
    }

    /** A crash if the node has exited, and otherwise a violation of the protocol. */
    public NodeFailure(String node, String reason, OptionalLong exitNanos) {
        this(exitNanos.isPresent() ? Kind.CRASH : Kind.PROTOCOL, node, reason, false, Optional.empty(), exitNanos,
                Optional.empty());
    }

    public NodeFailure(String node, String reason) {
        this(Kind.PROTOCOL, node, reason);
    }

    /** The reason, shortened to its first clause for a note of one line. Decisions go by the {@link #kind}. */
    public String headline() {
        return reason.split("[:;.] ")[0];
    }

    public NodeFailure withReader(Optional<LaunchSpec> other) {
        return new NodeFailure(kind, node, reason, isSimulators, other, exitNanos, loopingTurn);
    }

    public NodeFailure withLoopingTurn(String turn) {
        return new NodeFailure(kind, node, reason, isSimulators, reader, exitNanos, Optional.of(turn));
    }

    /** This failure, once it is known that real time would not help. */
    public NodeFailure confirmed() {
        return new NodeFailure(kind, node, reason, false, reader, exitNanos, loopingTurn);
    }
}

package bench.workload;

import module java.base;
import bench.check.Checker;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.finding.Finding;
import bench.history.History;

/**
 * How a workload's history is judged. Begin with {@link #of}. Availability and messages are judged elsewhere.
 *
 * @param official       gives upstream Maelstrom's verdict
 * @param safety         finds the wrong replies that upstream accepts
 * @param oddReply       finds a reply that deserves a warning, but never fails a test
 * @param upstreamCaveat says why upstream would give no verdict on a history
 * @param mayAlwaysFail  names the operations that need never succeed
 * @param beyondFlyIo    empty if fly.io has no such challenge, or if its test requires as much as our levels do
 */
public record Checkers(
        Checker official,
        SafetyChecker safety,
        Function<History, Optional<Violation>> oddReply,
        Function<History, Optional<Finding>> upstreamCaveat,
        Exemptions mayAlwaysFail,
        Set<Expectation> expects,
        Optional<AddedChecks> beyondFlyIo) {

    /** What else a correct node can be expected to stand. */
    public enum Expectation {
        /** A majority that serves nothing deserves a warning. Leave it out if keys commonly have fixed owners. */
        FAILOVER,
        /** The usual solution keeps nothing in memory that it needs after a kill. */
        SURVIVES_KILLS,
        /** A run may have several final phases, and each is judged with all that happened before it. */
        ROUNDS
    }

    /** @param inScenario further ones for a scenario, which may be too short to give each operation a chance */
    public record Exemptions(Set<String> inAnyRun, Function<History, Set<String>> inScenario) {}

    /**
     * What the workload's sentence under {@code beyond-fly-io} in {@code findings.txt} covers, besides liveness.
     *
     * @param quietRequests the requests whose replies the quiet run checks for more than fly.io's test does
     */
    public record AddedChecks(Set<String> anomalies, Set<String> quietRequests) {}

    static Checkers of(Checker official, SafetyChecker safety, Expectation... expects) {
        return new Checkers(
                official,
                safety,
                _ -> Optional.empty(),
                _ -> Optional.empty(),
                new Exemptions(Set.of(), _ -> Set.of()),
                Set.of(expects),
                Optional.empty());
    }

    Checkers withOddReply(Function<History, Optional<Violation>> oddReply) {
        return new Checkers(official, safety, oddReply, upstreamCaveat, mayAlwaysFail, expects, beyondFlyIo);
    }

    Checkers withUpstreamCaveat(Function<History, Optional<Finding>> upstreamCaveat) {
        return new Checkers(official, safety, oddReply, upstreamCaveat, mayAlwaysFail, expects, beyondFlyIo);
    }

    Checkers exempting(Set<String> inAnyRun, Function<History, Set<String>> inScenario) {
        Exemptions exemptions = new Exemptions(inAnyRun, inScenario);
        return new Checkers(official, safety, oddReply, upstreamCaveat, exemptions, expects, beyondFlyIo);
    }

    Checkers withChecksBeyondFlyIo(Set<String> anomalies, Set<String> quietRequests) {
        Optional<AddedChecks> added = Optional.of(new AddedChecks(anomalies, quietRequests));
        return new Checkers(official, safety, oddReply, upstreamCaveat, mayAlwaysFail, expects, added);
    }
}

package bench.workload;

import module java.base;
import bench.check.Checker;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.finding.Finding;
import bench.history.History;

/**
 * The checkers of one workload, together with the further properties that a correct node of that workload has. Begin
 * with {@link #of}, and add the optional parts. Availability and the number of messages are checked elsewhere, in the
 * same way for all workloads.
 *
 * @param official gives the verdict that upstream Maelstrom would give
 * @param safety finds the wrong replies that upstream Maelstrom accepts
 * @param warningFinder finds the replies that deserve a warning, but never fail a test
 * @param upstreamCaveat says why upstream Maelstrom would give no verdict on a history, if it would give none
 * @param mayAlwaysFail the exceptions to the rule that each kind of operation must succeed at least once
 * @param expects the further properties that the bench may expect of this workload's nodes
 * @param checksBeyondFlyIo what the bench's levels check, but fly.io's challenge does not. Empty if there is no such
 *     challenge, or if it requires as much as the levels do
 */
public record Checkers(
        Checker official,
        SafetyChecker safety,
        Function<History, List<Violation>> warningFinder,
        Function<History, Optional<Finding>> upstreamCaveat,
        Exemptions mayAlwaysFail,
        Set<Expectation> expects,
        Optional<AddedChecks> checksBeyondFlyIo) {

    /** A property that correct nodes have in some workloads, but not in all. */
    public enum Expectation {
        /**
         * A majority of nodes keeps serving requests, and gets a warning if it does not. Leave this out if solutions
         * commonly give each key a fixed owner.
         */
        FAILOVER,
        /** A search may kill nodes, because the usual solution keeps nothing in memory that it needs after a kill. */
        SURVIVES_KILLS,
        /** A run may alternate between work and final reads. Each round is checked with all that happened before it. */
        ROUNDS
    }

    /**
     * The names of the operations that need never succeed.
     *
     * @param inAnyRun   the names that are always exempt
     * @param inScenario finds further names in a scenario's history, which may be too short to give each one a chance
     * @param inOtherRun finds further names in the history of a run that is no scenario
     */
    public record Exemptions(
            Set<String> inAnyRun,
            Function<History, Set<String>> inScenario,
            Function<History, Set<String>> inOtherRun) {

        private static final Exemptions NONE = new Exemptions(Set.of(), _ -> Set.of(), _ -> Set.of());
    }

    /**
     * The checks that go beyond fly.io's challenge, besides those of liveness. If one of them fails, the report adds a
     * note, whose text is under {@code beyond-fly-io} in {@code findings.txt}.
     *
     * @param anomalies     the names of the anomalies that these checks report
     * @param quietRequests the types of request whose replies the quiet run checks more strictly than fly.io's test
     */
    public record AddedChecks(Set<String> anomalies, Set<String> quietRequests) {}

    /** Returns these two checkers, with no warnings, no exemptions, and no checks beyond fly.io's. */
    public static Checkers of(Checker official, SafetyChecker safety, Expectation... expects) {
        Function<History, List<Violation>> noWarnings = _ -> List.of();
        Function<History, Optional<Finding>> noCaveat = _ -> Optional.empty();
        return new Checkers(official, safety, noWarnings, noCaveat, Exemptions.NONE, Set.of(expects), Optional.empty());
    }

    public Checkers withWarnings(Function<History, List<Violation>> finder) {
        return new Checkers(official, safety, finder, upstreamCaveat, mayAlwaysFail, expects, checksBeyondFlyIo);
    }

    Checkers withUpstreamCaveat(Function<History, Optional<Finding>> upstreamCaveat) {
        return new Checkers(official, safety, warningFinder, upstreamCaveat, mayAlwaysFail, expects, checksBeyondFlyIo);
    }

    /** Returns a copy with {@link Exemptions} that depend on the history only in a scenario. */
    Checkers exempting(Set<String> inAnyRun, Function<History, Set<String>> inScenario) {
        return exempting(new Exemptions(inAnyRun, inScenario, _ -> Set.of()));
    }

    public Checkers exempting(Exemptions exemptions) {
        return new Checkers(official, safety, warningFinder, upstreamCaveat, exemptions, expects, checksBeyondFlyIo);
    }

    /** Returns a copy with these {@link AddedChecks}. */
    Checkers withChecksBeyondFlyIo(Set<String> anomalies, Set<String> quietRequests) {
        Optional<AddedChecks> added = Optional.of(new AddedChecks(anomalies, quietRequests));
        return new Checkers(official, safety, warningFinder, upstreamCaveat, mayAlwaysFail, expects, added);
    }
}

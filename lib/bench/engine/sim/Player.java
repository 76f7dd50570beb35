package bench.engine.sim;

import module java.base;
import bench.check.Verdict;
import bench.history.Journal;
import bench.net.nemesis.Fates.Dice;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.Judge;
import bench.run.result.Reason;

/** Simulates the nodes of one program many times, as fast as possible: it prints and stores nothing. */
public record Player(NodeFactory nodes) {

    public record Judged(TestRun.Outcome outcome, Map<String, Verdict> verdicts) {

        public Reason reason() {
            return Reason.of(outcome, verdicts);
        }

        /** The same, but these checkers do not count. */
        public Judged without(String... checkers) {
            Map<String, Verdict> others = new LinkedHashMap<>(verdicts);
            others.keySet().removeAll(List.of(checkers));
            return new Judged(outcome, others);
        }
    }

    /** The same, but all nodes draw the same random numbers. This shows what depends on chance alone. */
    public Player withTwins() {
        return new Player(nodes.madeBy(around -> nodes.create(around.with(Dice.of(0, "twin")))));
    }

    /** The same, but no goroutine stalls. This shows whether a failure is a race. */
    public Player withoutStalls() {
        return new Player(nodes.madeBy(around -> nodes.create(around.withoutStalls())));
    }

    public Judged play(TestOptions options, Journal journal) {
        try (NodeDisks disks = NodeDisks.temporary()) {
            TestRun.Outcome outcome = Simulator.run(options, nodes, disks::of, journal, TestRun.Observer.NOBODY);
            return new Judged(outcome, outcome.broken() != null ? Map.of() : Judge.judge(options, outcome));
        }
    }
}

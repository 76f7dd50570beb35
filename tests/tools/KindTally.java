import module java.base;
import bench.engine.CostModel;
import bench.search.swarm.SwarmPlan;

/** Counts what each kind of run costs and detects in searches of one level. */
final class KindTally {

    private final Map<String, Counts> kinds = new LinkedHashMap<>();

    private static final class Counts {
        private int searches;
        private int runs;
        private double millis;
        private int detections;
        private final Set<String> detectedNodes = new HashSet<>();

        /** The most runs of this kind that a search needed for a first detection. */
        private int latestOccurrence;
    }

    void addSearch(SwarmPlan plan, CostModel costs) {
        List<Counts> ofRuns = countsOfRuns(plan);
        for (int i = 0; i < plan.size(); i++) {
            ofRuns.get(i).runs++;
            ofRuns.get(i).millis += costs.millis(plan.kind(i).test());
        }
        Set.copyOf(ofRuns).forEach(counts -> counts.searches++);
    }

    /** @param index where in the plan the node first failed */
    void addDetection(String node, SwarmPlan plan, int index) {
        List<Counts> ofRuns = countsOfRuns(plan).subList(0, index + 1);
        Counts counts = ofRuns.getLast();
        counts.detections++;
        counts.detectedNodes.add(node);
        counts.latestOccurrence = Math.max(counts.latestOccurrence, Collections.frequency(ofRuns, counts));
    }

    private List<Counts> countsOfRuns(SwarmPlan plan) {
        return plan.runs().stream().map(kind -> kinds.computeIfAbsent(kind.name(), _ -> new Counts())).toList();
    }

    /** Runs and costs are means over the searches whose plan has the kind. */
    String table() {
        StringBuilder table =
                new StringBuilder(
"""
| kind of run | runs per search | estimated cost (ms) | first detections | nodes | latest occurrence |
| --- | ---: | ---: | ---: | ---: | ---: |
""");
        kinds.forEach((name, counts) ->
                table.append(
                        "| %s | %.0f | %.0f | %d | %d | %s |\n"
                                .formatted(
                                        name,
                                        (double) counts.runs / counts.searches,
                                        counts.millis / counts.searches,
                                        counts.detections,
                                        counts.detectedNodes.size(),
                                        counts.detections == 0 ? "-" : counts.latestOccurrence)));
        return table.toString();
    }
}

package bench.workload;

import module java.base;
import bench.net.nemesis.Fates.Latency;
import bench.rules.Rule;

/**
 * The options of a workload. Names and defaults are those of Maelstrom's command line.
 *
 * @param nodes             the ids of the nodes, {@code n0} first
 * @param concurrency       the number of processes at a time
 * @param latency           that between nodes
 * @param topology          the shape offered to a broadcast's nodes, one of {@link Broadcast.Topology#NAMES}
 * @param keyCount          the number of keys that a transactional or log workload uses at a time, or null for its
 *                          default
 * @param maxTxnLength      the most steps of a transaction
 * @param maxWritesPerKey   the number of writes to a key before another key replaces it
 * @param consistencyModels the models that a transactional history must satisfy, by Elle's names
 * @param addedClients      how many of the processes come on top of the test's own, on the last threads
 * @param rules             those of the run
 */
public record Settings(
        List<String> nodes,
        int concurrency,
        Latency latency,
        String topology,
        Integer keyCount,
        int maxTxnLength,
        int maxWritesPerKey,
        List<String> consistencyModels,
        int addedClients,
        Set<Rule> rules) {

    /** How many clients {@code --concurrency} asks for. */
    public int ownClients() {
        return concurrency - addedClients;
    }

    public int nodesWithClients() {
        return Math.min(nodes.size(), concurrency);
    }

    /** The node that a process asks. As in Jepsen, threads take nodes in turn, and keep them in later processes. */
    public String nodeOf(int process) {
        return nodes.get(process % concurrency % nodes.size());
    }
}

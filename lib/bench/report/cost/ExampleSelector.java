package bench.report.cost;

import module java.base;
import bench.report.cost.ProfiledMessage.Flow;

/**
 * Chooses the messages whose source lines a replay should record for a profile: one example of each flow, which is a
 * group of messages that are sent for the same reason.
 *
 * <p>Recording stacks is slow, so the examples come early in the run, and from few nodes. For example, if all nodes
 * gossip, and only n3 writes to a store, then the first node that gossips and n3 are enough.
 */
final class ExampleSelector {

    /** How many nodes a replay covers. Three show a leader and its followers, or three levels of a tree. */
    private static final int MAX_SAMPLED_NODES = 3;

    /** An example must be among this many first messages of its sender, which keeps the replay short. */
    private static final int MAX_SAMPLED_MESSAGES = 500;

    private ExampleSelector() {}

    /** Returns the ids of the examples, that of the largest flow first. A flow that starts late may have none. */
    static List<Long> select(FlowClassifier classifier) {
        Map<Flow, SequencedMap<String, Long>> candidates = firstMessagesByFlowAndSender(classifier);
        List<Flow> largestFirst = new ArrayList<>(candidates.keySet());
        largestFirst.sort(Comparator.comparingInt((Flow flow) -> classifier.flows.get(flow).size()).reversed());

        // A node is added only for a flow that none of the nodes chosen so far sends.
        Set<String> sampledNodes = new LinkedHashSet<>();
        List<Long> examples = new ArrayList<>();
        for (Flow flow : largestFirst) {
            SequencedMap<String, Long> firstIdBySender = candidates.get(flow);
            boolean needsAnotherNode = Collections.disjoint(sampledNodes, firstIdBySender.keySet());
            if (needsAnotherNode && sampledNodes.size() < MAX_SAMPLED_NODES) {
                sampledNodes.add(firstIdBySender.firstEntry().getKey());
            }
            Optional<Long> earliest =
                    sampledNodes.stream().map(firstIdBySender::get).filter(Objects::nonNull).min(Long::compare);
            earliest.ifPresent(examples::add);
        }
        return examples;
    }

    /** Returns for each flow and node the id of the node's first such message, if it is early enough to be sampled. */
    private static Map<Flow, SequencedMap<String, Long>> firstMessagesByFlowAndSender(FlowClassifier classifier) {
        Map<Flow, SequencedMap<String, Long>> firstIds = new LinkedHashMap<>();
        Map<String, Integer> countsBySender = new HashMap<>();
        for (ProfiledMessage message : classifier.messages.values()) {
            int sentSoFar = countsBySender.merge(message.src, 1, Integer::sum);
            boolean isServerMessageOfNode = message.flow != null && !message.src.equals(message.flow.service());
            if (isServerMessageOfNode && sentSoFar <= MAX_SAMPLED_MESSAGES) {
                firstIds.computeIfAbsent(message.flow, _ -> new LinkedHashMap<>()).putIfAbsent(message.src, message.id);
            }
        }
        return firstIds;
    }
}

package bench.report.cost;

import module java.base;
import bench.net.Service;
import bench.report.index.LinkedMessage;

/**
 * The server messages of a run, sorted into flows. A <em>flow</em> is a group of messages that are sent for the same
 * reason, and so mostly from the same source line, such as "gossip that a timer sends" or "a read of lin-kv for a
 * client's poll".
 */
final class Flows {

    /** Matches a part of a key that has a digit, such as {@code k7} and {@code 12} in {@code log-k7-12}. */
    private static final Pattern NUMBERED_PART = Pattern.compile("[a-zA-Z]*+\\d[a-zA-Z\\d]*");

    /** How many nodes a replay covers. Three show a leader and its followers, or three levels of a tree. */
    private static final int MAX_SAMPLED_NODES = 3;

    /** An example must be among this many first messages of its sender, which keeps the replay short. */
    private static final int MAX_SAMPLED_MESSAGES = 500;

    /**
     * What the messages of a flow have in common.
     *
     * @param service    the service that gets or sends them; empty between nodes
     * @param keyPattern the key of a request to a store, with {@code #} for its numbered parts; otherwise empty
     * @param causeType  the type of the message that has woken their sender; empty for a timer
     * @param originType the type of the client's request that set them off; empty if none did, or a timer came between
     */
    record Flow(String type, String service, boolean isReply, String keyPattern, String causeType, String originType) {

        /** Returns the wider group that ignores the cause. It stands in for a flow that has no message in a sample. */
        Flow withAnyCause() {
            return new Flow(type, service, isReply, keyPattern, "*", originType);
        }
    }

    private final List<LinkedMessage> messages;
    private final Map<Flow, List<LinkedMessage>> messagesByFlow = new LinkedHashMap<>();

    /** The messages that a chain of causes links to a client's request, without a timer in it. */
    private final Set<LinkedMessage> setOffByClient = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Caches the pattern of each key. */
    private final Map<String, String> keyPatterns = new HashMap<>();

    /** @param messages the messages from the start of a run, including those of clients, as far as they count */
    Flows(List<LinkedMessage> messages) {
        this.messages = messages;
        for (LinkedMessage message : messages) {
            Optional<LinkedMessage> previous = message.request().or(message::cause);
            boolean continuesChain = previous.isPresent() && setOffByClient.contains(previous.get());
            if (message.isClientRequest() || (continuesChain && message.origin().isPresent())) {
                setOffByClient.add(message);
            }
            if (message.isBetweenServers()) {
                messagesByFlow.computeIfAbsent(classify(message), _ -> new ArrayList<>()).add(message);
            }
        }
    }

    private Flow classify(LinkedMessage message) {
        String service = "";
        String keyPattern = "";
        if (Service.NAMES.contains(message.dest())) {
            service = message.dest();
            keyPattern = keyPatterns.computeIfAbsent(message.header().key(), Flows::patternOf);
        } else if (Service.NAMES.contains(message.src())) {
            service = message.src();
        }
        String causeType = message.cause().map(LinkedMessage::type).orElse("");
        String originType = setOffByClient.contains(message) ? message.origin().orElseThrow().type() : "";
        return new Flow(message.type(), service, message.header().isReply(), keyPattern, causeType, originType);
    }

    /** Returns what the keys of one purpose have in common: {@code log-k7-12} becomes {@code log-#-#}. */
    private static String patternOf(String key) {
        return NUMBERED_PART.matcher(key).replaceAll("#");
    }

    /** Returns the flows, in the order of their first messages. */
    Set<Flow> all() {
        return messagesByFlow.keySet();
    }

    List<LinkedMessage> messagesOf(Flow flow) {
        return messagesByFlow.get(flow);
    }

    /** Returns the flow of a message; empty if it is from or to a client, or is not among the counted messages. */
    Optional<Flow> flowOf(LinkedMessage message) {
        boolean isCounted = !messages.isEmpty() && !messages.getLast().sent().isBefore(message.sent());
        return isCounted && message.isBetweenServers() ? Optional.of(classify(message)) : Optional.empty();
    }

    /**
     * Returns the ids of the messages whose source lines a replay should record: an example of each flow, that of the
     * largest flow first. A flow that starts late may have none.
     *
     * <p>Recording stacks is slow, so the examples come early in the run, and from few nodes. For example, if all nodes
     * gossip, and only n3 writes to a store, then the first node that gossips and n3 are enough.
     */
    List<Long> exampleIds() {
        Map<Flow, SequencedMap<String, Long>> candidates = firstMessagesByFlowAndSender();
        List<Flow> largestFirst = new ArrayList<>(candidates.keySet());
        largestFirst.sort(Comparator.comparingInt((Flow flow) -> messagesOf(flow).size()).reversed());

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
    private Map<Flow, SequencedMap<String, Long>> firstMessagesByFlowAndSender() {
        Map<Flow, SequencedMap<String, Long>> firstIds = new LinkedHashMap<>();
        Map<String, Integer> countsBySender = new HashMap<>();
        for (LinkedMessage message : messages) {
            int sentSoFar = countsBySender.merge(message.src(), 1, Integer::sum);
            boolean isServerMessageOfNode = message.isBetweenServers() && !Service.NAMES.contains(message.src());
            if (isServerMessageOfNode && sentSoFar <= MAX_SAMPLED_MESSAGES) {
                firstIds.computeIfAbsent(classify(message), _ -> new LinkedHashMap<>())
                        .putIfAbsent(message.src(), message.id());
            }
        }
        return firstIds;
    }
}

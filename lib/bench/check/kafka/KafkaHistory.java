package bench.check.kafka;

import module java.base;
import bench.check.kafka.KeyLog.Sighting;
import bench.history.History;

/**
 * A history as the checks of sends and polls read it: what each operation sent or polled, and the log of each key.
 *
 * @param ends how operations ended, in the order of the history: completions, and invocations that never completed
 * @param sightings each message of those operations, in the same order
 * @param logs the log of each key that has a message
 * @param polledKeys the keys of which a poll has returned a message. An empty list says the same as a missing key
 */
record KafkaHistory(
        History history,
        List<OpRecords> ends,
        List<Sighting> sightings,
        Map<String, KeyLog> logs,
        List<String> polledKeys) {

    private static final KeyLog EMPTY_LOG = new KeyLog(List.of());

    static KafkaHistory of(History history) {
        List<OpRecords> ends =
                history.clientOps().filter(op -> history.completionOf(op) == op).map(OpRecords::of).toList();

        List<Sighting> sightings = new ArrayList<>();
        for (OpRecords end : ends) {
            for (String key : end.messages().keySet()) {
                end.messages().get(key).forEach(message -> sightings.add(new Sighting(key, message, end)));
            }
        }

        Collector<Sighting, ?, KeyLog> toLog = Collectors.collectingAndThen(Collectors.toList(), KeyLog::new);
        Map<String, KeyLog> logs =
                sightings.stream().collect(Collectors.groupingBy(Sighting::key, LinkedHashMap::new, toLog));
        return new KafkaHistory(history, ends, sightings, logs, findPolledKeys(ends, logs));
    }

    private static List<String> findPolledKeys(List<OpRecords> ends, Map<String, KeyLog> logs) {
        return ends.stream()
                .filter(end -> !end.isSend())
                .flatMap(poll -> poll.messages().keySet().stream())
                .distinct()
                .filter(key -> logs.containsKey(key) && !logs.get(key).pollers.isEmpty())
                .toList();
    }

    KeyLog log(String key) {
        return logs.getOrDefault(key, EMPTY_LOG);
    }

    /** Returns the successful sends and polls. */
    List<OpRecords> transfers() {
        return ends.stream().filter(end -> end.op().isOk() && !end.op().f().equals("assign")).toList();
    }
}

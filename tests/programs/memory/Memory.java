import module java.base;

/**
 * The state of a node that serves every workload from memory, and tells other nodes nothing. So one node is correct,
 * and several are wrong, except for echo. Four workloads have a request "read": that of lin-kv has a key, that of
 * broadcast follows a topology, and that of g-set needs the program argument "g-set".
 */
final class Memory {

    final List<Object> elements = new ArrayList<>();
    final Map<Object, Object> values = new HashMap<>();
    boolean hasTopology;
    long total;

    private final Map<String, List<List<Object>>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    long append(String key, Object message) {
        List<List<Object>> log = logs.computeIfAbsent(key, _ -> new ArrayList<>());
        log.add(List.of(log.size(), message));
        return log.size() - 1;
    }

    Map<String, Object> poll(Map<String, Long> offsets) {
        Map<String, Object> found = new HashMap<>();
        offsets.forEach((key, start) ->
                found.put(key, logs.getOrDefault(key, List.of()).stream().skip(start).toList()));
        return found;
    }

    void commit(Map<String, Long> offsets) {
        offsets.forEach((key, offset) -> committed.merge(key, offset, Math::max));
    }

    Map<String, Long> committed(List<String> keys) {
        Map<String, Long> found = new HashMap<>(committed);
        found.keySet().retainAll(keys);
        return found;
    }

    List<List<Object>> transact(List<List<Object>> steps) {
        for (List<Object> step : steps) {
            Object key = step.get(1);
            switch ((String) step.getFirst()) {
                case "r" -> step.set(2, values.get(key));
                case "w" -> values.put(key, step.get(2));
                case "append" -> {
                    List<Object> list = new ArrayList<>((List<?>) values.getOrDefault(key, List.of()));
                    list.add(step.get(2));
                    values.put(key, list);
                }
                default -> throw new IllegalArgumentException("unknown step " + step);
            }
        }
        return steps;
    }
}

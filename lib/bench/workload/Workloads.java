package bench.workload;

import module java.base;

/** All workloads by their names in Maelstrom. */
public final class Workloads {

    private static final Map<String, Function<Settings, Workload>> ALL = new TreeMap<>();

    static {
        ALL.put("echo", Echo::new);
        ALL.put("unique-ids", UniqueIds::new);
        ALL.put("broadcast", Broadcast::new);
        ALL.put("g-set", GSet::new);
        ALL.put("g-counter", settings -> new Counter(settings, true));
        ALL.put("pn-counter", settings -> new Counter(settings, false));
        ALL.put("kafka", Kafka::new);
        ALL.put("lin-kv", LinKv::new);
        ALL.put("txn-list-append", settings -> new Transactions(settings, true));
        ALL.put("txn-rw-register", settings -> new Transactions(settings, false));
    }

    private Workloads() {
    }

    public static List<String> names() {
        return List.copyOf(ALL.keySet());
    }

    /** The fewest clients that each node must have in this workload. */
    public static int minClientsPerNode(String name) {
        return name.equals("lin-kv") ? LinKv.CLIENTS_PER_NODE : 1;
    }

    public static Workload create(String name, Settings settings) {
        if (!ALL.containsKey(name)) {
            throw new IllegalArgumentException("no workload " + name);
        }
        return ALL.get(name).apply(settings);
    }
}

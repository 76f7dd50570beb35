package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;

/** A set that only grows. Reads may lag, and may list the elements in any order. */
public record SetModel(String addType, String addField, String readField) implements Model {

    @Override
    public void exercise(QuietClient client) {
        SortedSet<Long> set = new TreeSet<>();
        for (List<String> batch : List.of(List.<String>of(), List.of(client.node(0)), client.turns())) {
            for (String node : batch) {
                long element = set.size() ^ 1; // 1, 0, 3, 2, …: nobody promises an order
                client.change(node, body(addType, addField, element), Due.OK);
                set.add(element);
            }
            Due all = Due.like(readField, set, read -> read == null ? set.isEmpty()
                    : read instanceof List<?> elements && new HashSet<>(elements).equals(set));
            client.turns().forEach(node -> client.await(node, body("read"), all));
        }
    }
}

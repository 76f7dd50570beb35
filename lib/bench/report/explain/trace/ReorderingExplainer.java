package bench.report.explain.trace;

import module java.base;
import bench.check.KeyAccess;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Service;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/** Finds a change that overtook another one on the way to a node which therefore took them in the wrong order. */
public final class ReorderingExplainer implements Journal {

    private final Run run;
    private final String key;
    private final Set<String> values;
    private final Map<Long, Copy> copies = new LinkedHashMap<>();

    /** A message about the key: which value of it each field tells, and when it first arrived. */
    private record Copy(long id, String src, String dest, String type, Map<String, String> fields, long received) {

        private Copy at(long nanos) {
            return new Copy(id, src, dest, type, fields, Math.min(received, nanos));
        }

        private List<String> way() {
            return List.of(src, dest, type);
        }

        /** Whether the other one, which went the same way, was sent first and arrived last. */
        private boolean overtook(Copy other) {
            return id > other.id && received < other.received && other.received < Long.MAX_VALUE;
        }

        /** The only field in which they differ. If there are more, one of them may tell the order. */
        private Optional<String> difference(Copy other) {
            List<String> different = fields.keySet().stream()
                    .filter(name -> !fields.get(name).equals(other.fields.get(name))).toList();
            return different.size() == 1 && fields.keySet().equals(other.fields.keySet())
                    ? Optional.of(different.getFirst()) : Optional.empty();
        }
    }

    private ReorderingExplainer(Violation violation, Run run) {
        this.run = run;
        this.key = Json.write(violation.values().getFirst());
        this.values = violation.operations().stream().flatMap(op -> KeyAccess.of(run.history, op).stream())
                .filter(access -> access.isWrite() && Json.write(access.key()).equals(key))
                .map(access -> Json.write(access.value())).collect(Collectors.toSet());
    }

    /** Names both, if one of them is a value of the violation; empty if copies came in their order. */
    public static Optional<RootCause> of(Violation violation, Run run) {
        if (violation.values().isEmpty()) {
            return Optional.empty();
        }
        ReorderingExplainer search = new ReorderingExplainer(violation, run);
        run.replay(search);
        return search.cause();
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send(long id, String src, String dest, String body, _) -> {
                if (run.isToNode(src, dest) && !Service.NAMES.contains(src) && body.contains(key)) {
                    JsonNode json = Json.tree(body);
                    Map<String, String> fields = new LinkedHashMap<>();
                    Carriers.walk("", json, fields::putIfAbsent);
                    if (fields.containsValue(key)) {
                        copies.put(id, new Copy(id, src, dest, json.path("type").asString(""), fields,
                                Long.MAX_VALUE));
                    }
                }
            }
            case Event.Recv(long id, String _, String _) -> copies.computeIfPresent(id, (_, copy) -> copy.at(nanos));
            default -> { }
        }
    }

    private Optional<RootCause> cause() {
        Map<List<String>, List<Copy>> ways = copies.values().stream().collect(Collectors.groupingBy(Copy::way));
        return copies.values().stream().filter(copy -> !Collections.disjoint(copy.fields.values(), values))
                .flatMap(copy -> ways.get(copy.way()).stream().flatMap(other ->
                        other.overtook(copy) ? cause(copy, other)
                                : copy.overtook(other) ? cause(other, copy) : Stream.empty()))
                .findFirst();
    }

    private static Stream<RootCause> cause(Copy first, Copy second) {
        return first.difference(second).stream().map(field -> new RootCause(List.of(
                "%s sent %s first %s and then %s, and they arrived in the opposite order.".formatted(first.src,
                        first.dest, first.fields.get(field), second.fields.get(field))),
                List.of(first.id, second.id), "overtaken"));
    }
}

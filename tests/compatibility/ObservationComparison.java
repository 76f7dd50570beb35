import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Finds the differences between what a release gave for a command and what it gives now. New fields are none. */
final class ObservationComparison {

    /** How far a field may change if the command has no seed. */
    private enum Freedom {
        /** Not at all. */
        NONE,
        /** A number may change by {@link #SIZE_FACTOR}, and in real time by any amount. */
        SIZE,
        /** Numbers and the elements of lists may change. Whatever had a value or an element still has one. */
        METRICS,
        /** It depends on chance whether the field has a value at all. */
        CHANCE
    }

    /** The fields that may change in a command without a seed. The longest path that contains a field counts. */
    private static final Map<String, Freedom> WITHOUT_SEED =
            Stream.of(
                            fields(
                                    Freedom.SIZE,
                                    "stats.count",
                                    "store.operations",
                                    "profile.operations",
                                    "workload.attempt-count",
                                    "net.clients.msg-count"),
                            fields(
                                    Freedom.METRICS,
                                    "search-seed",
                                    "randomized-runs",
                                    "msgs-per-op",
                                    "median-ms",
                                    "max-ms",
                                    "ok-fraction",
                                    "stats",
                                    "availability",
                                    "workload",
                                    "net",
                                    "limits",
                                    "profile",
                                    "findings.operations",
                                    "findings.messages",
                                    "findings.nodes"),
                            fields(
                                    Freedom.CHANCE,
                                    "workload.stale",
                                    "workload.worst-stale",
                                    "workload.results",
                                    "profile.median-value",
                                    "profile.slowest-values"))
                    .flatMap(Function.identity())
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    /** Fields that agree if they describe the same run. Where they did so in a release, they still must. */
    private static final Map<String, String> OF_ONE_RUN =
            Map.of(
                    "store.operations", "stats.count",
                    "profile.operations", "stats.count",
                    "msgs-per-op", "net.servers.msgs-per-op",
                    "max-ms", "workload.stable-latencies.1");

    /** Official runs of the table differ by a fifth from seed to seed, and are ten times as long as a shrunk run. */
    private static final int SIZE_FACTOR = 3;

    private final TableRow command;
    private final List<Difference> found = new ArrayList<>();

    private ObservationComparison(TableRow command) {
        this.command = command;
    }

    private static Stream<Map.Entry<String, Freedom>> fields(Freedom freedom, String... paths) {
        return Stream.of(paths).map(path -> Map.entry(path, freedom));
    }

    static List<Difference> differences(TableRow command, JsonNode released, JsonNode now) {
        ObservationComparison comparison = new ObservationComparison(command);
        JsonNode known = now.deepCopy();
        removeNewNotes(released, known);
        removeNewNotes(released.path("shrunk"), known.path("shrunk"));
        released.forEachEntry((name, value) -> comparison.compare(name, value, known.path(name)));
        OF_ONE_RUN.forEach((first, second) -> {
            boolean hasBoth = at(now, first).isNumber() && at(now, second).isNumber(); // a lost field is found above
            if (hasBoth && agree(released, first, second) && !agree(now, first, second)) {
                comparison.found.add(new Difference("whether " + first + " equals " + second, "true", "false"));
            }
        });
        return comparison.found;
    }

    /** A new note is like a new field: it changes no verdict. A new error or warning is a difference. */
    private static void removeNewNotes(JsonNode released, JsonNode now) {
        List<JsonNode> codes = released.path("findings").findValues("code");
        if (now.get("findings") instanceof ArrayNode findings) {
            findings.removeIf(finding ->
                    finding.get("severity").asString().equals("note") && !codes.contains(finding.get("code")));
        }
    }

    private static boolean agree(JsonNode observation, String first, String second) {
        JsonNode one = at(observation, first);
        JsonNode other = at(observation, second);
        return one.isNumber() && other.isNumber() && one.asDouble() == other.asDouble();
    }

    private static JsonNode at(JsonNode observation, String field) {
        return observation.at("/" + field.replace('.', '/'));
    }

    private void compare(String field, JsonNode released, JsonNode now) {
        Freedom freedom = freedomOf(field);
        if (freedom == Freedom.CHANCE) {
            return;
        }
        if (released.isObject() && now.isObject()) {
            released.forEachEntry((name, value) -> compare(field + "." + name, value, now.path(name)));
        } else if (released.isArray() && now.isArray() && freedom == Freedom.NONE && released.size() == now.size()) {
            IntStream.range(0, released.size()).forEach(i -> compare(field, released.get(i), now.get(i)));
        } else if (!isKept(freedom, released, now)) {
            found.add(new Difference(field, released.toString(), now.isMissingNode() ? "missing" : now.toString()));
        }
    }

    private boolean isKept(Freedom freedom, JsonNode released, JsonNode now) {
        if (freedom != Freedom.NONE && released.isNumber() && now.isNumber()) {
            return freedom != Freedom.SIZE || command.runsInRealTime() || isSimilar(released.asLong(), now.asLong());
        } else if (freedom != Freedom.NONE && released.isArray() && now.isArray()) {
            return released.isEmpty() || !now.isEmpty();
        }
        return released.equals(now);
    }

    private static boolean isSimilar(long first, long second) {
        return Math.max(first, second) <= SIZE_FACTOR * Math.min(first, second);
    }

    private Freedom freedomOf(String field) {
        if (command.isSeeded()) {
            return Freedom.NONE;
        }
        String ofRun = field.replaceFirst("^shrunk\\.", ""); // a shrunk run has the fields of a whole one
        return WITHOUT_SEED.keySet().stream()
                .filter(outer -> Difference.isWithin(ofRun, outer))
                .max(Comparator.comparing(String::length))
                .map(WITHOUT_SEED::get)
                .orElse(Freedom.NONE);
    }
}

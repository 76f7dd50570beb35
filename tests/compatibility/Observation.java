import module java.base;
import bench.program.Cache;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What programs can read after a command, as one JSON object. It has the fields of {@code --json} without texts and
 * times, and these:
 *
 * <ul>
 * <li>{@code status}: the exit status
 * <li>{@code unknown-option}: the option that the command has refused because it does not know it
 * <li>{@code shard}: the line that {@code --shard} prints
 * <li>{@code store}: in place of the path, the number of operations of that run, and its checksum if it is seeded
 * <li>{@code history}: the checksum of the first run that a seeded {@code test} or {@code challenge} has stored
 * <li>{@code in-bench-jvm}: whether the nodes of a seeded command ran in the bench's JVM
 * </ul>
 */
final class Observation {

    static final String UNKNOWN_OPTION = "unknown-option";

    /** Fields, at any depth, that hold a time or an explanation for people. */
    private static final Pattern TEXTS_AND_TIMES =
            Pattern.compile("story|title|lines|hint|label|log|source|trace|text|cause|seconds|time|.*nanos|.*millis");

    /** Their lists grow with the run. The first elements show the format, and the checksum covers the others. */
    private static final List<String> WITH_LONG_LISTS = List.of("workload", "profile");

    private static final int KEPT_ELEMENTS = 2;

    private static final Pattern ENGINE_LINE = Pattern.compile("(?m)^Engine: .*");
    private static final Pattern UNKNOWN_OPTION_LINE = Pattern.compile("(?m)^Unknown options?: '(--[\\w-]+)'");
    private static final int CHECKSUM_BYTES = 6;

    private Observation() {}

    /** @param folder where the command has run */
    static JsonNode of(TableRow command, Shell.Result result, Path folder, Path jsonFile) throws IOException {
        ObjectNode seen = JsonMapper.shared().createObjectNode().put("status", result.status());
        UNKNOWN_OPTION_LINE
                .matcher(result.err())
                .results()
                .findFirst()
                .ifPresent(line -> seen.put(UNKNOWN_OPTION, line.group(1)));
        if (command.isSeeded()) {
            ENGINE_LINE
                    .matcher(result.out())
                    .results()
                    .findFirst()
                    .ifPresent(line -> seen.put("in-bench-jvm", line.group().contains("in this JVM")));
            Optional<Path> first = firstHistory(folder);
            if (first.isPresent() && !command.hasAny("why")) {
                seen.put("history", checksum(command, first.get()));
            }
        }
        if (command.hasAny("--shard")) {
            seen.set("shard", JsonMapper.shared().readTree(result.out()));
        }
        if (Files.exists(jsonFile)) {
            seen.setAll((ObjectNode) JsonMapper.shared().readTree(jsonFile));
        }
        reduceRun(command, seen, folder);
        if (seen.get("shrunk") instanceof ObjectNode shrunk) {
            reduceRun(command, shrunk, folder);
        }
        removeTextsAndTimes(seen);
        return seen;
    }

    /** Reduces the fields that describe one run to what is the same on every machine. */
    private static void reduceRun(TableRow command, ObjectNode run, Path folder) throws IOException {
        if (run.path("store").isString()) {
            run.set("store", storedRun(command, folder.resolve(run.get("store").asString())));
        }
        if (command.runsInRealTime() && run.get("findings") instanceof ArrayNode findings) {
            findings.removeIf(finding -> !finding.get("severity").asString().equals("error")); // they depend on load
        }
        WITH_LONG_LISTS.forEach(field -> shortenLists(run.path(field)));
    }

    /** The folders of runs are named after the time at which they began. */
    private static Optional<Path> firstHistory(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.endsWith("history.edn")).min(Comparator.naturalOrder());
        }
    }

    private static JsonNode storedRun(TableRow command, Path run) throws IOException {
        Path history = run.resolve("history.edn");
        ObjectNode stored =
                JsonMapper.shared()
                        .createObjectNode()
                        .put(
                                "operations",
                                (int)
                                        Files.readAllLines(history).stream()
                                                .filter(line -> line.contains(":type :invoke"))
                                                .count());
        return command.isSeeded() ? stored.put("history", checksum(command, history)) : stored;
    }

    /** How much virtual time a JVM takes to start depends on the machine, so the times of processes are left out. */
    private static String checksum(TableRow command, Path history) throws IOException {
        String text = Files.readString(history);
        boolean hasProcesses = command.needsPreloadedLibrary() && command.simVersion() == 1;
        String fixed = hasProcesses ? text.replaceAll(":time \\d+, ", "") : text;
        return HexFormat.of()
                .formatHex(Cache.sha256().digest(fixed.getBytes(StandardCharsets.UTF_8)), 0, CHECKSUM_BYTES);
    }

    private static void removeTextsAndTimes(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.remove(object.propertyNames().stream().filter(TEXTS_AND_TIMES.asMatchPredicate()).toList());
        }
        json.forEach(Observation::removeTextsAndTimes);
    }

    private static void shortenLists(JsonNode json) {
        while (json instanceof ArrayNode list && list.size() > KEPT_ELEMENTS) {
            list.remove(list.size() - 1);
        }
        json.forEach(Observation::shortenLists);
    }
}

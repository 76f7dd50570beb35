import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the records of releases. A release's file has each of its commands after a {@code $}, and then a
 * line for each field of the {@link Observation} that differs from the release before: the field's name and its JSON,
 * or the name alone if the field is gone.
 */
record RecordFiles(Path folder) {

    static final RecordFiles KEPT = new RecordFiles(TableRow.FOLDER.resolve("records"));

    /** Earlier releases lack too many of the table's options. */
    private static final String FIRST_RECORDED = "7b68b538";

    private static final String PROMPT = "$ ";

    /** The whole record of each release, oldest first. A release without a file gets a record without commands. */
    List<ReleaseRecord> read() throws IOException {
        List<ReleaseRecord> records = new ArrayList<>();
        SequencedMap<String, JsonNode> observations = new LinkedHashMap<>();
        for (Release release : Releases.since(FIRST_RECORDED)) {
            Path file = fileOf(release);
            observations = parse(Files.exists(file) ? Files.readAllLines(file) : List.of(), observations);
            records.add(new ReleaseRecord(release, observations));
        }
        return records;
    }

    /** Takes all records, oldest first, because each file depends on the one before. */
    void write(List<ReleaseRecord> records) throws IOException {
        Map<String, JsonNode> before = Map.of();
        for (ReleaseRecord record : records) {
            Files.write(fileOf(record.release()), format(record.observations(), before));
            before = record.observations();
        }
    }

    private Path fileOf(Release release) {
        return folder.resolve(release.commit() + ".txt");
    }

    private static SequencedMap<String, JsonNode> parse(List<String> lines, Map<String, JsonNode> before) {
        SequencedMap<String, JsonNode> observations = new LinkedHashMap<>();
        for (String line : lines) {
            String[] parts = line.split(" ", 2);
            if (line.startsWith(PROMPT)) {
                observations.put(parts[1], observationOf(parts[1], before).deepCopy());
                continue;
            }
            ObjectNode current = (ObjectNode) observations.lastEntry().getValue();
            if (parts.length == 1) {
                current.remove(parts[0]);
            } else {
                current.set(parts[0], JsonMapper.shared().readTree(parts[1]));
            }
        }
        return observations;
    }

    private static List<String> format(Map<String, JsonNode> observations, Map<String, JsonNode> before) {
        List<String> lines = new ArrayList<>();
        observations.forEach((command, seen) -> {
            JsonNode earlier = observationOf(command, before);
            lines.add(PROMPT + command);
            earlier.propertyNames().stream().filter(name -> !seen.has(name)).forEach(lines::add);
            seen.propertyStream()
                    .filter(field -> !field.getValue().equals(earlier.get(field.getKey())))
                    .forEach(field -> lines.add(field.getKey() + " " + field.getValue()));
        });
        return lines;
    }

    private static JsonNode observationOf(String command, Map<String, JsonNode> observations) {
        return observations.getOrDefault(command, JsonMapper.shared().createObjectNode());
    }
}

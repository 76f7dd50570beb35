import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the commands of the table gave at one commit. Its file has each command after a {@code $}, and then a line for
 * each field of its {@link Observation}.
 *
 * @param observations by the text of the command
 */
record ReleaseRecord(String commit, SequencedMap<String, JsonNode> observations) {

    private static final Path FOLDER = TableRow.FOLDER.resolve("records");
    private static final String PROMPT = "$ ";
    private static final String SUFFIX = ".txt";

    static List<ReleaseRecord> all() throws IOException {
        List<ReleaseRecord> records = new ArrayList<>();
        for (Path file : Releases.files(FOLDER)) {
            records.add(read(file.getFileName().toString().replace(SUFFIX, "")));
        }
        return records;
    }

    static ReleaseRecord read(String commit) throws IOException {
        SequencedMap<String, JsonNode> observations = new LinkedHashMap<>();
        for (String line : Files.readAllLines(FOLDER.resolve(commit + SUFFIX))) {
            if (line.startsWith(PROMPT)) {
                observations.put(line.substring(PROMPT.length()), JsonMapper.shared().createObjectNode());
            } else if (!line.isEmpty()) {
                String[] field = line.split(" ", 2);
                ((ObjectNode) observations.lastEntry().getValue())
                        .set(field[0], JsonMapper.shared().readTree(field[1]));
            }
        }
        return new ReleaseRecord(commit, observations);
    }

    /** A record without commands if the commit has none yet. */
    static ReleaseRecord readOrEmpty(String commit) throws IOException {
        return Files.exists(FOLDER.resolve(commit + SUFFIX)) ? read(commit)
                : new ReleaseRecord(commit, new LinkedHashMap<>());
    }

    JsonNode of(TableRow command) {
        return Objects.requireNonNull(observations.get(command.toString()), () -> "There is no record of '"
                + command + "'. Make it with: lib/bin/jbang tests/tools/Run.java RecordRelease " + commit);
    }

    /** False if the command has an option of a later release. This one then has promised nothing about it. */
    boolean knows(TableRow command) {
        return !of(command).has(Observation.UNKNOWN_OPTION);
    }

    /** The differences from this release that no correction explains, and the corrections that explain nothing. */
    List<String> complaints(TableRow command, JsonNode now, List<Correction> corrections) {
        List<Difference> differences =
                knows(command) ? ObservationComparison.differences(command, of(command), now) : List.of();
        List<Correction> listed = corrections.stream().filter(each -> each.releases().contains(commit))
                .filter(each -> each.commands().contains(command.toString())).toList();
        Stream<String> unexplained = differences.stream()
                .filter(difference -> listed.stream().noneMatch(correction -> correction.explains(difference)))
                .map(Difference::toString);
        Stream<String> unused = listed.stream()
                .filter(correction -> differences.stream().noneMatch(correction::explains))
                .map(correction -> "this is listed as corrected, but nothing has changed: " + correction.wrongResult());
        return Stream.concat(unexplained, unused).map(complaint -> commit + ": " + complaint).toList();
    }

    void write() throws IOException {
        List<String> blocks = new ArrayList<>();
        observations.forEach((command, seen) -> blocks.add(seen.propertyStream()
                .map(field -> field.getKey() + " " + field.getValue() + "\n")
                .collect(Collectors.joining("", PROMPT + command + "\n", ""))));
        Files.writeString(Files.createDirectories(FOLDER).resolve(commit + SUFFIX), String.join("\n", blocks));
    }
}

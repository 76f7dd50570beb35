import module java.base;
import tools.jackson.databind.JsonNode;

/**
 * What the commands of the table gave at one release.
 *
 * @param observations each {@link Observation}, by the text of its command
 */
record ReleaseRecord(Release release, SequencedMap<String, JsonNode> observations) {

    static List<ReleaseRecord> all() throws IOException {
        return RecordFiles.KEPT.read();
    }

    static ReleaseRecord read(String commit) throws IOException {
        return all().stream().filter(record -> record.commit().equals(commit)).findFirst().orElseThrow();
    }

    String commit() {
        return release.commit();
    }

    JsonNode of(TableRow command) {
        return Objects.requireNonNull(
                observations.get(command.toString()),
                () ->
                        "There is no record of '"
                                + command
                                + "'. Make it with: lib/bin/jbang tests/tools/Run.java RecordRelease "
                                + commit());
    }

    /** False if the command has an option or a version of a later release, about which this one promised nothing. */
    boolean knows(TableRow command) {
        return command.simVersion() <= release.simVersion() && !of(command).has(Observation.UNKNOWN_OPTION);
    }

    /** The differences from this release that no correction explains, and the corrections that explain nothing. */
    List<String> complaints(TableRow command, JsonNode now, List<Correction> corrections) {
        List<Difference> differences =
                knows(command) ? ObservationComparison.differences(command, of(command), now) : List.of();
        List<Correction> listed =
                corrections.stream()
                        .filter(each -> each.releases().contains(commit()))
                        .filter(each -> each.commands().contains(command.toString()))
                        .toList();
        Stream<String> unexplained =
                differences.stream()
                        .filter(difference -> listed.stream().noneMatch(correction -> correction.explains(difference)))
                        .map(Difference::toString);
        Stream<String> unused =
                listed.stream()
                        .filter(correction -> differences.stream().noneMatch(correction::explains))
                        .map(correction ->
                                "this is listed as corrected, but nothing has changed: " + correction.wrongResult());
        return Stream.concat(unexplained, unused).map(complaint -> commit() + ": " + complaint).toList();
    }
}

package bench.report.cost;

import module java.base;
import bench.base.Version;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The format of a profile in a run's folder, in the report and in {@code --json}. */
public final class ProfileFile {
    private static final String NAME = "profile.json";
    private static final JsonMapper JSON =
            JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE).build();

    private ProfileFile() {}

    public static ObjectNode toJson(Profile profile) {
        return JSON.valueToTree(profile);
    }

    /** @param level that of which this is an official run */
    public static void write(Path folder, Profile profile, Optional<String> level) throws IOException {
        Files.write(
                folder.resolve(NAME),
                JSON.writeValueAsBytes(
                        JSON.createObjectNode()
                                .put(Version.FIELD, Version.FILES)
                                .put("level", level.orElse(null))
                                .setAll(toJson(profile))));
    }

    /** Empty if the run has no such file, or a full disk has damaged it. Its journal still gives one without lines. */
    public static Optional<JsonNode> readJson(Path folder) {
        try {
            JsonNode json = JSON.readTree(folder.resolve(NAME));
            Version.check(folder.resolve(NAME), json.path(Version.FIELD).asLong(0));
            return Optional.of(json).filter(JsonNode::isObject);
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    public static Optional<Profile> read(Path folder) {
        return readJson(folder).map(json -> JSON.treeToValue(json, Profile.class));
    }

    /** Empty unless the folder has the official run of this level. */
    public static Optional<Profile> ofLevel(Path folder, String level) {
        return readJson(folder)
                .filter(json -> json.path("level").asString("").equals(level))
                .map(json -> JSON.treeToValue(json, Profile.class));
    }
}

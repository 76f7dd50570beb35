package bench.report.cost;

import module java.base;
import bench.base.Version;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a run's profile into its folder as {@code profile.json}, and reads it back. The web page and {@code --json}
 * use the same format.
 */
public final class ProfileFile {

    private static final String NAME = "profile.json";
    private static final String LEVEL_FIELD = "level";
    private static final JsonMapper JSON =
            JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE).build();

    private ProfileFile() {}

    public static ObjectNode toJson(Profile profile) {
        return JSON.valueToTree(profile);
    }

    /**
     * Writes a profile, together with the version of the file format.
     *
     * @param level the level whose official run this is; empty for any other run
     */
    public static void write(Path folder, Profile profile, Optional<String> level) throws IOException {
        ObjectNode json = JSON.createObjectNode();
        json.put(Version.FIELD, Version.FILES);
        json.put(LEVEL_FIELD, level.orElse(null));
        json.setAll(toJson(profile));
        Files.write(folder.resolve(NAME), JSON.writeValueAsBytes(json));
    }

    /**
     * Returns the content of a run's file, or empty if the file is missing or damaged, as after a full disk. The caller
     * can then still make a profile from the journal, but without source lines.
     */
    public static Optional<JsonNode> readJson(Path folder) {
        Path file = folder.resolve(NAME);
        try {
            JsonNode json = JSON.readTree(file);
            Version.check(file, json.path(Version.FIELD).asLong(0));
            return json.isObject() ? Optional.of(json) : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** Returns the profile in a run's folder, or empty if the file is missing or damaged. */
    public static Optional<Profile> read(Path folder) {
        return readJson(folder).map(ProfileFile::toProfile);
    }

    /** Returns the profile in a run's folder, but only if the run is an official run of this level. */
    public static Optional<Profile> readIfOfLevel(Path folder, String level) {
        return readJson(folder)
                .filter(json -> json.path(LEVEL_FIELD).asString("").equals(level))
                .map(ProfileFile::toProfile);
    }

    /** Returns the level whose official run is in this folder; empty for any other run. */
    public static Optional<String> readLevel(Path folder) {
        return readJson(folder).flatMap(json -> json.path(LEVEL_FIELD).stringValueOpt());
    }

    private static Profile toProfile(JsonNode json) {
        return JSON.treeToValue(json, Profile.class);
    }
}

package bench.node.go;

import module java.base;
import bench.program.Program;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Assembles the arguments of the {@code go} command for a user's program that is built with the patched runtime.
 *
 * <p>The patch needs the flags {@code -tags} and {@code -overlay}. The user may have set these too, in {@code GOFLAGS}
 * or for the program, and Go heeds only the last occurrence of each. So the user's values are merged with the patch's.
 */
final class GoArguments {

    private static final JsonMapper JSON = new JsonMapper();

    /** Matches a flag that must be merged, as {@code -tags=a,b}, or as {@code --tags} with a separate value. */
    private static final Pattern MERGED_FLAG =
            Pattern.compile("--?(?<name>tags|overlay)(?:=(?<value>.*))?", Pattern.DOTALL);

    /** Turns off version stamping. With it, Go runs Git in each build, and relinks the program after each commit. */
    private static final String NO_VERSION_STAMP = "-buildvcs=false";

    private GoArguments() {}

    /** Returns the arguments that print a template for each package of a program, including its dependencies. */
    static List<String> listPackages(Program.GoPackage source, String template) {
        List<String> arguments = new ArrayList<>(List.of("list", NO_VERSION_STAMP, "-deps", "-f", template));
        arguments.addAll(source.flags());
        arguments.addAll(source.targets());
        return arguments;
    }

    /**
     * Returns the flags for {@code go build}: the program's own, and those of the patch.
     *
     * @param mergedOverlay the file that this method writes if there are several overlays to merge
     * @param extraOverlays overlays in addition to those of the toolchain and the user
     */
    static List<String> buildFlags(
            Program.GoPackage source, GoToolchain toolchain, Path mergedOverlay, Path... extraOverlays)
            throws IOException {
        List<String> userFlags = new ArrayList<>(List.of(toolchain.goFlags().strip().split("\\s+")));
        userFlags.addAll(source.flags());

        Path overlay = toolchain.overlay();
        Optional<String> userOverlay = lastValue("overlay", userFlags);
        if (userOverlay.isPresent()) {
            overlay = mergeOverlays(source.folder().resolve(userOverlay.get()), overlay, mergedOverlay);
        }
        for (Path extraOverlay : extraOverlays) {
            overlay = mergeOverlays(extraOverlay, overlay, mergedOverlay);
        }

        List<String> flags = new ArrayList<>(List.of(NO_VERSION_STAMP));
        flags.addAll(toolchain.compilerFlags());
        if (!toolchain.goFlags().contains("-ldflags")) {
            // Links faster, without DWARF, which stacks do not need. The program's own flags follow, and override this.
            flags.add("-ldflags=-w");
        }
        flags.addAll(source.flags());
        flags.addAll(List.of("-tags", mergeTags(userFlags), "-overlay", overlay.toString()));
        if (toolchain.isLinux()) {
            // Gives the program the same addresses in every run. The order of some maps depends on them.
            flags.add("-buildmode=exe");
        }
        return flags;
    }

    /** Returns the user's build tags, if any, and the tag of the patch, separated by commas. */
    private static String mergeTags(List<String> userFlags) {
        Optional<String> userTags = lastValue("tags", userFlags);
        if (userTags.isEmpty()) {
            return GoToolchain.BUILD_TAG;
        }
        return userTags.get().replaceAll("\\s+", ",") + "," + GoToolchain.BUILD_TAG;
    }

    /** Returns the value of the last occurrence of a flag; empty if there is none, or its value is missing or blank. */
    private static Optional<String> lastValue(String name, List<String> flags) {
        for (int i = flags.size() - 1; i >= 0; i--) {
            Matcher flag = MERGED_FLAG.matcher(flags.get(i));
            if (flag.matches() && flag.group("name").equals(name)) {
                String nextArgument = i + 1 < flags.size() ? flags.get(i + 1) : "";
                String value = Objects.requireNonNullElse(flag.group("value"), nextArgument);
                return value.isBlank() ? Optional.empty() : Optional.of(value);
            }
        }
        return Optional.empty();
    }

    /**
     * Writes an overlay with the replacements of two others into {@code target}, and returns that file. If both replace
     * the same file, {@code preferred} wins. If {@code other} is missing or malformed, this returns {@code other}
     * itself, so that Go reports what is wrong with it.
     */
    private static Path mergeOverlays(Path other, Path preferred, Path target) throws IOException {
        try {
            ObjectNode merged = (ObjectNode) JSON.readTree(Files.readString(other));
            ObjectNode replacements = merged.withObject(GoToolchain.REPLACE_FIELD);
            replacements.setAll((ObjectNode) JSON.readTree(Files.readString(preferred)).get(GoToolchain.REPLACE_FIELD));
            return Files.writeString(target, merged.toString());
        } catch (JacksonException | ClassCastException | NoSuchFileException e) {
            return other;
        }
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

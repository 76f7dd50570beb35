package bench.node.go;

import module java.base;

/**
 * Applies a patch to Go's standard library in memory. {@code go build -overlay} reads the resulting files in place of
 * Go's own, so the user's installation does not change.
 *
 * <p>A patch is a list of changes. Go's source differs between versions, so a change can have several variants, each of
 * which is a list of {@linkplain PatchStep steps}. The first variant whose steps all apply is used.
 * {@code go_changes.txt} is the patch for virtual time, and describes the format.
 */
public final class GoPatch {

    /** Matches the keyword with which a change begins. The rest of that line is the change's title. */
    private static final String CHANGE_START = "(?m)^change ";

    /** Matches the line between two variants. After "or nothing" comes a variant without steps, which always fits. */
    private static final String VARIANT_SEPARATOR = "(?m)^or( nothing)?$";

    /** One part of a patch, with a variant for each form that Go's source has had. */
    private record Change(String title, List<List<PatchStep>> variants) {}

    private final List<Change> changes;

    /** Parses a patch in the format of {@code go_changes.txt}. */
    public GoPatch(String patch) {
        // The text before the first change is a comment.
        changes = Stream.of(patch.split(CHANGE_START)).skip(1).map(GoPatch::parseChange).toList();
    }

    private static Change parseChange(String text) {
        String title = text.lines().findFirst().orElseThrow();
        String[] variants = text.split(VARIANT_SEPARATOR, -1); // -1 keeps an empty last variant
        return new Change(title, Stream.of(variants).map(PatchStep::parseAll).toList());
    }

    /** Returns the import paths of the packages that the patch may change. Not every Go has all of them. */
    List<String> packages() {
        return changes.stream()
                .flatMap(change -> change.variants.stream())
                .flatMap(List::stream)
                .map(PatchStep::importPath)
                .distinct()
                .toList();
    }

    /**
     * Applies the patch, and returns the text of each file that it has changed or added.
     *
     * @param library the folder {@code src} of Go
     * @param sources the text of each file that Go compiles for the {@linkplain #packages packages}
     * @throws GoPatchException if no variant of some change applies
     */
    public Map<Path, String> apply(Path library, Map<Path, String> sources) {
        Map<Path, String> files = new TreeMap<>(sources);
        for (Change change : changes) {
            files = applyFirstMatchingVariant(change, library, files);
        }
        files.entrySet().removeAll(sources.entrySet()); // drops the files whose text is unchanged
        return files;
    }

    /** Returns the files after a change. Each variant is tried on a copy, because it may fail after its first steps. */
    private static Map<Path, String> applyFirstMatchingVariant(Change change, Path library, Map<Path, String> before) {
        List<String> mismatches = new ArrayList<>();
        for (List<PatchStep> variant : change.variants) {
            Map<Path, String> files = new TreeMap<>(before);
            try {
                for (PatchStep step : variant) {
                    files.putAll(step.editedFiles(library, files));
                }
                return files;
            } catch (GoPatchException e) {
                mismatches.add(e.getMessage());
            }
        }
        throw new GoPatchException("%s (%s)".formatted(String.join(", and ", mismatches), change.title));
    }
}

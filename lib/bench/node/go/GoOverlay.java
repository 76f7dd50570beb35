package bench.node.go;

import module java.base;
import bench.base.io.Resource;

/**
 * Applies a patch to Go's standard library in memory. {@code go build -overlay} reads the resulting files in place of
 * Go's own, so the user's installation does not change.
 *
 * <p>A patch is a list of changes. Go's source differs between versions, so a change can have several variants, each of
 * which is a list of {@linkplain PatchStep steps}. The first variant whose steps all apply is used.
 * {@code go_changes.txt} is the patch for virtual time, and describes the format.
 */
public final class GoOverlay {

    /** The operating systems that the patch supports, by Go's names. */
    public static final Set<String> SYSTEMS = Set.of("linux", "darwin");

    private static final String VIRTUAL_TIME_PATCH = Resource.text("bench/node/go/go_changes.txt");
    private static final String CLOCK_SOURCE = Resource.text("bench/node/go/virtual_time.go");
    private static final String TRACE_SOURCE = Resource.text("bench/node/go/virtual_trace.go");

    /** All texts that make up the patch for virtual time. They belong in the cache key of a patched library. */
    static final List<String> VIRTUAL_TIME_INPUTS = List.of(VIRTUAL_TIME_PATCH, CLOCK_SOURCE, TRACE_SOURCE);

    /** The file of Go's runtime that {@code virtual_time.go} replaces. */
    private static final String CLOCK_FILE = "time_fake.go";

    private static final String TRACE_FILE = "virtual_trace.go";

    /** Matches the keyword with which a change begins. The rest of that line is the change's title. */
    private static final String CHANGE_START = "(?m)^change ";

    /** Matches the line between two variants. After "or nothing" comes a variant without steps, which always fits. */
    private static final String VARIANT_SEPARATOR = "(?m)^or( nothing)?$";

    /** One part of a patch, with a variant for each form that Go's source has had. */
    private record Change(String title, List<List<PatchStep>> variants) {}

    private final List<Change> changes;

    /** Parses a patch in the format of {@code go_changes.txt}. */
    public GoOverlay(String patch) {
        // The text before the first change is a comment.
        changes = Stream.of(patch.split(CHANGE_START)).skip(1).map(GoOverlay::parseChange).toList();
    }

    private static Change parseChange(String text) {
        String title = text.lines().findFirst().orElseThrow();
        String[] variants = text.split(VARIANT_SEPARATOR, -1); // -1 keeps an empty last variant
        return new Change(title, Stream.of(variants).map(PatchStep::parseAll).toList());
    }

    /** Returns the patch that gives programs virtual time. */
    static GoOverlay virtualTimePatch() {
        return new GoOverlay(VIRTUAL_TIME_PATCH);
    }

    /**
     * Returns the two whole files that the patch for virtual time needs in Go's runtime, by their paths: the new clock,
     * and the code that reports stacks.
     */
    static Map<Path, String> virtualTimeFiles(Path library) {
        Path runtime = library.resolve("runtime");
        return Map.of(runtime.resolve(CLOCK_FILE), CLOCK_SOURCE, runtime.resolve(TRACE_FILE), TRACE_SOURCE);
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

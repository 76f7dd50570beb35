package bench.program;

import module java.base;
import bench.base.text.Misspelling;

/** Guesses which file the user has meant when {@code --bin} names one that does not exist. */
final class FileSuggestion {

    // Limits of the search for a mistyped path. Programs lie near the top of a project, and searching a whole home
    // folder would take long.
    private static final int MAX_SEARCH_DEPTH = 4;
    private static final int MAX_SEARCHED_FILES = 20_000;

    private FileSuggestion() {}

    /**
     * Returns the end of an error message that suggests the intended file, or "" if there is no suggestion. The typed
     * name may have lost its backslashes to the shell, lack its extension, or be misspelled.
     */
    static String forMissing(Path missing) {
        String name = missing.getFileName().toString();
        Path folder = missing.toAbsolutePath().getParent();

        boolean startsWithDrive = name.matches("[A-Za-z]:.*");
        if (startsWithDrive) {
            return ": a shell removes \\, so write the path with /, and under WSL /mnt/c in place of C:";
        }
        Optional<String> path = restoreSeparators(name, folder);
        if (path.isPresent()) {
            return ": a shell removes \\, so write the path with /. Did you mean " + path.get() + "?";
        }

        String[] listing = folder.toFile().list(); // null if there is no such folder
        List<String> siblings = listing == null ? List.of() : List.of(listing);
        if (siblings.contains(name + ".java")) {
            return "; did you mean " + name + ".java?";
        }
        return Misspelling.nearest(name, siblings).map(sibling -> "; did you mean " + sibling + "?").orElse("");
    }

    /** Finds {@code target/debug/kv} for {@code .targetdebugkv}, which a shell makes of {@code .\target\debug\kv}. */
    private static Optional<String> restoreSeparators(String name, Path folder) {
        String withoutLeadingDot = name.replaceFirst("^\\.", "");
        try (Stream<Path> files = Files.walk(folder, MAX_SEARCH_DEPTH)) {
            return files.limit(MAX_SEARCHED_FILES)
                    .map(file -> folder.relativize(file).toString())
                    .filter(path -> path.contains("/") && path.replace("/", "").equals(withoutLeadingDot))
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // the folder is missing or not readable
        }
    }
}

package bench.node.go;

import module java.base;

/**
 * One step of a patch to Go's standard library, which edits a function or a package. In {@code go_changes.txt}, which
 * describes the format in full, a step looks like this:
 *
 * <pre>
 * edit runtime.main
 * - exit(0)
 * + virtualExit(0)
 * </pre>
 *
 * @param importPath the package, such as {@code runtime} or {@code internal/runtime/maps}
 * @param function   the name of a function, a prefix that ends in a star, or null for the whole package
 * @param removed    the code in the lines that begin with "-"
 * @param added      the code in the lines that begin with "+"
 */
record PatchStep(Verb verb, String importPath, String function, String removed, String added) {

    /** What a step does. For a whole package or a prefix, every verb but {@code declare} counts as {@code edit}. */
    enum Verb {
        /** Adds code to the package. */
        DECLARE,
        /** Replaces a piece of code in a function, in several functions, or anywhere in the package. */
        EDIT,
        /** Adds code at the start of a function. */
        PREPEND,
        /** Gives a function a new body. */
        REPLACE,
        /** Only checks that a function has a piece of code. */
        REQUIRE
    }

    private static final String VERB = "(?<verb>prepend|replace|edit|require|declare)";

    /** Matches a target such as {@code time}, {@code runtime.main} or {@code internal/runtime/maps.*}. */
    private static final String TARGET = "(?<importPath>[\\w/]+)(?:\\.(?<function>\\S+))?";

    private static final String REMOVED_LINES = "(?<removed>(?:- .*\n)*)";
    private static final String ADDED_LINES = "(?<added>(?:\\+ .*\n)*)";

    /** Matches a whole step, as in the example above. */
    private static final Pattern STEP =
            Pattern.compile("(?m)^" + VERB + " " + TARGET + "\n" + REMOVED_LINES + ADDED_LINES);

    /** The length of "- " or "+ " at the start of a line of code. */
    private static final int MARKER_LENGTH = 2;

    /** The new file in a package that collects the code of all "declare" steps. */
    private static final String DECLARATIONS_FILE = "zz_virtual.go";

    /** The start of that file. The variable keeps Go from rejecting the import if no declaration uses it. */
    private static final String DECLARATIONS_HEADER = "package %s\n\nimport \"unsafe\"\n\nvar _ unsafe.Pointer\n";

    /** Returns the steps in a part of a patch, in order. */
    static List<PatchStep> parseAll(String text) {
        return STEP.matcher(text).results().map(PatchStep::parse).toList();
    }

    private static PatchStep parse(MatchResult step) {
        String removed = stripMarkers(step.group("removed"));
        String added = stripMarkers(step.group("added"));
        Verb verb = Verb.valueOf(step.group("verb").toUpperCase(Locale.ROOT));
        return new PatchStep(verb, step.group("importPath"), step.group("function"), removed, added);
    }

    private static String stripMarkers(String lines) {
        return lines.lines().map(line -> line.substring(MARKER_LENGTH)).collect(Collectors.joining("\n"));
    }

    /**
     * Returns the new text of the files that this step edits or adds, by their paths.
     *
     * @param library the folder {@code src} of Go
     * @param files   the text of the library's files before this step
     * @throws GoPatchException if the library does not have the code that this step expects
     */
    Map<Path, String> editedFiles(Path library, Map<Path, String> files) {
        Path folder = library.resolve(importPath);
        if (verb == Verb.DECLARE) {
            return declare(folder, files);
        }

        Map<Path, String> packageFiles = new LinkedHashMap<>(files);
        packageFiles.keySet().removeIf(file -> !file.getParent().equals(folder));
        if (function == null) {
            return editPackage(packageFiles);
        }
        return function.endsWith("*") ? editFunctionsWithPrefix(packageFiles) : changeNamedFunction(packageFiles);
    }

    private Map<Path, String> declare(Path packageFolder, Map<Path, String> files) {
        Path file = packageFolder.resolve(DECLARATIONS_FILE);
        String header = DECLARATIONS_HEADER.formatted(packageFolder.getFileName());
        return Map.of(file, files.getOrDefault(file, header) + "\n" + added + "\n");
    }

    /** Replaces the removed code, which must occur exactly once in the whole package. */
    private Map<Path, String> editPackage(Map<Path, String> packageFiles) {
        int occurrences = packageFiles.values().stream().mapToInt(source -> countOccurrences(source, removed)).sum();
        requireOnce(removed, occurrences);

        Map<Path, String> edited = new HashMap<>();
        packageFiles.forEach((file, source) -> edited.put(file, source.replace(removed, added)));
        return edited;
    }

    /**
     * Replaces the first occurrence of the removed code in each function whose name has the prefix. At least one of
     * these functions must contain that code.
     */
    private Map<Path, String> editFunctionsWithPrefix(Map<Path, String> packageFiles) {
        String prefix = function.substring(0, function.length() - 1);
        Map<Path, String> edited = new HashMap<>();
        for (Map.Entry<Path, String> file : packageFiles.entrySet()) {
            String source = file.getValue();
            if (!source.contains(removed)) {
                continue;
            }
            // Backwards, so that an edit does not shift the offsets of the functions that are still to come.
            for (GoFunction candidate : GoFunction.allIn(source).reversed()) {
                String body = candidate.body(source);
                if (candidate.name().startsWith(prefix) && body.contains(removed)) {
                    String newBody = body.replaceFirst(Pattern.quote(removed), Matcher.quoteReplacement(added));
                    source = candidate.withBody(source, newBody);
                    edited.put(file.getKey(), source);
                }
            }
        }

        if (edited.isEmpty()) {
            throw new GoPatchException("no function %s has `%s`".formatted(describeTarget(), removed));
        }
        return edited;
    }

    /** Finds the function that this step names, and returns its file with the new text. */
    private Map<Path, String> changeNamedFunction(Map<Path, String> packageFiles) {
        String nameWithoutType = function.substring(function.indexOf('.') + 1);
        for (Map.Entry<Path, String> file : packageFiles.entrySet()) {
            String source = file.getValue();
            if (!source.contains(" " + nameWithoutType + "(")) {
                continue; // much faster than finding all functions of the file
            }
            for (GoFunction candidate : GoFunction.allIn(source)) {
                if (candidate.name().equals(function)) {
                    return Map.of(file.getKey(), change(candidate, source));
                }
            }
        }
        throw new GoPatchException("there is no function " + describeTarget());
    }

    /** Returns the text of a file after this step has been applied to one of its functions. */
    private String change(GoFunction target, String source) {
        String body = target.body(source);
        String oldCode = target.substituteParameters(removed);
        String newCode = target.substituteParameters(added);
        return switch (verb) {
            case PREPEND -> target.withBody(source, "\n" + newCode + "\n" + body);
            case REPLACE -> target.withReplacement(source, newCode);
            case EDIT -> {
                requireOnce(oldCode, countOccurrences(body, oldCode));
                yield target.withBody(source, body.replace(oldCode, newCode));
            }
            case REQUIRE -> {
                requireOnce(oldCode, countOccurrences(body, oldCode));
                yield source;
            }
            case DECLARE -> throw new AssertionError("a declaration changes no function");
        };
    }

    private void requireOnce(String code, int occurrences) {
        if (occurrences != 1) {
            throw new GoPatchException("%s has `%s` %d times, not once".formatted(describeTarget(), code, occurrences));
        }
    }

    private String describeTarget() {
        return function == null ? "package " + importPath : importPath + "." + function;
    }

    private static int countOccurrences(String text, String part) {
        int matchedCharacters = text.length() - text.replace(part, "").length();
        return matchedCharacters / part.length();
    }
}

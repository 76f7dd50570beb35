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
record PatchStep(Action action, String importPath, String function, String removed, String added) {

    /** What a step does. The verb and the form of the target decide that together. */
    enum Action {
        /** {@code declare pkg} adds code to the package. */
        DECLARE,
        /** {@code edit pkg} replaces a piece of code anywhere in the package. */
        EDIT_PACKAGE,
        /** {@code edit pkg.prefix*} replaces a piece of code in several functions. */
        EDIT_FUNCTIONS_WITH_PREFIX,
        /** {@code edit pkg.Func} replaces a piece of code in a function. */
        EDIT_FUNCTION,
        /** {@code prepend pkg.Func} adds code at the start of a function. */
        PREPEND,
        /** {@code replace pkg.Func} gives a function a new body. */
        REPLACE,
        /** {@code require pkg.Func} only checks that a function has a piece of code. */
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
        String function = step.group("function");
        Action action = classify(step.group("verb"), function);
        return new PatchStep(action, step.group("importPath"), function, removed, added);
    }

    /** Returns the action of a step. For a whole package or a prefix, every verb but "declare" counts as "edit". */
    private static Action classify(String verb, String function) {
        if (verb.equals("declare")) {
            return Action.DECLARE;
        }
        if (function == null) {
            return Action.EDIT_PACKAGE;
        }
        if (function.endsWith("*")) {
            return Action.EDIT_FUNCTIONS_WITH_PREFIX;
        }
        return switch (verb) {
            case "edit" -> Action.EDIT_FUNCTION;
            case "prepend" -> Action.PREPEND;
            case "replace" -> Action.REPLACE;
            case "require" -> Action.REQUIRE;
            default -> throw new AssertionError(verb);
        };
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
        return switch (action) {
            case DECLARE -> declare(folder, files);
            case EDIT_PACKAGE -> editPackage(filesIn(folder, files));
            case EDIT_FUNCTIONS_WITH_PREFIX -> editFunctionsWithPrefix(filesIn(folder, files));
            case EDIT_FUNCTION, PREPEND, REPLACE, REQUIRE -> changeNamedFunction(filesIn(folder, files));
        };
    }

    private static Map<Path, String> filesIn(Path folder, Map<Path, String> files) {
        Map<Path, String> inFolder = new LinkedHashMap<>(files);
        inFolder.keySet().removeIf(file -> !file.getParent().equals(folder));
        return inFolder;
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
        return switch (action) {
            case PREPEND -> target.withBody(source, "\n" + newCode + "\n" + body);
            case REPLACE -> target.withReplacement(source, newCode);
            case EDIT_FUNCTION -> {
                requireOnce(oldCode, countOccurrences(body, oldCode));
                yield target.withBody(source, body.replace(oldCode, newCode));
            }
            case REQUIRE -> {
                requireOnce(oldCode, countOccurrences(body, oldCode));
                yield source;
            }
            default -> throw new AssertionError(action + " has no single function");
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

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
 * @param verb       "prepend" adds code at the start of a function, "replace" gives a function a new body, "edit"
 *                   replaces a piece of code, "require" only checks for a piece of code, and "declare" adds code to the
 *                   package
 * @param importPath the package, such as {@code runtime} or {@code internal/runtime/maps}
 * @param function   the name of a function, a prefix that ends in a star, or null for the whole package
 * @param removed    the code in the lines that begin with "-"
 * @param added      the code in the lines that begin with "+"
 */
record PatchStep(String verb, String importPath, String function, String removed, String added) {

    /** Matches a step as in the example above: a line with the verb and the target, and then the lines of code. */
    private static final Pattern STEP =
            Pattern.compile(
                    "(?m)^(?<verb>prepend|replace|edit|require|declare) (?<importPath>[\\w/]+)"
                            + "(?:\\.(?<function>\\S+))?\n(?<removed>(?:- .*\n)*)(?<added>(?:\\+ .*\n)*)");

    /** The length of "- " or "+ " at the start of a line of code. */
    private static final int MARKER_LENGTH = 2;

    /** The new file in a package that collects the code of all "declare" steps. */
    private static final String DECLARATIONS_FILE = "zz_virtual.go";

    /** Returns the steps in a part of a patch, in order. */
    static List<PatchStep> parseAll(String text) {
        return STEP.matcher(text).results().map(PatchStep::parse).toList();
    }

    private static PatchStep parse(MatchResult step) {
        String removed = stripMarkers(step.group("removed"));
        String added = stripMarkers(step.group("added"));
        return new PatchStep(step.group("verb"), step.group("importPath"), step.group("function"), removed, added);
    }

    private static String stripMarkers(String lines) {
        return lines.lines().map(line -> line.substring(MARKER_LENGTH)).collect(Collectors.joining("\n"));
    }

    /**
     * Applies this step in memory.
     *
     * @param library the folder {@code src} of Go
     * @param files   the text of the library's files by their paths, which this method updates
     * @throws GoPatchException if the library does not have the code that this step expects
     */
    void applyTo(Path library, Map<Path, String> files) {
        Path packageFolder = library.resolve(importPath);
        if (verb.equals("declare")) {
            declare(packageFolder, files);
            return;
        }

        List<Path> packageFiles =
                files.keySet().stream().filter(file -> file.getParent().equals(packageFolder)).toList();
        if (function == null) {
            editPackage(packageFiles, files);
        } else if (function.endsWith("*")) {
            editFunctionsWithPrefix(packageFiles, files);
        } else {
            changeNamedFunction(packageFiles, files);
        }
    }

    private void declare(Path packageFolder, Map<Path, String> files) {
        Path file = packageFolder.resolve(DECLARATIONS_FILE);
        String header = "package %s\n\nimport _ \"unsafe\" // for go:linkname\n".formatted(packageFolder.getFileName());
        files.put(file, files.getOrDefault(file, header) + "\n" + added + "\n");
    }

    /** Replaces the removed code, which must occur exactly once in the whole package. */
    private void editPackage(List<Path> packageFiles, Map<Path, String> files) {
        int occurrences = packageFiles.stream().mapToInt(file -> countOccurrences(files.get(file), removed)).sum();
        requireOnce(removed, occurrences);
        for (Path file : packageFiles) {
            files.put(file, files.get(file).replace(removed, added));
        }
    }

    /**
     * Replaces the first occurrence of the removed code in each function whose name has the prefix. At least one of
     * these functions must contain that code.
     */
    private void editFunctionsWithPrefix(List<Path> packageFiles, Map<Path, String> files) {
        String prefix = function.substring(0, function.length() - 1);
        boolean hasEdited = false;
        for (Path file : packageFiles) {
            String source = files.get(file);
            if (!source.contains(removed)) {
                continue;
            }
            // Backwards, so that an edit does not shift the offsets of the functions that are still to come.
            for (GoFunction candidate : GoFunction.allIn(source).reversed()) {
                String body = candidate.body(source);
                if (candidate.name().startsWith(prefix) && body.contains(removed)) {
                    String newBody = body.replaceFirst(Pattern.quote(removed), Matcher.quoteReplacement(added));
                    source = candidate.withBody(source, newBody);
                    hasEdited = true;
                }
            }
            files.put(file, source);
        }

        if (!hasEdited) {
            throw new GoPatchException("no function %s has `%s`".formatted(describeTarget(), removed));
        }
    }

    private void changeNamedFunction(List<Path> packageFiles, Map<Path, String> files) {
        String nameWithoutType = function.substring(function.indexOf('.') + 1);
        for (Path file : packageFiles) {
            String source = files.get(file);
            if (!source.contains(" " + nameWithoutType + "(")) {
                continue; // much faster than finding all functions of the file
            }
            for (GoFunction candidate : GoFunction.allIn(source)) {
                if (candidate.name().equals(function)) {
                    files.put(file, change(candidate, source));
                    return;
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
            case "prepend" -> target.withBody(source, "\n" + newCode + "\n" + body);
            case "replace" -> target.withReplacement(source, newCode);
            case "edit" -> {
                requireOnce(oldCode, countOccurrences(body, oldCode));
                yield target.withBody(source, body.replace(oldCode, newCode));
            }
            case "require" -> {
                requireOnce(oldCode, countOccurrences(body, oldCode));
                yield source;
            }
            default -> throw new AssertionError(verb);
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

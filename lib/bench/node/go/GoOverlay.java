package bench.node.go;

import module java.base;
import bench.base.io.Resource;

/**
 * Applies a patch to Go's standard library in memory. {@code go build -overlay} reads the resulting files in place of
 * Go's own, so the user's installation does not change. {@code go_changes.txt} is the patch, and describes its format.
 */
public final class GoOverlay {

    /** The operating systems that the patch supports, by Go's names. */
    public static final Set<String> SYSTEMS = Set.of("linux", "darwin");

    private static final String CHANGES = Resource.text("bench/node/go/go_changes.txt");
    private static final String CLOCK = Resource.text("bench/node/go/virtual_time.go");
    private static final String TRACE = Resource.text("bench/node/go/virtual_trace.go");

    /** Everything that decides what the patch does. */
    static final List<String> TEXTS = List.of(CHANGES, CLOCK, TRACE);

    /** The file of the runtime that {@code virtual_time.go} replaces. */
    private static final String CLOCK_FILE = "time_fake.go";

    private static final String TRACE_FILE = "virtual_trace.go";
    private static final String DECLARATIONS_FILE = "zz_virtual.go";
    private static final Pattern STEP =
            Pattern.compile(
                    "(?m)^(prepend|replace|edit|require|declare) ([\\w/]+)"
                            + "(?:\\.(\\S+))?\n((?:- .*\n)*)((?:\\+ .*\n)*)");

    /** One part of the patch. It has a variant for each form that Go's source has had. */
    private record Change(String title, List<List<Step>> variants) {}

    /** @param function its name, a prefix with a star, or null for the whole package */
    private record Step(String verb, String pkg, String function, String removed, String added) {

        private String target() {
            return function == null ? "package " + pkg : pkg + "." + function;
        }
    }

    private final List<Change> changes;

    /** @param patch a text in the format of {@code go_changes.txt} */
    public GoOverlay(String patch) {
        changes =
                Stream.of(patch.split("(?m)^change "))
                        .skip(1)
                        .map(change ->
                                new Change(
                                        change.lines().findFirst().orElseThrow(),
                                        Stream.of(change.split("(?m)^or( nothing)?$", -1))
                                                .map(GoOverlay::steps)
                                                .toList()))
                        .toList();
    }

    /** The patch that gives programs virtual time. */
    static GoOverlay virtualTime() {
        return new GoOverlay(CHANGES);
    }

    /** The runtime's new clock and the code that reports stacks, by their paths. */
    static Map<Path, String> clock(Path library) {
        Path runtime = library.resolve("runtime");
        return Map.of(runtime.resolve(CLOCK_FILE), CLOCK, runtime.resolve(TRACE_FILE), TRACE);
    }

    private static List<Step> steps(String variant) {
        return STEP.matcher(variant)
                .results()
                .map(step ->
                        new Step(
                                step.group(1),
                                step.group(2),
                                step.group(3),
                                unmarked(step.group(4)),
                                unmarked(step.group(5))))
                .toList();
    }

    private static String unmarked(String lines) {
        return lines.lines().map(line -> line.substring(2)).collect(Collectors.joining("\n"));
    }

    /** The import paths of the packages that the patch may change. Not every Go has all of them. */
    List<String> packages() {
        return changes.stream()
                .flatMap(change -> change.variants.stream())
                .flatMap(List::stream)
                .map(Step::pkg)
                .distinct()
                .toList();
    }

    /**
     * Returns the changed and the added files.
     *
     * @param library the folder {@code src} of Go
     * @param sources the text of each file that Go compiles for the packages
     * @throws GoPatchException if no variant of some change applies
     */
    public Map<Path, String> apply(Path library, Map<Path, String> sources) {
        Map<Path, String> files = new TreeMap<>(sources);
        for (Change change : changes) {
            files = applyFirstVariant(change, library, files);
        }
        files.entrySet().removeAll(sources.entrySet());
        return files;
    }

    private static Map<Path, String> applyFirstVariant(Change change, Path library, Map<Path, String> before) {
        List<String> mismatches = new ArrayList<>();
        for (List<Step> variant : change.variants) {
            Map<Path, String> files = new TreeMap<>(before);
            try {
                variant.forEach(step -> applyStep(step, library.resolve(step.pkg), files));
                return files;
            } catch (GoPatchException e) {
                mismatches.add(e.getMessage());
            }
        }
        throw new GoPatchException("%s (%s)".formatted(String.join(", and ", mismatches), change.title));
    }

    private static void applyStep(Step step, Path folder, Map<Path, String> files) {
        if (step.verb.equals("declare")) {
            String header = "package %s\n\nimport _ \"unsafe\" // for go:linkname\n".formatted(folder.getFileName());
            files.compute(
                    folder.resolve(DECLARATIONS_FILE),
                    (_, text) -> Objects.requireNonNullElse(text, header) + "\n" + step.added + "\n");
            return;
        }
        List<Map.Entry<Path, String>> inPackage =
                files.entrySet().stream().filter(file -> file.getKey().getParent().equals(folder)).toList();
        if (step.function == null) {
            requireOnce(
                    step,
                    step.removed,
                    inPackage.stream().mapToInt(file -> count(file.getValue(), step.removed)).sum());
            inPackage.forEach(file -> file.setValue(file.getValue().replace(step.removed, step.added)));
        } else if (step.function.endsWith("*")) {
            editEachFunction(step, inPackage);
        } else {
            changeFunction(step, inPackage);
        }
    }

    private static void editEachFunction(Step step, List<Map.Entry<Path, String>> files) {
        String prefix = step.function.substring(0, step.function.length() - 1);
        boolean isFound = false;
        for (Map.Entry<Path, String> file : files) {
            if (!file.getValue().contains(step.removed)) {
                continue;
            }
            // Backwards, so that an edit does not move the functions that are still to come.
            for (GoFunction function : GoFunction.allIn(file.getValue()).reversed()) {
                String body = function.body(file.getValue());
                if (function.name().startsWith(prefix) && body.contains(step.removed)) {
                    file.setValue(
                            function.withBody(
                                    file.getValue(),
                                    body.replaceFirst(
                                            Pattern.quote(step.removed), Matcher.quoteReplacement(step.added))));
                    isFound = true;
                }
            }
        }
        if (!isFound) {
            throw new GoPatchException("no function %s has `%s`".formatted(step.target(), step.removed));
        }
    }

    private static void changeFunction(Step step, List<Map.Entry<Path, String>> files) {
        String mention = " " + step.function.substring(step.function.indexOf('.') + 1) + "(";
        for (Map.Entry<Path, String> file : files) {
            String source = file.getValue();
            for (GoFunction function : source.contains(mention) ? GoFunction.allIn(source) : List.<GoFunction>of()) {
                if (function.name().equals(step.function)) {
                    file.setValue(changed(step, function, source));
                    return;
                }
            }
        }
        throw new GoPatchException("there is no function " + step.target());
    }

    private static String changed(Step step, GoFunction function, String source) {
        String body = function.body(source);
        String removed = function.withParameters(step.removed);
        String added = function.withParameters(step.added);
        return switch (step.verb) {
            case "prepend" -> function.withBody(source, "\n" + added + "\n" + body);
            case "replace" -> function.replacedBy(source, added);
            default -> {
                requireOnce(step, removed, count(body, removed));
                yield step.verb.equals("require") ? source : function.withBody(source, body.replace(removed, added));
            }
        };
    }

    private static void requireOnce(Step step, String code, int count) {
        if (count != 1) {
            throw new GoPatchException("%s has `%s` %d times, not once".formatted(step.target(), code, count));
        }
    }

    private static int count(String text, String part) {
        return (text.length() - text.replace(part, "").length()) / part.length();
    }
}

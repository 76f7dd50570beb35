package bench.check;

import module java.base;
import bench.base.io.Paragraph;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * Describes one kind of anomaly that the checkers can find, such as a lost value or the cycle G1c. All descriptions
 * come from {@code anomalies.txt}, so that reports, progress lines and summaries use the same words.
 *
 * @param name the name that checkers report: Jepsen's name if there is one, such as {@code lost} or {@code G1c}
 * @param noun a few words for a list of many runs, such as {@code a value lost}; defaults to the name
 * @param plainDescription a few words without jargon, for a progress line; defaults to the noun
 * @param meaning what happened, or null if the name or the checker's own message already says so
 * @param hint lines that state the violated rule, and name the page that explains it; may be empty
 * @param causes the names of other anomalies that explain this one completely. If one of them was found too, a report
 *     of this anomaly would mislead. Usually empty
 */
public record Anomaly(
        String name, String noun, String plainDescription, String meaning, List<String> hint, Set<String> causes) {

    /** The name suffix of a cycle that exists only if the order of each process's transactions counts. */
    public static final String PROCESS = "-process";

    /** The name suffix of a cycle that exists only if the real-time order of transactions counts. */
    public static final String REALTIME = "-realtime";

    /**
     * The anomalies that tend to cause others, beginning with the one that explains most. For example, a lost message
     * also makes polls skip that message.
     */
    private static final List<String> ROOT_CAUSES =
            List.of(
                    "other-steps",
                    "internal",
                    "G1a",
                    "G1b",
                    "duplicate-elements",
                    "incompatible-order",
                    "inconsistent-offsets",
                    "duplicate",
                    "lost-write",
                    "int-nonmonotonic-send",
                    "nonmonotonic-send",
                    "G0",
                    "G1c",
                    "lost-update",
                    "fractured-read",
                    "stale-initial-read",
                    "stale-read");

    /** Matches a heading in {@code anomalies.txt}: {@code name (noun) [words]: meaning}. Only the name is required. */
    private static final Pattern HEADING =
            Pattern.compile("(?<name>\\S+?)(?: \\((?<noun>.*?)\\))?(?: \\[(?<words>.*?)])?(?:: (?<meaning>.*))?");

    /** Begins the optional first line below a heading, which lists the {@link #causes}. */
    private static final String FOLLOWS_FROM = "follows from: ";

    /** The fields of a checker's result that list anomalies by name. */
    private static final Set<String> LIST_FIELDS = Set.of("anomaly-types", "bad-error-types");

    /** The fields of a checker's result that count the cases of one anomaly. */
    private static final Set<String> COUNT_FIELDS = Set.of("lost-count", "duplicated-count");

    private static final Map<String, Anomaly> BY_NAME = new HashMap<>();

    static {
        Paragraph.read("bench/check/anomalies.txt").forEach(Anomaly::register);
    }

    /** Registers an anomaly for each heading of a paragraph. They share the paragraph's hint and causes. */
    private static void register(Paragraph paragraph) {
        List<String> hint = new ArrayList<>(paragraph.body());
        Set<String> causes = Set.of();
        if (!hint.isEmpty() && hint.getFirst().startsWith(FOLLOWS_FROM)) {
            String causeNames = hint.removeFirst().substring(FOLLOWS_FROM.length());
            causes = Set.of(causeNames.split(", "));
        }

        for (String line : paragraph.headings()) {
            Matcher heading = HEADING.matcher(line);
            if (heading.matches()) {
                Anomaly anomaly = fromHeading(heading, hint, causes);
                BY_NAME.put(anomaly.name, anomaly);
            }
        }
    }

    private static Anomaly fromHeading(Matcher heading, List<String> hintTemplate, Set<String> causes) {
        String name = heading.group("name");
        String noun = Objects.requireNonNullElse(heading.group("noun"), name);
        String inWords = Objects.requireNonNullElse(heading.group("words"), noun);
        List<String> hint = hintTemplate.stream().map(line -> line.replace("{name}", name)).toList();
        return new Anomaly(name, noun, inWords, heading.group("meaning"), hint, causes);
    }

    /**
     * Returns the anomaly with this name. A variant of a cycle, such as {@code G1c-realtime}, is described in terms of
     * the plain cycle. For an unknown name, the result has nothing but that name.
     */
    public static Anomaly named(String name) {
        String plainName = name.replace(PROCESS, "").replace(REALTIME, "");
        Anomaly plain = BY_NAME.get(plainName);
        if (plain == null) {
            return withNameOnly(name);
        }
        if (name.equals(plainName)) {
            return plain;
        }
        return plain.meaning == null ? withNameOnly(name) : plain.variant(name);
    }

    private static Anomaly withNameOnly(String name) {
        return new Anomaly(name, name, name, /* meaning= */ null, List.of(), Set.of());
    }

    /** Returns this cycle's variant whose name ends in {@link #PROCESS} or {@link #REALTIME}. */
    private Anomaly variant(String variantName) {
        String order = variantName.endsWith(PROCESS) ? ", counting the order of each process" : ", counting real time";
        List<String> variantHint =
                List.of(
                        "A transaction must take effect after those that ended before it began.",
                        "See jepsen.io/consistency/phenomena, " + variantName + ".");
        return new Anomaly(variantName, variantName, plainDescription, meaning + order, variantHint, Set.of());
    }

    /** Returns a sort key for the anomalies of one run. The lower the rank, the more the anomaly explains. */
    public int rank() {
        int index = ROOT_CAUSES.indexOf(name);
        return index < 0 ? ROOT_CAUSES.size() : index;
    }

    /**
     * Returns the capitalized meaning, followed by the name in parentheses. Without a meaning, returns the name alone.
     *
     * @param prefix goes before the meaning; may be empty
     */
    public String describe(String prefix) {
        if (meaning == null) {
            return name;
        }
        String text = prefix + meaning;
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + " (" + name + ")";
    }

    /**
     * Returns the names of the anomalies that a checker has found, or an empty set unless its verdict is invalid. If
     * the result names no anomaly, the checker's own name stands in.
     *
     * @param entry the checker's result in a {@code results.edn}, written by Jepsen or by the bench
     */
    public static Set<String> namesIn(String checker, EdnMap entry) {
        Set<String> names = new TreeSet<>();
        if (Status.of(entry) == Status.INVALID) {
            entry.names().forEach(field -> names.addAll(namesInField(field, entry.get(field))));
            if (names.isEmpty()) {
                names.add(checker);
            }
        }
        return names;
    }

    private static Set<String> namesInField(String field, Object value) {
        return switch (value) {
            case Collection<?> types when LIST_FIELDS.contains(field) ->
                    types.stream().map(type -> ((Keyword) type).name()).collect(Collectors.toSet());
            case Collection<?> errors when field.equals("errors") && !errors.isEmpty() -> Set.of(field);
            case Number count when COUNT_FIELDS.contains(field) && count.longValue() > 0 ->
                    Set.of(field.replace("-count", ""));
            case null, default -> Set.of();
        };
    }
}

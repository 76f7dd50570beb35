package bench.check;

import module java.base;
import bench.base.io.Paragraph;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * What is known of an anomaly, besides how a checker finds it; {@code anomalies.txt} has all of them. Everybody who
 * speaks of one asks here.
 *
 * @param name    as the checkers call it: Jepsen's name if there is one, such as {@code lost} or {@code G1c}
 * @param noun    a few words for a list of many runs, such as {@code a value lost}; often the name again
 * @param inWords a few words without jargon, for a line of progress; the noun, unless that is only the name
 * @param meaning what happened, where neither the name nor the checker says it; otherwise null
 * @param hint    the rule that it breaks, and which page explains it; may be empty
 * @param causes  others that explain it completely, so that its own words would mislead; mostly none
 */
public record Anomaly(String name, String noun, String inWords, String meaning, List<String> hint, Set<String> causes) {

    /** The suffix of a cycle that needs more than the data: the order of each process. */
    public static final String PROCESS = "-process";

    /** The suffix of a cycle that needs real time. */
    public static final String REALTIME = "-realtime";

    /** Those that cause others; what explains most comes first. A lost message, for one, makes polls skip it. */
    private static final List<String> CAUSES =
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

    private static final Pattern HEAD =
            Pattern.compile("(?<name>\\S+?)(?: \\((?<noun>.*?)\\))?" + "(?: \\[(?<words>.*?)])?(?:: (?<meaning>.*))?");
    private static final String FOLLOWS_FROM = "follows from: ";
    private static final Map<String, Anomaly> BY_NAME = new HashMap<>();

    static {
        Paragraph.read("bench/check/anomalies.txt").forEach(Anomaly::read);
    }

    private static final Set<String> LISTS = Set.of("anomaly-types", "bad-error-types");
    private static final Set<String> COUNTS = Set.of("lost-count", "duplicated-count");

    /** Reads some anomalies, and what is the same for all of them. */
    private static void read(Paragraph entry) {
        List<String> hint = new ArrayList<>(entry.body());
        Set<String> causes =
                !hint.isEmpty() && hint.getFirst().startsWith(FOLLOWS_FROM)
                        ? Set.of(hint.removeFirst().substring(FOLLOWS_FROM.length()).split(", "))
                        : Set.of();
        entry.headings().stream()
                .map(HEAD::matcher)
                .filter(Matcher::matches)
                .forEach(head -> {
                    String name = head.group("name");
                    String noun = Objects.requireNonNullElse(head.group("noun"), name);
                    String inWords = Objects.requireNonNullElse(head.group("words"), noun);
                    BY_NAME.put(
                            name,
                            new Anomaly(
                                    name,
                                    noun,
                                    inWords,
                                    head.group("meaning"),
                                    hint.stream().map(line -> line.replace("{name}", name)).toList(),
                                    causes));
                });
    }

    /** The anomaly with this name. Of an unknown one, only the name is known. */
    public static Anomaly named(String name) {
        String plain = name.replace(PROCESS, "").replace(REALTIME, "");
        Anomaly known = BY_NAME.get(plain);
        if (known != null && name.equals(plain)) {
            return known;
        } else if (known == null || known.meaning == null) {
            return new Anomaly(name, name, name, null, List.of(), Set.of());
        }
        return new Anomaly(
                name,
                name,
                known.inWords,
                known.meaning
                        + (name.endsWith(PROCESS) ? ", counting the order of each process" : ", counting real time"),
                List.of(
                        "A transaction must take effect after those that ended before it began.",
                        "See jepsen.io/consistency/phenomena, " + name + "."),
                Set.of());
    }

    /** What to change in a node of this workload; mostly empty. */
    public List<String> advice(String workload) {
        return named(name + "@" + workload).hint;
    }

    /** Where it stands among others that a checker found: the smaller, the more it explains. */
    public int rank() {
        int place = CAUSES.indexOf(name);
        return place < 0 ? CAUSES.size() : place;
    }

    /** @param prefix comes before its meaning, and may be empty */
    public String describe(String prefix) {
        String text = prefix + meaning;
        return meaning == null ? name : Character.toUpperCase(text.charAt(0)) + text.substring(1) + " (" + name + ")";
    }

    /**
     * The names of an invalid checker's anomalies, from its entry in a {@code results.edn} of Jepsen's or of the bench:
     * Jepsen's if it has them, or what it counts or lists, or else its own name. None if it is valid.
     */
    public static Set<String> namesIn(String checker, EdnMap entry) {
        Set<String> names = new TreeSet<>();
        if (Status.of(entry) == Status.INVALID) {
            entry.names().forEach(field -> names.addAll(names(field, entry.get(field))));
            if (names.isEmpty()) {
                names.add(checker);
            }
        }
        return names;
    }

    private static Set<String> names(String field, Object value) {
        return switch (value) {
            case Collection<?> types when LISTS.contains(field) ->
                    types.stream().map(type -> ((Keyword) type).name()).collect(Collectors.toSet());
            case Collection<?> errors when field.equals("errors") && !errors.isEmpty() -> Set.of(field);
            case Number count when COUNTS.contains(field) && count.longValue() > 0 ->
                    Set.of(field.replace("-count", ""));
            case null, default -> Set.of();
        };
    }
}

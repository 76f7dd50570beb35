package bench.report.finding;

import module java.base;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.Story;

/**
 * One thing that the author of a node should know about a test.
 *
 * @param label    a few words that stand for it in a list, such as {@code a value lost}
 * @param evidence what happened, what to do about it, and the source lines
 */
public record Finding(Kind kind, Severity severity, String label, Story evidence) {

    /** How a finding bears on the verdict, the most serious first. */
    public enum Severity {
        /** It fails the test, or came before what fails it. */
        ERROR,
        /** It points to a bug, but does not fail the test. */
        WARNING,
        /** It says nothing against the node. */
        NOTE
    }

    /** What a finding is about. The kinds that are no causes rank in this order. */
    public enum Kind {
        /** The test could not begin or end: the node does not build, crashes, loops or floods the network. */
        BREAKDOWN,
        /** A script uses Java in a way that does not fit the helper. */
        MISUSE,
        /** The node logged an exception, and lived on. */
        EXCEPTION,
        /** The node printed something after which Maelstrom no longer reads its output. */
        DEAF_NODE,
        /** The node has stopped answering, as in a deadlock. */
        HANG,
        /** A checker objects to the history. */
        VIOLATION,
        /** The node sent something that its receiver cannot use, or left a request unanswered. */
        PROTOCOL,
        DATA_RACE,
        /** Evidence from other runs than the one that is shown. */
        SEARCH,
        /** The run has not tested what its level is about. */
        UNTESTED,
        /** Another limit of what the verdict says. */
        CAVEAT;

        /** Whether violations can follow from it. */
        public boolean isCause() {
            return this == BREAKDOWN || this == MISUSE || this == EXCEPTION || this == DEAF_NODE || this == HANG;
        }
    }

    public static Finding error(Kind kind, String text) {
        return of(kind, Severity.ERROR, text);
    }

    public static Finding error(Kind kind, Story evidence) {
        return new Finding(kind, Severity.ERROR, evidence.brief(), evidence);
    }

    public static Finding warning(Kind kind, String text) {
        return of(kind, Severity.WARNING, text);
    }

    public static Finding note(String text) {
        return of(Kind.CAVEAT, Severity.NOTE, text);
    }

    /** A finding whose evidence is this text alone. Its first line is the label. */
    public static Finding of(Kind kind, Severity severity, String text) {
        List<String> lines = List.of(text.split("\\R"));
        return new Finding(kind, severity, lines.getFirst(), new Story(lines, List.of(), List.of()));
    }

    /** The line of the user's program to look at first. */
    public Optional<SourceExcerpt> location() {
        return evidence.clues().source().stream().findFirst();
    }

    public Finding with(Severity other) {
        return new Finding(kind, other, label, evidence);
    }

    public Finding with(Story other) {
        return new Finding(kind, severity, label, other);
    }

    /** The finding as plain values, which can be written as EDN or JSON. */
    public Map<Keyword, Object> toMap() {
        Map<Keyword, Object> map = evidence.toMap();
        map.putAll(Keyword.map("kind", spelling(kind), "severity", spelling(severity), "label", label));
        return map;
    }

    /** Reads what {@link #toMap} has made. Earlier releases stored only the evidence, and only that of errors. */
    static Finding of(EdnMap map) {
        Story evidence = Story.of(map);
        return new Finding(constant(map, "kind", Kind.VIOLATION), constant(map, "severity", Severity.ERROR),
                map.get("label", String.class).orElseGet(evidence::brief), evidence);
    }

    private static <E extends Enum<E>> E constant(EdnMap map, String field, E ifMissing) {
        return map.get(field, String.class).map(name -> Enum.valueOf(ifMissing.getDeclaringClass(),
                name.toUpperCase(Locale.ROOT).replace('-', '_'))).orElse(ifMissing);
    }

    private static String spelling(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package bench.engine.replay;

import module java.base;
import bench.base.text.Printable;

/**
 * A copy of a value in a node's script, as a tree of texts. Comparing two snapshots of the same field gives the changes
 * that a failure trace shows, such as {@code n0.seen: +7} or {@code n0.term: 1 → 2}. {@link SnapshotReader} makes them.
 */
public sealed interface Snapshot {

    /** The most characters that are shown of one value, both in a change and in a list of all fields. */
    int MAX_FIELD_LENGTH = 200;

    /** From this many equal items on, a text has a count, as in {@code 7 (3×)}. Fewer are shorter written out. */
    int MIN_COUNTED_REPEATS = 3;

    /** Stands for the value of a key that a map does not have. It is compared by identity. */
    Snapshot NONE = new Scalar("none");

    /** Returns the whole value as one line, such as {@code {term:2,log:[1,2]}}. */
    String text();

    /** A value without parts, such as a number or a string, or a placeholder for a value that was not copied. */
    record Scalar(String text) implements Snapshot {}

    /** The elements of a collection or an array, each as its text. */
    record Items(List<String> items) implements Snapshot {

        /** Returns a text such as {@code [1,0 (3×),1]}. Only equal neighbours are counted, so that the order shows. */
        @Override
        public String text() {
            StringJoiner text = new StringJoiner(",", "[", "]");
            int runStart = 0;
            for (int i = 1; i <= items.size(); i++) {
                boolean runEnds = i == items.size() || !items.get(i).equals(items.get(runStart));
                if (runEnds) {
                    text.add(repeated(items.get(runStart), i - runStart));
                    runStart = i;
                }
            }
            return text.toString();
        }
    }

    /**
     * The entries of a map, or the fields of an object.
     *
     * @param parts by the text of a key, or by the name of a field
     */
    record Parts(Map<String, Snapshot> parts, boolean isMap) implements Snapshot {

        static Parts ofMap(Map<String, Snapshot> entries) {
            return new Parts(entries, true);
        }

        static Parts ofObject(Map<String, Snapshot> fields) {
            return new Parts(fields, false);
        }

        @Override
        public String text() {
            return parts.entrySet().stream()
                    .map(part -> part.getKey() + ":" + part.getValue().text())
                    .collect(Collectors.joining(",", "{", "}"));
        }
    }

    /**
     * A difference between two snapshots at one path.
     *
     * @param subject    the path of the value, such as {@code n0.pending["n1"]}
     * @param difference for the user, such as {@code +7} or {@code 1 → 2}
     * @param isOfItems  true if elements of a collection were removed or added, false if the whole value was replaced
     * @param removed    the texts of the removed elements, or of the old value
     * @param added      the texts of the added elements, or of the new value
     */
    record Change(FieldPath subject, String difference, boolean isOfItems, List<String> removed, List<String> added) {

        /** Creates the change of a file, for which it is not known what was removed or added. */
        Change(FieldPath subject, String difference) {
            this(subject, difference, false, List.of(), List.of());
        }

        /** Returns the value that a field had before it was replaced, as the difference shows it. */
        public String oldValue() {
            return brief(removed.isEmpty() ? NONE.text() : removed.getFirst());
        }

        /** Returns the value that has replaced a field's old one, as the difference shows it. */
        public String newValue() {
            return brief(added.isEmpty() ? NONE.text() : added.getFirst());
        }

        /** Whether the whole value of a field was replaced. */
        public boolean isReplacement() {
            return !isOfItems && !(removed.isEmpty() && added.isEmpty());
        }

        @Override
        public String toString() {
            return subject + ": " + difference;
        }
    }

    /** Selects the changes to list. It is asked at each path where two snapshots differ, from the root downwards. */
    interface Filter {

        /** Whether to list the changes at and below this path. */
        boolean admits(Snapshot before, Snapshot now, FieldPath path);
    }

    /**
     * Returns how this value differs from an earlier one. Maps and objects are compared part by part.
     *
     * @param path the path of both values, such as {@code n0.seen}
     */
    default Stream<Change> changesSince(Snapshot before, FieldPath path, Filter filter) {
        if (equals(before) || !filter.admits(before, this, path)) {
            return Stream.empty();
        }
        if (before instanceof Parts oldParts && this instanceof Parts newParts) {
            return changesOfParts(oldParts, newParts, path, filter);
        }
        if (before instanceof Items oldItems && this instanceof Items newItems) {
            return Stream.of(changeOfItems(oldItems, newItems, path));
        }
        return Stream.of(replacement(before, this, path));
    }

    private static Stream<Change> changesOfParts(Parts before, Parts now, FieldPath path, Filter filter) {
        Stream<String> names = Stream.concat(before.parts.keySet().stream(), now.parts.keySet().stream()).distinct();
        return names.flatMap(name -> {
            Snapshot oldPart = before.parts.getOrDefault(name, NONE);
            Snapshot newPart = now.parts.getOrDefault(name, NONE);
            FieldPath partPath = path.child(new FieldPath.Part(now.isMap ? brief(name) : name, now.isMap));
            return newPart.changesSince(oldPart, partPath, filter);
        });
    }

    /** Returns a change such as {@code −3 +7,8}, or one that shows the new order if the elements are the same. */
    private static Change changeOfItems(Items before, Items now, FieldPath path) {
        List<String> removed = surplus(before.items, now.items);
        List<String> added = surplus(now.items, before.items);
        String signedItems = signed(" −", removed) + signed(" +", added);
        String difference = signedItems.isEmpty() ? "reordered to " + brief(now.text()) : signedItems.strip();
        return new Change(path, difference, /* isOfItems= */ true, removed, added);
    }

    /** Returns a change such as {@code 1 → 2}. */
    private static Change replacement(Snapshot before, Snapshot now, FieldPath path) {
        String difference = brief(before.text()) + " → " + brief(now.text());
        List<String> removed = before == NONE ? List.of() : List.of(before.text());
        List<String> added = now == NONE ? List.of() : List.of(now.text());
        return new Change(path, difference, /* isOfItems= */ false, removed, added);
    }

    /** Returns the multiset difference of two lists. For example, [a, a, b] minus [a] is [a, b]. */
    private static List<String> surplus(List<String> items, List<String> subtracted) {
        Map<String, Integer> unmatched = countEach(subtracted);
        List<String> surplus = new ArrayList<>();
        for (String item : items) {
            int left = unmatched.merge(item, -1, Integer::sum);
            if (left < 0) {
                surplus.add(item);
            }
        }
        return List.copyOf(surplus);
    }

    /** Returns a sign followed by the items, with equal items grouped. Returns "" if there are no items. */
    private static String signed(String sign, List<String> items) {
        if (items.isEmpty()) {
            return "";
        }
        StringJoiner text = new StringJoiner(",");
        countEach(items).forEach((item, count) -> text.add(repeated(item, count)));
        return sign + brief(text.toString());
    }

    /** Returns how often each item occurs, in the order of the first occurrences. */
    private static Map<String, Integer> countEach(List<String> items) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        items.forEach(item -> counts.merge(item, 1, Integer::sum));
        return counts;
    }

    private static String repeated(String item, int count) {
        if (count < MIN_COUNTED_REPEATS) {
            return String.join(",", Collections.nCopies(count, item));
        }
        return item + " (" + count + "×)";
    }

    /** Returns the text of a value as a change shows it: shortened, and safe to print. */
    static String brief(String text) {
        return Printable.text(Printable.shortened(text, MAX_FIELD_LENGTH));
    }
}

package bench.engine.replay;

import module java.base;
import bench.base.text.Printable;

/** A copy of a value in a script, as a tree of texts. {@link SnapshotReader} makes it. */
public sealed interface Snapshot {

    /** The longest text of a value in a change, and in a list of all fields. */
    int MAX_FIELD_LENGTH = 200;

    /** Fewer equal items are shorter without a count. */
    int MIN_COUNTED_REPEATS = 3;

    /** The value of an entry that a map does not have. */
    Snapshot NONE = new Scalar("none");

    record Scalar(String text) implements Snapshot {}

    /** The elements of a collection or an array. Its text counts only equal neighbours, so it keeps the order. */
    record Items(List<String> items) implements Snapshot {
        @Override
        public String text() {
            StringJoiner text = new StringJoiner(",", "[", "]");
            int start = 0;
            for (int end = 1; end <= items.size(); end++) {
                if (end == items.size() || !items.get(end).equals(items.get(start))) {
                    text.add(repeated(items.get(start), end - start));
                    start = end;
                }
            }
            return text.toString();
        }
    }

    /** The entries of a map, or the fields of an object. */
    record Parts(Map<String, Snapshot> parts, boolean isMap) implements Snapshot {
        @Override
        public String text() {
            return parts.entrySet().stream()
                    .map(part -> part.getKey() + ":" + part.getValue().text())
                    .collect(Collectors.joining(",", "{", "}"));
        }
    }

    /**
     * @param subject   the path of a value, such as {@code n0.pending["n1"]}
     * @param isOfItems whether elements of a collection were removed and added, and not the value as a whole
     */
    record Change(String subject, String difference, boolean isOfItems, List<String> removed, List<String> added) {

        /** For a file, whose content is not read. */
        Change(String subject, String difference) {
            this(subject, difference, false, List.of(), List.of());
        }

        /** Whether one path is the other, or a part of it. */
        public boolean overlaps(String path) {
            return isWithin(subject, path) || isWithin(path, subject);
        }

        private static boolean isWithin(String part, String whole) {
            return part.equals(whole) || part.startsWith(whole + ".") || part.startsWith(whole + "[");
        }

        @Override
        public String toString() {
            return subject + ": " + difference;
        }
    }

    String text();

    /** Decides whether the changes between two different values are listed under this path. */
    interface Filter {
        boolean admits(Snapshot before, Snapshot now, String path);
    }

    /** How this differs from an earlier value at the same path, such as {@code seen: +7} or {@code term: 1 → 2}. */
    default Stream<Change> changesSince(Snapshot before, String path, Filter filter) {
        if (equals(before) || !filter.admits(before, this, path)) {
            return Stream.empty();
        } else if (this instanceof Parts now && before instanceof Parts old) {
            return Stream.concat(old.parts.keySet().stream(), now.parts.keySet().stream())
                    .distinct()
                    .flatMap(name ->
                            now.parts
                                    .getOrDefault(name, NONE)
                                    .changesSince(
                                            old.parts.getOrDefault(name, NONE),
                                            now.isMap ? path + "[" + brief(name) + "]" : path + "." + name,
                                            filter));
        } else if (this instanceof Items now && before instanceof Items old) {
            List<String> removed = surplus(old.items, now.items);
            List<String> added = surplus(now.items, old.items);
            String difference = signed(" −", removed) + signed(" +", added);
            return Stream.of(
                    new Change(
                            path,
                            difference.isEmpty() ? "reordered to " + brief(text()) : difference.strip(),
                            true,
                            removed,
                            added));
        }
        return Stream.of(
                new Change(
                        path,
                        brief(before.text()) + " → " + brief(text()),
                        false,
                        before == NONE ? List.of() : List.of(before.text()),
                        this == NONE ? List.of() : List.of(text())));
    }

    /** The items that the first list has more often than the second. */
    private static List<String> surplus(List<String> items, List<String> others) {
        Map<String, Integer> counts = new HashMap<>();
        others.forEach(item -> counts.merge(item, 1, Integer::sum));
        return items.stream().filter(item -> counts.merge(item, -1, Integer::sum) < 0).toList();
    }

    /** The items behind a sign; empty if there are none. */
    private static String signed(String sign, List<String> items) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        items.forEach(item -> counts.merge(item, 1, Integer::sum));
        return items.isEmpty()
                ? ""
                : sign
                        + brief(
                                counts.entrySet().stream()
                                        .map(each -> repeated(each.getKey(), each.getValue()))
                                        .collect(Collectors.joining(",")));
    }

    private static String repeated(String item, int count) {
        return count < MIN_COUNTED_REPEATS
                ? String.join(",", Collections.nCopies(count, item))
                : item + " (" + count + "×)";
    }

    /** A value as a change shows it. */
    static String brief(String text) {
        return Printable.text(Printable.shortened(text, MAX_FIELD_LENGTH));
    }
}

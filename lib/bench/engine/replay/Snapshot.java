package bench.engine.replay;

import module java.base;
import bench.base.text.Printable;

/** A copy of a value in a script, as a tree of texts. {@link SnapshotReader} makes it. */
public sealed interface Snapshot {

    /** The longest text of a value in a change, and in a list of all fields. */
    int MAX_FIELD_LENGTH = 200;

    /** Fewer equal items are shorter without a count. */
    int MIN_COUNTED_REPEATS = 3;

    record Scalar(String text) implements Snapshot { }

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
            return parts.entrySet().stream().map(part -> part.getKey() + ":" + part.getValue().text())
                    .collect(Collectors.joining(",", "{", "}"));
        }
    }

    /** @param subject the path of a value, such as {@code n0.pending["n1"]} */
    record Change(String subject, String difference) {

        /** Whether one path is the other, or a part of it. */
        boolean overlaps(String path) {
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

    /** How this differs from an earlier value at the same path, such as {@code seen: +7} or {@code term: 1 → 2}. */
    default Stream<Change> changesSince(Snapshot before, String path) {
        if (equals(before)) {
            return Stream.empty();
        } else if (this instanceof Parts now && before instanceof Parts old) {
            Snapshot none = new Scalar("none");
            return Stream.concat(old.parts.keySet().stream(), now.parts.keySet().stream()).distinct()
                    .flatMap(name -> now.parts.getOrDefault(name, none).changesSince(old.parts.getOrDefault(name, none),
                            now.isMap ? path + "[" + brief(name) + "]" : path + "." + name));
        } else if (this instanceof Items now && before instanceof Items old) {
            String difference = surplus(" −", old.items, now.items) + surplus(" +", now.items, old.items);
            return Stream.of(new Change(path, difference.isEmpty() ? "reordered to " + brief(text())
                    : difference.strip()));
        }
        return Stream.of(new Change(path, brief(before.text()) + " → " + brief(text())));
    }

    /** The items that the first list has more often than the second, behind a sign; empty if there are none. */
    private static String surplus(String sign, List<String> items, List<String> others) {
        Map<String, Integer> counts = new HashMap<>();
        others.forEach(item -> counts.merge(item, 1, Integer::sum));
        Map<String, Integer> surplus = new LinkedHashMap<>();
        items.stream().filter(item -> counts.merge(item, -1, Integer::sum) < 0)
                .forEach(item -> surplus.merge(item, 1, Integer::sum));
        return surplus.isEmpty() ? "" : sign + brief(surplus.entrySet().stream()
                .map(each -> repeated(each.getKey(), each.getValue())).collect(Collectors.joining(",")));
    }

    private static String repeated(String item, int count) {
        return count < MIN_COUNTED_REPEATS ? String.join(",", Collections.nCopies(count, item))
                : item + " (" + count + "×)";
    }

    private static String brief(String text) {
        return Printable.text(Printable.shortened(text, MAX_FIELD_LENGTH));
    }
}

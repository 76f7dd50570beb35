package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/** Formats values and errors for the messages of several checkers. */
public final class Phrases {

    private static final int LONGEST = 120;
    private static final int LONGEST_TEXT = 200;
    private static final int MOST_NODES = 6;
    private static final int MOST_VALUES = 3;

    /** Lists, objects, quoted texts and words: those that hold a digit are values, but a place in a file is none. */
    private static final Pattern PART = Pattern.compile("\\[[^\\[\\]]*]|\\{[^{}]*}|\"[^\"]*\"|`[^`']*[`']"
            + "|(?<!\\w)'[^']*'|[\\w./-]+\\.[a-z]+:\\d+(?::\\d+)?|[\\w.:+-]+");
    private static final Pattern VALUE = Pattern.compile("[\\[{].*|(?![\\w./-]+\\.[a-z]+:\\d).*\\d.*", Pattern.DOTALL);
    private static final String ANY = "…";

    private Phrases() {
    }

    /** A value as JSON. Long text, such as the elements of a set, is cut. */
    public static String brief(Object value) {
        String text = Json.write(value);
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }

    /** Text from a node, without quotes, on one line and not too long. */
    public static String plain(Object text) {
        if (!(text instanceof String whole)) {
            return brief(text);
        }
        String quoted = Json.write(whole.length() <= LONGEST_TEXT ? whole : whole.substring(0, LONGEST_TEXT) + "…");
        return quoted.substring(1, quoted.length() - 1).replace("\\\"", "\"");
    }

    /**
     * What each node has, such as {@code n0 has 2, n1 has null}. Many nodes are grouped by what they have, and only the
     * first few values are named.
     */
    public static String holdings(Map<String, String> values) {
        if (values.size() <= MOST_NODES) {
            return values.entrySet().stream().map(each -> each.getKey() + " has " + each.getValue())
                    .collect(Collectors.joining(", "));
        }
        Map<String, List<String>> nodes = values.keySet().stream()
                .collect(Collectors.groupingBy(values::get, LinkedHashMap::new, Collectors.toList()));
        return nodes.entrySet().stream().limit(MOST_VALUES).map(each -> "%s %s %s".formatted(
                        Nouns.list(each.getValue()), each.getValue().size() == 1 ? "has" : "have", each.getKey()))
                .collect(Collectors.joining("; ")) + (nodes.size() > MOST_VALUES ? "; others have other values" : "");
    }

    /** The text without the values in it: {@code no key 7} and {@code no key 12} are one error. */
    public static String withoutValues(Object text) {
        String before;
        String rest = String.valueOf(text);
        do { // a list may hold others
            before = rest;
            rest = PART.matcher(before).replaceAll(part -> VALUE.matcher(part.group()).matches() ? ANY
                    : Matcher.quoteReplacement(part.group()));
        } while (!rest.equals(before));
        return rest.replaceAll(ANY + "(?:[\\s,;]*" + ANY + ")+", ANY);
    }

    /** The type of an operation's first request. A node never sees Kafka's {@code assign} under that name. */
    public static String requestType(Op op) {
        return op.f().equals("assign") ? "list_committed_offsets" : op.f();
    }

    /** Why an operation did not succeed, as a clause to append to its name; empty if the reason is unknown. */
    public static String because(Op op) {
        return because(op.error());
    }

    public static String because(OpError failure) {
        return switch (failure) {
            case null -> "";
            case OpError.Timeout _ -> ", which got no answer in time";
            case OpError.Malformed(String reason) -> ", which got a malformed reply: " + plain(reason);
            case OpError.Reply reply -> ", which got " + describe(reply);
            case OpError.Other(Object error) -> ", which ended with " + brief(error);
        };
    }

    /** An error by its code and its text, such as {@code error 20: no such key}. */
    public static String describe(OpError.Reply error) {
        return (error.code() == OpError.UNKNOWN_CODE ? "an error without a numeric code that Maelstrom knows"
                : "error " + error.code()) + (error.text().isEmpty() ? "" : ": " + plain(error.text()));
    }

    /** A remark if both differ only in their type; otherwise empty. To Maelstrom, {@code "1"} is not 1. */
    public static String difference(Object expected, Object actual) {
        if (!looksLike(expected, actual)) {
            return "";
        }
        return " (the same value, but %s instead of %s)".formatted(typeOf(actual), typeOf(expected));
    }

    /** The first candidate that differs from the value only in its type; null if there is none. */
    public static Object lookalike(Object value, Collection<?> candidates) {
        return candidates.stream().filter(candidate -> looksLike(value, candidate)).findFirst().orElse(null);
    }

    private static boolean looksLike(Object a, Object b) {
        return a != null && b != null && !a.equals(b) && bare(a).equals(bare(b));
    }

    private static String bare(Object value) {
        String text = value instanceof String string ? string : Json.write(value);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    /** What a person calls the type of a value that is not null. */
    public static String typeOf(Object value) {
        return switch (value) {
            case String _ -> "a text";
            case Double _ -> "a number with a fraction";
            case Number _ -> "a whole number";
            case Boolean _ -> "a boolean";
            case List<?> _ -> "a list";
            case Map<?, ?> _ -> "an object";
            default -> "null";
        };
    }
}

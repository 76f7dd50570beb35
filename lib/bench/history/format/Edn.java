package bench.history.format;

import module java.base;
import bench.history.Op;
import bench.history.OpError;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;

/** Writes and reads plain values as EDN, Clojure's notation, which Jepsen's tools use. */
public final class Edn {

    /** The width of the page on which Jepsen prints a large value. */
    private static final int WIDTH = 70;

    /** A stored file wraps a node's values in further ones, so it may exceed the limits on input. */
    private static final StreamReadConstraints NO_LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(Integer.MAX_VALUE).maxNumberLength(Integer.MAX_VALUE).build();

    private Edn() {
    }

    public static String write(Object value) {
        StringBuilder out = new StringBuilder();
        write(value, out);
        return out.toString();
    }

    /** A value as Jepsen prints one for people: what does not fit on a line has a line for each of its parts. */
    public static String print(Object value) {
        StringBuilder out = new StringBuilder();
        print(value, 0, out);
        return out.toString();
    }

    private static void print(Object value, int column, StringBuilder out) {
        String line = write(value);
        String indent = "\n" + " ".repeat(column + 1);
        switch (value) {
            case Map<?, ?> map when column + line.length() >= WIDTH ->
                    join("{", map.entrySet(), "," + indent, "}", out, entry -> {
                        String key = write(entry.getKey());
                        out.append(key).append(' ');
                        print(entry.getValue(), column + key.length() + 2, out);
                    });
            case Collection<?> items when column + line.length() >= WIDTH ->
                    join("[", items, indent, "]", out, item -> print(item, column + 1, out));
            case OpError error -> print(error.value(), column, out);
            case null, default -> out.append(line);
        }
    }

    /** One operation as a line of {@code history.edn}. */
    public static String write(Op op) {
        return append(op, new StringBuilder()).toString();
    }

    /** Appends one operation as {@link #write(Op)} writes it. */
    private static StringBuilder append(Op op, StringBuilder out) {
        out.append("{:index ").append(op.index()).append(", :time ").append(op.time())
                .append(", :type :").append(op.type().label()).append(", :process ");
        (op.isClient() ? out.append(op.process()) : out.append(":nemesis"))
                .append(", :f :").append(op.f()).append(", :value ");
        write(op.value(), out);
        if (op.error() != null) {
            out.append(", :error ");
            write(op.error(), out);
        }
        op.flags().forEach(flag -> out.append(", :").append(flag).append(" true"));
        return out.append('}');
    }

    private static void write(Object value, StringBuilder out) {
        if (value instanceof Long number) { // the most frequent values are not worth a switch
            out.append(number.longValue());
        } else if (value instanceof Keyword keyword) {
            out.append(':').append(keyword.name());
        } else if (value instanceof List<?> items) {
            out.append('[');
            for (int i = 0, size = items.size(); i < size; i++) {
                write(items.get(i), i == 0 ? out : out.append(' '));
            }
            out.append(']');
        } else {
            writeOther(value, out);
        }
    }

    private static void writeOther(Object value, StringBuilder out) {
        switch (value) {
            case null -> out.append("nil");
            case String text -> out.append(Json.write(text));
            case Map<?, ?> map -> join("{", map.entrySet(), ", ", "}", out, entry -> {
                write(entry.getKey(), out);
                out.append(' ');
                write(entry.getValue(), out);
            });
            case Collection<?> items -> write(new ArrayList<>(items), out);
            case Op op -> append(op, out);
            case OpError error -> write(error.value(), out);
            case Double number when number.isInfinite() -> out.append(number > 0 ? "##Inf" : "##-Inf");
            default -> out.append(value); // numbers and booleans print as EDN already
        }
    }

    private static <T> void join(String start, Collection<T> items, String separator, String end, StringBuilder out,
                                 Consumer<T> write) {
        String before = start;
        for (T item : items) {
            out.append(before);
            write.accept(item);
            before = separator;
        }
        out.append(items.isEmpty() ? start + end : end);
    }

    /** The value that the text consists of. Throws an {@link IllegalArgumentException} if it is not exactly one. */
    public static Object read(String text) {
        return read(text, NO_LIMITS);
    }

    /** Reads a value that a user has written. Also throws if the value exceeds the {@link InputLimits}. */
    public static Object readWithinLimits(String text) {
        try {
            return read(text, InputLimits.CONSTRAINTS);
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException(InputLimits.describe(e), e);
        }
    }

    private static Object read(String text, StreamReadConstraints limits) {
        Reader reader = new Reader(text, limits);
        Object value = reader.value();
        reader.skipDiscarded();
        if (!text.substring(reader.at).replace(',', ' ').isBlank()) {
            throw new IllegalArgumentException("there is more than one EDN value");
        }
        return value;
    }

    /**
     * Reads values as Jepsen writes them: numbers become Long, BigInteger, Double or BigDecimal; vectors and lists
     * become List, maps Map, sets Set; tags (such as {@code #jepsen.history.Op}) are skipped, and so is the value after
     * {@code #_}.
     */
    private static final class Reader {

        /** A bracket, a string or a word, such as a number or a tag. To EDN, commas are white space. */
        private static final Pattern TOKEN = Pattern.compile(
                "[\\s,]*+(#?\\{|[\\[(\\])}]|\"(?:[^\\\\\"]|\\\\.)*+\"|[^\\s,\\[(\\])}{\"]++)", Pattern.DOTALL);
        private static final Pattern DISCARD = Pattern.compile("[\\s,]*+#_");
        private static final Pattern ESCAPED = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))", Pattern.DOTALL);
        private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9].*");
        private static final Pattern WHOLE_NUMBER = Pattern.compile("[+-]?[0-9]+N?");

        private final String text;
        private final Matcher matcher;
        private final Matcher discard;
        private final StreamReadConstraints limits;
        private int at;
        private int depth;

        Reader(String text, StreamReadConstraints limits) {
            this.text = text;
            this.limits = limits;
            this.matcher = TOKEN.matcher(text);
            this.discard = DISCARD.matcher(text);
        }

        private void skipDiscarded() {
            while (discard.region(at, text.length()).lookingAt()) {
                at = discard.end();
                nested(this::value);
            }
        }

        private String token() {
            skipDiscarded();
            if (!matcher.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException("the EDN text ends in the middle of a value");
            }
            at = matcher.end();
            return matcher.group(1);
        }

        private Object value() {
            return value(token());
        }

        private Object value(String token) {
            return switch (token) {
                case "{" -> nested(this::map);
                case "[" -> nested(() -> list("]"));
                case "(" -> nested(() -> list(")"));
                case "#{" -> nested(() -> new LinkedHashSet<>(list("}")));
                case "}", "]", ")" -> throw new IllegalArgumentException("no EDN value at position " + (at - 1));
                case "##Inf" -> Double.POSITIVE_INFINITY;
                case "##-Inf" -> Double.NEGATIVE_INFINITY;
                case "##NaN" -> Double.NaN;
                default -> switch (token.charAt(0)) {
                    case '"' -> string(token);
                    case '#' -> nested(this::value);
                    default -> atom(token);
                };
            };
        }

        /** Reads something one level deeper. */
        private Object nested(Supplier<Object> reader) {
            limits.validateNestingDepth(++depth);
            Object value = reader.get();
            depth--;
            return value;
        }

        private Map<Object, Object> map() {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (String token = token(); !token.equals("}"); token = token()) {
                Object key = value(token);
                at += key instanceof String && text.startsWith(":", at) ? 1 : 0; // JSON, as people paste it
                map.put(key, value());
            }
            return map;
        }

        private List<Object> list(String end) {
            List<Object> list = new ArrayList<>();
            for (String token = token(); !token.equals(end); token = token()) {
                list.add(value(token));
            }
            return list;
        }

        private static String string(String quoted) {
            return ESCAPED.matcher(quoted.substring(1, quoted.length() - 1)).replaceAll(escape ->
                    Matcher.quoteReplacement(escape.group(1) == null ? unescaped(escape.group(2))
                            : Character.toString(Integer.parseInt(escape.group(1), 16))));
        }

        private static String unescaped(String letter) {
            return switch (letter) {
                case "n" -> "\n";
                case "r" -> "\r";
                case "t" -> "\t";
                case "b" -> "\b";
                case "f" -> "\f";
                default -> letter;
            };
        }

        private Object atom(String word) {
            return switch (word) {
                case "nil", "null" -> null; // the second is JSON's
                case "true" -> true;
                case "false" -> false;
                default -> word.startsWith(":") ? Keyword.of(word.substring(1))
                        : NUMBER.matcher(word).matches() ? number(word) : word;
            };
        }

        private Number number(String word) {
            limits.validateIntegerLength((int) word.chars().filter(Character::isDigit).count());
            if (word.startsWith("0x")) { // Clojure prints a Java object with its hash: #object[Process 0x5e2d "…"]
                return Long.decode(word);
            }
            if (word.endsWith("M")) {
                return new BigDecimal(word.substring(0, word.length() - 1));
            }
            if (WHOLE_NUMBER.matcher(word).matches()) {
                BigInteger whole = new BigInteger(word.replace("N", ""));
                return whole.bitLength() < Long.SIZE ? (Number) whole.longValue() : whole;
            }
            if (word.contains("/")) { // a fraction, which Clojure's division may produce
                String[] parts = word.split("/");
                return new BigDecimal(parts[0]).doubleValue() / new BigDecimal(parts[1]).doubleValue();
            }
            return Double.valueOf(word);
        }
    }
}

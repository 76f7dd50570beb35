package bench.engine.jepsen;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * Reads the history of a run from {@code history.edn}, written by Jepsen or by the bench. It translates Maelstrom's
 * errors into those of the bench, so that one story explains both.
 */
public final class JepsenHistory {

    private static final Map<String, Integer> CODES = Map.ofEntries(
            Map.entry("timeout", 0),
            Map.entry("node-not-found", 1),
            Map.entry("not-supported", 10),
            Map.entry("temporarily-unavailable", 11),
            Map.entry("malformed-request", 12),
            Map.entry("crash", 13),
            Map.entry("abort", 14),
            Map.entry("key-does-not-exist", 20),
            Map.entry("key-already-exists", 21),
            Map.entry("precondition-failed", 22),
            Map.entry("txn-conflict", 30));

    /** Maelstrom also says what it had asked and what form it expected. */
    private static final Pattern MALFORMED = Pattern.compile(
            "(?s).*Malformed RPC response\\..* but instead received\\s+(.*?)\\s+"
                    + "This is malformed because:\\s+(.*?)\\s+See doc/protocol\\.md.*");

    private JepsenHistory() {
    }

    public static History read(Path file) throws IOException {
        return new History(Files.readAllLines(file).stream().filter(line -> !line.isBlank()).map(JepsenHistory::op)
                .toList());
    }

    private static Op op(String line) {
        EdnMap op = EdnMap.of(Edn.read(line));
        List<String> flags = Op.FLAGS.stream().filter(flag -> op.get(flag, Boolean.class).orElse(false)).toList();
        int process = op.get("process", Long.class).map(Math::toIntExact).orElse(Op.NEMESIS);
        return new Op(Math.toIntExact(required(op, "index", Long.class)), required(op, "time", Long.class),
                Op.Type.valueOf(required(op, "type", Keyword.class).name().toUpperCase(Locale.ROOT)), process,
                required(op, "f", Keyword.class).name(), op.get("value"), error(op.get("error")), flags);
    }

    private static <T> T required(EdnMap op, String name, Class<T> type) {
        return op.get(name, type).orElseThrow(() -> new IllegalArgumentException("an operation has no :" + name));
    }

    private static OpError error(Object error) {
        return switch (error) {
            case Keyword timeout -> OpError.of(timeout.name());
            case List<?> nameAndText when nameAndText.getFirst() instanceof Keyword name ->
                    new OpError.Reply(CODES.getOrDefault(name.name(), OpError.UNKNOWN_CODE),
                            Objects.toString(nameAndText.get(1), ""));
            case String text when MALFORMED.matcher(text) instanceof Matcher parts && parts.matches() ->
                    new OpError.Malformed(onOneLine(parts.group(2)) + ", but the reply is "
                            + onOneLine(parts.group(1)));
            case null, default -> OpError.of(error);
        };
    }

    private static String onOneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }
}

package bench.report.explain.mistake;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/**
 * Says that a number has arrived as a string, because it was the key of a {@code Map<Object, …>} in a message.
 *
 * <p>The run must show each stage. A node has the number as a key in its fields, as in {@code n0.store[0]}. A server's
 * message has the key {@code "0"}. And its receiver stores that string as a key, or fails to cast it to a number.
 *
 * <p>A program may also mean to use strings. It does not if one map has the key in both forms, or if the message's
 * record declares its keys as {@code Object}.
 */
public final class MapKeyNote {

    private static final String FACT = "The map key %s arrived at %s as the string \"%s\", which is a different key.";

    private static final String ADVICE =
            "JSON keys are strings. In the message, declare Map<Integer, …> or Map<Long, …>, not Map<Object, …>.";

    private static final Pattern FAILED_CAST =
            Pattern.compile("String cannot be cast to (class )?(java\\.lang\\.)?(Integer|Long|Number)");

    /** Matches the header of a record. */
    private static final Pattern RECORD = Pattern.compile("\\brecord\\s+\\w+\\s*\\([^()]*\\)");

    /** Matches a component whose type is or contains a map with keys of any type. */
    private static final Pattern UNTYPED_MAP =
            Pattern.compile("Map\\s*<\\s*(?:Object|\\?)\\s*,.*?>\\s+(?<name>\\w+)\\s*[,)]", Pattern.DOTALL);

    private final Run run;

    /** The fields of messages that the program declares with a {@code Map<Object, …>}. */
    private final Set<String> untypedFields = new HashSet<>();

    /** The keys that any node has set as numbers. */
    private final Set<NumericKey> numberKeys = new LinkedHashSet<>();

    /** By the id of a message that was handled, the keys that its receiver has then set as strings. */
    private final Map<Long, List<NumericKey>> stringKeysByMessage = new HashMap<>();

    /**
     * Collects the evidence of a replay.
     *
     * @param sources the text of each of the program's source files
     */
    public MapKeyNote(Run run, List<Turn> turns, List<String> sources) {
        this.run = run;
        turns.forEach(this::noteKeys);
        sources.forEach(this::noteUntypedFields);
    }

    private void noteKeys(Turn turn) {
        List<NumericKey> keys =
                turn.effects().stream()
                        .flatMap(effect -> effect.change().stream())
                        .flatMap(change -> NumericKey.allIn(change).stream())
                        .toList();
        keys.stream().filter(key -> !key.isString()).forEach(numberKeys::add);
        if (turn.message().isPresent()) {
            List<NumericKey> stringKeys =
                    stringKeysByMessage.computeIfAbsent(turn.message().getAsLong(), _ -> new ArrayList<>());
            keys.stream().filter(NumericKey::isString).forEach(stringKeys::add);
        }
    }

    private void noteUntypedFields(String source) {
        for (MatchResult header : RECORD.matcher(source).results().toList()) {
            UNTYPED_MAP.matcher(header.group()).results().forEach(map -> untypedFields.add(map.group("name")));
        }
    }

    /** Returns the note on a failure, or no lines if the run shows no such conversion. */
    public List<String> linesFor(Explanation failure) {
        if (numberKeys.isEmpty()) {
            return List.of();
        }
        boolean hasCastFailed = FAILED_CAST.matcher(String.join("\n", failure.text())).find();
        List<String> lines = new ArrayList<>();
        run.replay((_, event) -> {
            if (lines.isEmpty() && event instanceof Event.Send send && isHandledServerMessage(send)) {
                Optional<String> key = convertedKey(send, hasCastFailed);
                key.ifPresent(digits -> lines.addAll(List.of(FACT.formatted(digits, send.dest(), digits), ADVICE)));
            }
        });
        return lines;
    }

    private boolean isHandledServerMessage(Event.Send send) {
        return Message.isBetweenServers(send.src(), send.dest()) && stringKeysByMessage.containsKey(send.id());
    }

    /** Returns the digits of a number that this message has turned into a string. */
    private Optional<String> convertedKey(Event.Send send, boolean hasCastFailed) {
        List<NumericKey> storedKeys = stringKeysByMessage.get(send.id());
        if (storedKeys.isEmpty() && !hasCastFailed) {
            return Optional.empty();
        }
        JsonNode body = Json.tree(send.body());
        for (NumericKey number : numberKeys) {
            String digits = number.digits();
            boolean isInSameMap = storedKeys.contains(number.asString()) && body.findValue(digits) != null;
            boolean isUsed = hasCastFailed || storedKeys.stream().anyMatch(key -> key.digits().equals(digits));
            if (isInSameMap || (isUsed && isKeyOfUntypedMap(digits, body))) {
                return Optional.of(digits);
            }
        }
        return Optional.empty();
    }

    private boolean isKeyOfUntypedMap(String digits, JsonNode body) {
        return untypedFields.stream()
                .flatMap(field -> body.findValues(field).stream())
                .anyMatch(map -> map.findValue(digits) != null);
    }
}

package bench.report.explain.mistake;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.history.format.Json;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/**
 * Says that a number has arrived as a string, because it was the key of a {@code Map<Object, …>} in a message.
 *
 * <p>The run must show both forms. A node has the number as a key in its fields, as in {@code n0.store[0]}, or has got
 * it from a client. And a node receives the key {@code "0"} from a peer or a service, in a map that it declares so.
 *
 * <p>A program that converts between numbers and strings may mean to use strings. It gets the note only if it has the
 * number as a key in its fields, and the receiver stores the string as a key or fails to cast it. If one map has the
 * key in both forms, the declaration does not matter.
 */
public final class MapKeyNote {

    private static final String FACT = "The map key %s arrived at %s as the string \"%s\", which is a different key.";

    /** An Integer does not equal a Long, and a replay shows both alike. So the advice says how to choose. */
    private static final List<String> ADVICE =
            List.of(
                    "JSON keys are strings. Replace Map<Object, …> with the type that the key had when it was sent:",
                    "Map<Integer, …> for an int or a number from a List<Object>, and Map<Long, …> only for a long.");

    private static final Pattern FAILED_CAST =
            Pattern.compile("String cannot be cast to (class )?(java\\.lang\\.)?(Integer|Long|Number)");

    /** Matches the header of a record. */
    private static final Pattern RECORD = Pattern.compile("\\brecord\\s+\\w+\\s*\\([^()]*\\)");

    /** Matches the start of the type of a map with keys of any type. */
    private static final String UNTYPED = "Map\\s*<\\s*(?:Object|\\?)\\s*,";

    /** Matches a component whose type is or contains a map with keys of any type. */
    private static final Pattern UNTYPED_MAP =
            Pattern.compile(UNTYPED + ".*?>\\s+(?<name>\\w+)\\s*[,)]", Pattern.DOTALL);

    /** Matches a statement that reads a map with keys of any type from a key-value service. */
    private static final Pattern UNTYPED_READ =
            Pattern.compile(UNTYPED + "[^;{]*\\.read(Or)?\\(|\\.read(Or)?\\([^;]*" + UNTYPED);

    /** Matches the usual ways to turn a number into a string, or back. */
    private static final Pattern CONVERSION =
            Pattern.compile("\\b(parseInt|parseLong|valueOf|toString)\\b|\"\"\\s*\\+|\\+\\s*\"\"");

    private final Run run;

    private final boolean convertsKeys;

    /** The fields of messages that the program declares with a {@code Map<Object, …>}. */
    private final Set<String> untypedFields = new TreeSet<>();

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
        this.convertsKeys = sources.stream().anyMatch(source -> CONVERSION.matcher(source).find());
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
        if (UNTYPED_READ.matcher(source).find()) {
            untypedFields.add("value"); // of the service's read_ok
        }
    }

    /** Returns the note on a failure, or no lines if the run shows no such conversion. */
    public List<String> linesFor(Explanation failure) {
        if (numberKeys.isEmpty() && untypedFields.isEmpty()) {
            return List.of();
        }
        boolean hasCastFailed = FAILED_CAST.matcher(String.join("\n", failure.text())).find();
        ClientNumbers clientNumbers = new ClientNumbers();
        List<String> lines = new ArrayList<>();
        run.replay((_, event) -> {
            if (!lines.isEmpty() || !(event instanceof Event.Send send)) {
                return;
            }
            if (run.graph.get(send.id()).isClientRequest()) {
                clientNumbers.addRequest(Json.tree(send.body()));
            } else if (stringKeysByMessage.containsKey(send.id())) {
                convertedKey(send, clientNumbers, hasCastFailed)
                        .ifPresent(digits -> {
                            lines.add(FACT.formatted(digits, send.dest(), digits));
                            lines.addAll(ADVICE);
                        });
            }
        });
        return lines;
    }

    /** Returns the digits of a number that this message has turned into a string. */
    private Optional<String> convertedKey(Event.Send send, ClientNumbers clientNumbers, boolean hasCastFailed) {
        List<NumericKey> storedKeys = stringKeysByMessage.get(send.id());
        JsonNode body = Json.tree(send.body());
        Set<String> untypedKeys = new LinkedHashSet<>();
        untypedFields.forEach(field -> body.findValues(field).forEach(map -> collectKeys(map, untypedKeys)));

        for (NumericKey number : numberKeys) {
            String digits = number.digits();
            boolean isInSameMap = storedKeys.contains(number.asString()) && body.findValue(digits) != null;
            boolean isUsedAsString =
                    !convertsKeys || hasCastFailed || storedKeys.stream().anyMatch(key -> key.digits().equals(digits));
            if (isInSameMap || (isUsedAsString && untypedKeys.contains(digits))) {
                return Optional.of(digits);
            }
        }
        return convertsKeys ? Optional.empty() : untypedKeys.stream().filter(clientNumbers::contains).findFirst();
    }

    private static void collectKeys(JsonNode value, Set<String> keys) {
        keys.addAll(value.propertyNames());
        value.forEach(part -> collectKeys(part, keys));
    }
}

package bench.report.explain.mistake;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/**
 * Says that a number has arrived as a string, because it was the key of a {@code Map<Object, …>} in a message.
 *
 * <p>The run must show the key in both forms. First, a node has the number as a key in its fields, as in
 * {@code n0.store[0]}, or has got the number from a client. Second, a node receives the key {@code "0"} from a peer or
 * a service, in a map that it declares as a {@code Map<Object, …>}. If one map ends up with the key in both forms, the
 * declaration does not matter.
 *
 * <p>A program that converts between numbers and strings may mean to use strings. It gets the note only if it has the
 * number as a key in its fields, and the receiver stores the string as a key or fails to cast it.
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

    private final Run run;
    private final MapDeclarations declarations;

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
        this.declarations = MapDeclarations.findIn(sources);
        turns.forEach(this::noteKeys);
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

    /** Returns the note on a failure, or no lines if the run shows no such conversion. */
    public List<String> linesFor(Explanation failure) {
        if (numberKeys.isEmpty() && declarations.untypedFields().isEmpty()) {
            return List.of();
        }
        boolean hasCastFailed = FAILED_CAST.matcher(String.join("\n", failure.text())).find();
        Optional<String> fact = run.replay(new FirstConvertedKey(hasCastFailed)).description;
        if (fact.isEmpty()) {
            return List.of();
        }
        return Stream.concat(fact.stream(), ADVICE.stream()).toList();
    }

    /** Finds the first message that has turned a number into a string. */
    private final class FirstConvertedKey implements Journal {
        private final boolean hasCastFailed;
        private final ClientNumbers clientNumbers = new ClientNumbers();
        private Optional<String> description = Optional.empty();

        FirstConvertedKey(boolean hasCastFailed) {
            this.hasCastFailed = hasCastFailed;
        }

        @Override
        public void record(long nanos, Event event) {
            if (description.isPresent() || !(event instanceof Event.Send send)) {
                return;
            }
            if (run.graph.get(send.id()).isClientRequest()) {
                clientNumbers.addRequest(Json.tree(send.body()));
            } else if (stringKeysByMessage.containsKey(send.id())) {
                description = convertedKey(send).map(digits -> FACT.formatted(digits, send.dest(), digits));
            }
        }

        /** Returns the digits of a number that this message has turned into a string. */
        private Optional<String> convertedKey(Event.Send send) {
            List<NumericKey> storedStringKeys = stringKeysByMessage.get(send.id());
            JsonNode body = Json.tree(send.body());
            Set<String> untypedKeys = declarations.untypedKeysIn(body);

            for (NumericKey number : numberKeys) {
                String digits = number.digits();
                boolean isInOneMapInBothForms = storedStringKeys.contains(number.asString());
                if (isInOneMapInBothForms && body.findValue(digits) != null) {
                    return Optional.of(digits);
                }
                if (untypedKeys.contains(digits) && !mayBeConvertedBack(digits, storedStringKeys)) {
                    return Optional.of(digits);
                }
            }

            // The number may also be a key of a map that is in no field, such as a local variable.
            if (declarations.convertsKeys()) {
                return Optional.empty();
            }
            return untypedKeys.stream().filter(clientNumbers::wasSentOnlyAsNumber).findFirst();
        }

        /** Whether the receiver of a string key may have turned it into a number again. */
        private boolean mayBeConvertedBack(String digits, List<NumericKey> storedStringKeys) {
            boolean isStoredAsString = storedStringKeys.stream().anyMatch(key -> key.digits().equals(digits));
            return declarations.convertsKeys() && !hasCastFailed && !isStoredAsString;
        }
    }
}

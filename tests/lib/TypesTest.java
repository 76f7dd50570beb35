import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.type.TypeReference;

/** What the helper reads from a store or a message has the types that the script means. */
@Tag("quick")
class TypesTest {

    private record Ping() {}

    private record Pair(long a) {}

    private record Box<T>(Set<T> set) {}

    private record Poll(long offset, Optional<String> key, OptionalLong limit) {}

    private interface Call extends Function<Maelstrom.Kv, Object> {}

    private final List<Object> results = new ArrayList<>();

    private HandHeldNode call(String stored, Call call) {
        HandHeldNode node = HandHeldNode.started(n -> n.hear(Ping.class, (_, _) -> results.add(call.apply(n.linKv()))));
        node.receive("n1", "{'type': 'ping'}");
        node.sent();
        node.receive(
                "lin-kv",
                stored == null
                        ? "{'type': 'error', 'in_reply_to': 1, 'code': 20}"
                        : "{'type': 'read_ok', 'in_reply_to': 1, 'value': " + stored + "}");
        return node;
    }

    private static <T> UnaryOperator<T> changing(Consumer<T> change) {
        return value -> {
            change.accept(value);
            return value;
        };
    }

    @Test
    void aReadWithATypeNeedsNoDefault() {
        assertEquals("", call("7", store -> store.readOr("k", null, Long.class)).logged());
        call(null, store -> store.readOr("k", null, Long.class));
        call("{'7': [1]}", store -> store.readOr("k", Map.of(), new TypeReference<Map<Long, Set<Long>>>() {}));
        call("7", store -> store.<Long>readOr("k", null));
        assertEquals(Arrays.asList(7L, null, Map.of(7L, Set.of(1L)), 7L), results);
    }

    static Stream<Arguments> updates() {
        return Stream.of(
                arguments(
                        "[1,2]",
                        "[1,2]",
                        (Call)
                                store ->
                                        store.update(
                                                "k",
                                                Set.of(),
                                                new TypeReference<Set<Long>>() {},
                                                changing(set -> set.add(1L)))),
                arguments("7", "8", (Call) store -> store.update("k", null, Long.class, old -> old + 1)),
                arguments("7", "8", (Call) store -> store.<Long>update("k", null, old -> old + 1)),
                arguments(
                        "[1]",
                        "[1,1]",
                        (Call) store -> store.update("k", new ArrayList<Long>(), changing(list -> list.add(1L)))),
                arguments(
                        "[1,2]",
                        "[1,2]",
                        (Call) store -> store.update("k", new HashSet<Integer>(), changing(set -> set.add(1)))),
                arguments(
                        "[1,2]",
                        "[2]",
                        (Call) store -> store.update("k", new HashSet<Integer>(), changing(set -> set.remove(1)))),
                arguments(
                        "[1,2]",
                        "[1,2]",
                        (Call)
                                store ->
                                        store.update(
                                                "k",
                                                new HashSet<Integer>(),
                                                changing(set -> set.retainAll(Set.of(1, 2))))),
                arguments(
                        "{'a': 5}",
                        "{'a': 5}",
                        (Call)
                                store ->
                                        store.update(
                                                "k",
                                                new HashMap<String, Integer>(),
                                                changing(map -> map.merge("a", 3, Math::max)))),
                arguments(
                        "[{'a': 1}]",
                        "[{'a': 1}, {'a': 2}]",
                        (Call)
                                store ->
                                        store.update(
                                                "k", new ArrayList<Pair>(), changing(list -> list.add(new Pair(2))))));
    }

    @ParameterizedTest
    @MethodSource("updates")
    void anUpdateStoresWhatTheChangeMeans(String stored, String expected, Call update) {
        String cas = call(stored, update).sent().getFirst().replace(" ", "");
        assertTrue(cas.contains("'to':" + expected.replace(" ", "") + ","), cas);
    }

    @Test
    void anUpdateWithATypeReturnsTheNewValue() {
        String stored = "{'type': 'cas_ok', 'in_reply_to': 2}";
        call("7", store -> store.update("k", 0L, Long.class, old -> old + 1)).receive("lin-kv", stored);
        call(null, store -> store.update("k", List.of(1L), new TypeReference<List<Long>>() {}, list -> list))
                .receive("lin-kv", stored);
        assertEquals(List.of(8L, List.of(1L)), results);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'a': 1}     | true
                    {'a': ['b']} | true
                    {'7': 'b'}   | true
                    {'a': 'b'}   | false
                    {}           | false
                    """)
    void aBareMapIsAMistakeUnlessItHoldsOnlyText(String stored, boolean isMistake) {
        String logged = call(stored, store -> store.readOr("k", new HashMap<>())).logged();
        assertEquals(isMistake, logged.contains("does not tell the stored types"), logged);
    }

    @Test
    void anItemThatWouldBeThereTwiceIsNotStored() {
        Map<String, Call> calls =
                Map.of(
                        "[{'a': 1}]",
                                store -> store.update("k", new HashSet<Pair>(), changing(set -> set.add(new Pair(1)))),
                        "{'7': 1}",
                                store ->
                                        store.update(
                                                "k",
                                                new HashMap<Long, Integer>(),
                                                changing(map -> map.merge(7L, 1, Integer::sum))),
                        "[1]", store -> store.update("k", new HashSet<Long>(), changing(set -> set.add(1L))),
                        "{'set': [1]}",
                                store ->
                                        store.update("k", new Box<Long>(Set.of()), changing(box -> box.set().add(1L))));
        calls.forEach((stored, call) -> {
            HandHeldNode node = call(stored, call);
            assertEquals(List.of(), node.sent());
            assertTrue(node.logged().contains("has an item twice"), node.logged());
        });
    }

    static Stream<Object> valuesWithoutTwins() {
        BigDecimal price = new BigDecimal("1.50");
        return Stream.of(
                Map.of("tea", price),
                Map.of("a", List.of(Map.of("b", price), Map.of("b", price))),
                Set.of(price, 1.0f, 0.1f, 1e21, new BigDecimal("1.000E+30"), new BigDecimal("0E-10"), 1),
                Set.of(new BigDecimal("0.10000000000000000001"), new BigDecimal("0.10000000000000000002")),
                Set.of(0.0, -0.0),
                List.of(1, 1L),
                new TreeMap<>(Map.of(1, price)).keySet(),
                new Box<>(Set.of(price)),
                "no collection");
    }

    @ParameterizedTest
    @MethodSource("valuesWithoutTwins")
    void anUntypedUpdateStoresAnyValueWithoutTwins(Object value) {
        Map<String, Object> initials = Map.of("{}", Map.of(), "[]", Set.of(), "{'set': []}", new Box<>(Set.of()));
        initials.forEach((stored, initial) -> {
            HandHeldNode node = call(stored, store -> store.update("k", initial, _ -> value));
            assertLinesMatch(List.of("lin-kv .'type': 'cas'.*"), node.sent(), node.logged());
        });
    }

    @Test
    void anUntypedUpdateMayStoreNull() {
        HandHeldNode node = call("[]", store -> store.update("k", Set.of(), _ -> null));
        assertLinesMatch(List.of("lin-kv .'type': 'cas'.*'to': null.*"), node.sent(), node.logged());
    }

    @Test
    void aRecordThatDeclaresItsTypesIsNotSearchedForTwins() {
        record Bag(Set<Object> items) {}
        HandHeldNode node =
                call(
                        "{'items': [1]}",
                        store -> store.update("k", new Bag(Set.of()), changing(bag -> bag.items().add(1L))));
        assertLinesMatch(List.of("lin-kv .'type': 'cas'.*\\[1,1].*"), node.sent(), node.logged());
    }

    @Test
    void theChangeOfAMissingKeyGetsTheInitialValueItself() {
        Pair initial = new Pair(1);
        call(null, store -> store.update("k", initial, changing(results::add)));
        assertSame(initial, results.getFirst());
    }

    @Test
    void aNumberThatIsWrittenShorterHidesNoTwin() {
        HandHeldNode node =
                call(
                        "[1]",
                        store ->
                                store.update(
                                        "k",
                                        new HashSet<Object>(),
                                        changing(set -> set.addAll(List.of(1L, new BigDecimal("1E+6"))))));
        assertEquals(List.of(), node.sent());
        assertTrue(node.logged().contains("has an item twice"), node.logged());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    2          | true
                    {'a': 'b'} | true
                    ['a']      | true
                    'a'        | false
                    true       | false
                    """)
    void anOptionalIsAMistakeUnlessItsElementTellsItsType(String stored, boolean isMistake) {
        String logged = call(stored, store -> store.readOr("k", Optional.empty())).logged();
        assertEquals(isMistake, logged.contains("does not tell the stored types"), logged);
    }

    static Stream<Arguments> wrongElements() {
        return Stream.of(
                arguments("[{'a': 1}, 2]", "Pair: 2", (Call) store -> store.readList("k", Pair.class)),
                arguments(
                        "[{'b': 1}]",
                        "Pair: \"a\" is missing or wrong in {\"b\":1}",
                        (Call) store -> store.readList("k", Pair.class)),
                arguments("7", "List: 7", (Call) store -> store.readList("k", Pair.class)),
                arguments("[1, 'b']", "long: \"b\"", (Call) store -> store.read("k", long[].class)),
                arguments(
                        "{'a': [1, 'b']}",
                        "Long: \"b\"",
                        (Call)
                                store ->
                                        store.readOr(
                                                "k",
                                                Optional.empty(),
                                                new TypeReference<Optional<Map<String, Set<Long>>>>() {})));
    }

    @ParameterizedTest
    @MethodSource("wrongElements")
    void aWrongElementIsNamedWithItsType(String stored, String expected, Call read) {
        String logged = call(stored, read).logged();
        assertTrue(logged.contains("not a valid " + expected + "\n"), logged);
    }

    @Test
    void theClassOfACollectionIsNotItsType() {
        HandHeldNode node = call("[1]", store -> store.update("k", List.of(), List.class, list -> list));
        assertEquals(List.of(), node.sent());
        assertTrue(node.logged().contains("use new TypeReference"), node.logged());
    }

    @Test
    void aHandlerIsOneOfJavasOwnFunctions() {
        results.add(((Maelstrom.Handler<String>) text -> text + "!").apply("a"));
        results.add(((Maelstrom.HandlerFrom<String>) String::concat).apply("b", "n1"));
        ((Maelstrom.Listener<String>) (text, from) -> results.add(text + from)).accept("c", "n2");
        assertEquals(List.of("a!", "bn1", "cn2"), results);
    }

    @Test
    void onlyAnOptionalFieldMayBeMissing() {
        HandHeldNode node = HandHeldNode.started(n -> n.hear(Poll.class, (poll, _) -> results.add(poll)));
        Stream.of("'offset': 1", "'offset': 2, 'key': 'a', 'limit': 3", "'offset': 3, 'key': null", "'key': 'a'")
                .forEach(fields -> node.receive("n1", "{'type': 'poll', 'msg_id': 1, " + fields + "}"));
        assertEquals(
                List.of(
                        new Poll(1, Optional.empty(), OptionalLong.empty()),
                        new Poll(2, Optional.of("a"), OptionalLong.of(3)),
                        new Poll(3, Optional.empty(), OptionalLong.empty())),
                results);
        assertLinesMatch(List.of(".*'code': 12.*offset.*is missing.*"), node.sent());
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Fields;
import bench.engine.replay.Snapshot;
import bench.engine.replay.SnapshotReader;
import org.junit.jupiter.api.Test;

/** How the fields of a script are copied and compared. */
class SnapshotTest {

    private static final class State {
        private Object value;

        State() {}

        State(Object value) {
            this.value = value;
        }
    }

    private static final class Pair {
        private Object left;
        private Object right;

        Pair(Object left, Object right) {
            this.left = left;
            this.right = right;
        }
    }

    private static final class Touchy extends AbstractList<Object> {
        private Object next = this;

        @Override
        public Object get(int index) {
            throw new AssertionError("the script's own code ran");
        }

        @Override
        public int size() {
            return (int) get(0);
        }
    }

    private record Vote(int term, String node) {}

    private static Snapshot of(Object value) {
        State state = new State();
        state.value = value;
        return SnapshotReader.fieldsOf(state, List.of(), () -> {}, _ -> {}).values().parts().get("value");
    }

    private static String change(Object before, Object after) {
        return of(after)
                .changesSince(of(before), FieldPath.of("x"), (_, _, _) -> true)
                .map(Object::toString)
                .collect(Collectors.joining("; "));
    }

    private static List<String> changesOf(Object root, Runnable change) {
        Fields before = SnapshotReader.fieldsOf(root, List.of(), () -> {}, _ -> {});
        change.run();
        return SnapshotReader.fieldsOf(root, List.of(), () -> {}, _ -> {})
                .changesSince(before, "n0")
                .map(Object::toString)
                .toList();
    }

    @Test
    void aChangeToASharedObjectIsListedOnceUnderItsShortestName() {
        Set<Integer> seen = new TreeSet<>();
        State shared = new State(0);
        Pair root =
                new Pair(
                        Map.of("read", new Pair(shared, seen), "write", new Pair(seen, shared)),
                        new Pair(shared, seen));
        assertEquals(
                List.of("n0.right.left.value: 0 → 1", "n0.right.right: +7"),
                changesOf(
                        root,
                        () -> {
                            shared.value = 1;
                            seen.add(7);
                        }));
    }

    @Test
    void aLongerNameDoesNotWinByComingFirst() {
        State shared = new State(0);
        Pair root = new Pair(new State(new State(shared)), new State(shared));
        assertEquals(List.of("n0.right.value.value: 0 → 1"), changesOf(root, () -> shared.value = 1));
    }

    @Test
    void twoFieldsThatGetTheSameValueAreTwoChanges() {
        Pair root = new Pair(List.of(), List.of());
        assertEquals(
                List.of("n0.left: +7", "n0.right: +7"),
                changesOf(
                        root,
                        () -> {
                            root.left = List.of(7);
                            root.right = root.left;
                        }));
    }

    @Test
    void aChangeNamesOnlyWhatDiffers() {
        assertEquals("x.node: \"n1\" → \"n2\"", change(new Vote(1, "n1"), new Vote(1, "n2")));
        assertEquals("x: −1 +7", change(Set.of(1, 2), Set.of(2, 7)));
        assertEquals("x[\"a\"]: +5", change(Map.of("a", List.of(5)), Map.of("a", List.of(5, 5))));
        assertEquals("x[3]: none → null", change(Map.of(), Collections.singletonMap(3, null)));
        assertEquals("x: reordered to [2,1]", change(new int[] {1, 2}, new int[] {2, 1}));
        assertEquals("", change(new AtomicLong(4), new AtomicLong(4)));
    }

    @Test
    void largeCyclicAndUnprintableValuesAreCutShort() {
        assertEquals("(1,000,000 items)", of(Collections.nCopies(1_000_000, 1)).text());
        assertEquals("{next:…}", of(new Touchy()).text());
        assertEquals("x: null → \"\\u001b[2J\\u000a\"", change(null, "\033[2J\n"));
        List<Integer> list = new ArrayList<>(List.of(1));
        List<Integer> outdated = list.subList(0, 1);
        list.clear();
        assertEquals("(unreadable)", of(outdated).text());
    }

    @Test
    void aRepeatedValueIsShownOnceWithItsCount() {
        assertEquals("[0 (3×),1,1,0]", of(List.of(0, 0, 0, 1, 1, 0)).text());
        assertEquals("x: +0 (3×),1", change(List.of(0), List.of(0, 0, 1, 0, 0)));
    }

    @Test
    void whateverIsNotCopiedIsReported() {
        enum Counter {
            ONLY;

            private int count;
        }
        List<Integer> list = new ArrayList<>();
        Runnable lambda = () -> list.add(Counter.ONLY.count);
        List<Object> unread =
                List.of(
                        ByteBuffer.allocate(1),
                        "x".repeat(2_000),
                        lambda,
                        Counter.ONLY,
                        new Touchy(),
                        Map.of(1, "int", 1L, "long"));
        assertEquals(Collections.nCopies(unread.size(), false), unread.stream().map(SnapshotTest::isWhole).toList());
        assertTrue(isWhole(List.of(new Object(), "x", new Vote(1, "n0"), TimeUnit.DAYS, new int[1])));
    }

    private static boolean isWhole(Object value) {
        State state = new State();
        state.value = value;
        AtomicBoolean isWhole = new AtomicBoolean(true);
        SnapshotReader.fieldsOf(state, List.of(), () -> isWhole.set(false), _ -> {});
        return isWhole.get();
    }

    @Test
    void anObjectThatSeveralFieldsReachIsCopiedOnce() {
        State root = new State();
        State part = new State();
        root.value = part;
        part.value = root;
        assertEquals(
                "{value:{value:(State)}}",
                SnapshotReader.fieldsOf(root, List.of(part), () -> {}, _ -> {}).values().text());
    }

    @Test
    void whatHandlersHaveCapturedCountsOnce() {
        Set<Integer> seen = new TreeSet<>(Set.of(7));
        Vote vote = new Vote(2, "n0");
        Runnable clear = seen::clear;
        List<Runnable> handlers = List.of(clear::run, () -> seen.add(vote.term()));
        assertEquals(
                "{value:null,TreeSet:[7],term:2,node:\"n0\"}",
                SnapshotReader.fieldsOf(new State(), handlers, () -> {}, _ -> {}).values().text());
    }
}

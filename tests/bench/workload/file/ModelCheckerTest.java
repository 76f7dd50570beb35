import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.FileOperation;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.program.Builder;
import bench.run.TestOptions;
import bench.verify.WorkloadLoader;
import bench.workload.file.WorkloadException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories of a queue, checked against the model in a workload file. */
class ModelCheckerTest {

    private static final String QUEUE =
            """
            import module java.base;
            class QueueWorkload implements bench.spec.LinearizableSpec<List<Long>> {
                record Push(long key, long item) {}
                record PushOk() {}
                record Pop(long key) {}
                record PopOk(long item) {}
                public Record request(Client client) {
                    return client.oneOf(List.of(new Push(client.key(), client.number()), new Pop(client.key())));
                }
                public List<Long> initial() { return new ArrayList<>(); }
                public Step<List<Long>> step(List<Long> items, Record request) {
                    List<Long> next = new ArrayList<>(items);
                    if (request instanceof Push(_, long item)) {
                        next.add(item);
                        return new Step<>(next, new PushOk());
                    }
                    return next.isEmpty() ? null : new Step<>(next, new PopOk(next.removeFirst()));
                }
            }
            """;

    private final HistoryBuilder history = new HistoryBuilder();

    @TempDir private Path folder;

    private Verdict check(String source) throws IOException {
        Path file = Files.writeString(folder.resolve("QueueWorkload.java"), source);
        Builder builder = Contexts.builder(folder.resolve("cache"), Shell.home().resolve("lib/bin/jbang"));
        TestOptions options = WorkloadLoader.withBuild(TestOptions.minimal(file.toString(), 1), builder).validated();
        return options.newWorkload().checkers().official().check(history.history());
    }

    private static Map<String, Object> push(long key, long item) {
        return Map.of("type", "push", "key", key, "item", item);
    }

    private HistoryBuilder beginPush(int process, long key, long item) {
        return history.invoke(process, "push", FileOperation.ofRequest(push(key, item)).value());
    }

    private void endPush(int process, long key, long item) {
        history.ok(process, FileOperation.ofRequest(push(key, item)).withReply(Map.of("type", "push_ok")).value());
    }

    private void pushAtOnce(long key, long item) {
        beginPush(0, key, item);
        endPush(0, key, item);
    }

    private void pop(long key, long item) {
        Map<String, Object> request = Map.of("type", "pop", "key", key);
        history.invoke(0, "pop", FileOperation.ofRequest(request).value());
        history.ok(0, FileOperation.ofRequest(request).withReply(Map.of("type", "pop_ok", "item", item)).value());
    }

    @Test
    void callsThatOverlapMayTakeEffectInEitherOrder() throws IOException {
        beginPush(1, 0, 1);
        pushAtOnce(0, 2);
        endPush(1, 0, 1);
        pop(0, 2);
        pop(0, 1);
        assertEquals(Status.VALID, check(QUEUE).valid());
    }

    @Test
    void callsThatDoNotOverlapKeepTheirOrder() throws IOException {
        pushAtOnce(0, 1);
        pushAtOnce(0, 2);
        pop(0, 2);
        String expected =
                """
                Not linearizable: no order explains why Pop[key=0] got PopOk[item=2].
                  In the state [1, 2], the model replies PopOk[item=1].\
                """;
        assertEquals(List.of(expected), check(QUEUE).complaints());
    }

    @Test
    void eachKeyIsAnObjectOfItsOwn() throws IOException {
        pushAtOnce(0, 1);
        pushAtOnce(1, 2);
        pop(1, 2);
        assertEquals(Status.VALID, check(QUEUE).valid());

        String withKeylessRequest = QUEUE.replace("record PushOk", "record Size() {} record SizeOk() {} record PushOk");
        assertMistake(withKeylessRequest, "Size has no component key");
    }

    @Test
    void aCallWithAnUnknownOutcomeMayTakeEffectLateButOnlyOnce() throws IOException {
        beginPush(1, 0, 1).info(1);
        pushAtOnce(0, 2);
        pop(0, 2);
        pop(0, 1);
        assertEquals(Status.VALID, check(QUEUE).valid());

        pop(0, 1);
        assertEquals(Status.INVALID, check(QUEUE).valid());
    }

    @Test
    void aFailedCallMustHaveNoEffect() throws IOException {
        beginPush(1, 0, 1).fail(1);
        pop(0, 1);
        assertEquals(Status.INVALID, check(QUEUE).valid());
    }

    @Tag("slow")
    @Test
    void aKeyWithTooManyOrdersHasNoVerdictAndHidesNoOtherKey() throws IOException {
        int overlap = 12;
        IntStream.range(0, overlap).forEach(process -> beginPush(process, 0, process));
        IntStream.range(0, overlap).forEach(process -> endPush(process, 0, process));
        Verdict verdict = check(QUEUE);
        assertEquals(Status.UNKNOWN, verdict.valid());
        assertEquals(Violation.TOO_MANY_ORDERS, verdict.violations().getFirst().anomaly());

        pop(1, 7);
        assertEquals(Status.INVALID, check(QUEUE).valid());
    }

    /** A push may go to either end of the queue, which only a later pop reveals. */
    @Test
    void aModelWithChoicesKeepsAllItsStates() throws IOException {
        String next =
                """
                public List<List<Long>> next(List<Long> items, Record request, Record reply) {
                    if (request instanceof Push(_, long item)) {
                        return List.of(Stream.concat(items.stream(), Stream.of(item)).toList(),
                                Stream.concat(Stream.of(item), items.stream()).toList());
                    }
                    boolean fits = !items.isEmpty() && new PopOk(items.getFirst()).equals(reply);
                    return fits ? List.of(items.subList(1, items.size())) : List.of();
                }
                """;
        String eitherEnd = QUEUE.substring(0, QUEUE.indexOf("public Step")) + next + "}";
        LongStream.of(1, 2, 3).forEach(item -> pushAtOnce(0, item));
        LongStream.of(2, 1, 3).forEach(item -> pop(0, item));
        assertEquals(Status.VALID, check(eitherEnd).valid());

        LongStream.of(4, 5, 6).forEach(item -> pushAtOnce(0, item));
        LongStream.of(4, 6).forEach(item -> pop(0, item));
        String complaint = check(eitherEnd).complaints().getFirst();
        assertTrue(complaint.endsWith("In the state [5, 6], the model does not allow that reply."), complaint);
    }

    @Tag("slow")
    @Test
    void choicesThatMultiplyLeaveNoVerdict() throws IOException {
        String mayDrop =
                """
                public List<List<Long>> next(List<Long> items, Record request, Record reply) {
                    return List.of(items, Stream.concat(items.stream(), Stream.of(((Push) request).item())).toList());
                }
                """;
        LongStream.range(0, 60).forEach(item -> pushAtOnce(0, item));

        Verdict verdict = check(QUEUE.substring(0, QUEUE.indexOf("public Step")) + mayDrop + "}");

        assertEquals(Violation.TOO_MANY_ORDERS, verdict.violations().getFirst().anomaly());
    }

    @Test
    void theModelDoesNotSeeAnUnmodeledRequestWhichNeedsNoKey() throws IOException {
        Map<String, Object> compact = Map.of("type", "compact");
        pushAtOnce(0, 1);
        history.invoke(0, "compact", FileOperation.ofRequest(compact).value());
        history.ok(0, FileOperation.ofRequest(compact).withReply(Map.of("type", "compact_ok")).value());
        pop(0, 1);

        String records = "record Compact() implements Unmodeled {} record CompactOk() {} record PushOk";
        assertEquals(Status.VALID, check(QUEUE.replace("record PushOk", records)).valid());
    }

    @Test
    void mistakesInTheModelAreTheWorkloads() {
        pushAtOnce(0, 1);
        assertMistake(QUEUE.replace("new ArrayList<>(items)", "items"), "step() has changed its state");
        assertMistake(QUEUE.replace("new PushOk()", "new PopOk(1)"), "must reply to Push[key=0, item=1] with PushOk");
        assertMistake(QUEUE.replace("next.add(item)", "next.add(5, item)"), "QueueWorkload.java:14");
        assertMistake(QUEUE.replace("return new ArrayList<>()", "return List.of(System.nanoTime())"), "not equal");
    }

    private void assertMistake(String source, String reason) {
        String message = assertThrows(WorkloadException.class, () -> check(source)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Tag("slow")
    @Test
    void aSearchSaysHowManyRunsHadTooManyOrders() throws IOException {
        SumSystem system = SumSystem.in(folder);
        String model =
                """
                public List<Long> initial() { return List.of(); }
                public Step<List<Long>> step(List<Long> all, Record request) {
                    return request instanceof Add(long amount)
                            ? new Step<>(Stream.concat(all.stream(), Stream.of(amount)).toList(), new AddOk())
                            : new Step<>(all, new ReadOk(all.stream().mapToLong(Long::longValue).sum()));
                }
                """;
        system.editWorkload(
                "implements WorkloadSpec {", "implements bench.spec.LinearizableSpec<List<Long>> {" + model);
        Shell.Result result = system.test("--concurrency 4n --search-seed 1 --other-runs 2");
        SumSystem.assertEnds(0, result, "also in 2 randomized runs", "the full size of 2 randomized runs");
    }
}

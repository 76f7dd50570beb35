import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.SetFull;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.linear.Linearizable;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Keyword;
import bench.workload.Counter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On random histories the checkers say what follows from the plain definitions, which compare all with all. */
class DefinitionsTest {

    private static Stream<History> histories(String workload) {
        return LongStream.range(0, 3_000).mapToObj(seed -> RandomHistory.of(workload, seed).history());
    }

    @Test
    void anElementIsLostIfTheLastReadsMissIt() {
        histories("g-set")
                .forEach(history -> {
                    Verdict verdict = new SetFull("add").check(history);
                    Map<Object, String> outcomes = new TreeMap<>();
                    history.invocations()
                            .filter(op -> op.f().equals("add"))
                            .forEach(add -> outcomes.put(add.value(), outcome(history, add)));
                    for (String outcome : List.of("lost", "never-read")) {
                        assertEquals(
                                elementsWith(outcome, outcomes),
                                verdict.fields().get(outcome),
                                () -> history.ops().toString());
                    }
                    assertEquals(elementsWith("stable", outcomes).size(), verdict.fields().get("stable-count"));
                });
    }

    private static List<Object> elementsWith(String outcome, Map<Object, String> outcomes) {
        return outcomes.keySet().stream().filter(element -> outcomes.get(element).equals(outcome)).toList();
    }

    private static String outcome(History history, Op add) {
        int known = Integer.MAX_VALUE;
        int lastPresent = -1;
        int lastAbsent = -1;
        for (Op op : history.ops().subList(add.index(), history.ops().size())) {
            boolean isPresent =
                    op.isOk()
                            && (op.f().equals("add")
                                    ? op.value().equals(add.value())
                                    : ((List<?>) op.value()).contains(add.value()));
            known = isPresent ? Math.min(known, op.index()) : known;
            if (op.isOk() && op.f().equals("read")) {
                int begun = history.invocationOf(op).index();
                lastPresent = isPresent ? Math.max(lastPresent, begun) : lastPresent;
                lastAbsent = isPresent ? lastAbsent : Math.max(lastAbsent, begun);
            }
        }
        return lastPresent > lastAbsent
                ? "stable"
                : lastAbsent > lastPresent && lastAbsent > known ? "lost" : "never-read";
    }

    @Test
    void aCounterHasTheSumOfAcknowledgedAdditionsAndOfAnyOthers() {
        histories("pn-counter")
                .forEach(history -> {
                    Set<Long> sums = new TreeSet<>(Set.of(0L));
                    history.clientOps()
                            .filter(op -> op.f().equals("add") && (op.isOk() || op.isInfo()))
                            .forEach(add -> {
                                List<Long> with = sums.stream().map(sum -> sum + (long) add.value()).toList();
                                sums.removeIf(_ -> add.isOk());
                                sums.addAll(with);
                            });
                    Verdict verdict = Counter.check(history);
                    Set<Long> acceptable = new TreeSet<>();
                    ((List<?>) verdict.fields().get("acceptable"))
                            .stream()
                                    .map(range -> (List<?>) range)
                                    .forEach(range ->
                                            LongStream.rangeClosed((long) range.getFirst(), (long) range.getLast())
                                                    .forEach(acceptable::add));
                    assertEquals(sums, acceptable);
                    assertEquals(
                            sums.containsAll((List<?>) verdict.fields().get("final-reads")),
                            verdict.valid() == Status.VALID);
                });
    }

    /**
     * If there is no order, the proof has no order either, but would have one without any of its operations. Only the
     * writes that the reason names may be added to that.
     */
    @Tag("slow")
    @Test
    void registersAreLinearizableIfAnOrderExplainsThem() {
        List<Status> endings = histories("lin-kv").map(this::checkAgainstEveryOrder).toList();
        assertTrue(endings.stream().filter(Status.INVALID::equals).count() > 300, "too few are invalid");
    }

    /** Returns the checker's verdict, after comparing that of each key with a search through all orders. */
    private Status checkAgainstEveryOrder(History history) {
        Verdict verdict = new Linearizable().check(history);
        Map<?, ?> resultsByKey = (Map<?, ?>) verdict.fields().get("results");
        for (Object key : resultsByKey.keySet()) {
            List<Op> invocations =
                    history.invocations().filter(op -> ((List<?>) op.value()).getFirst().equals(key)).toList();
            Map<?, ?> result = (Map<?, ?>) resultsByKey.get(key);
            assertEquals(result.get(Keyword.of("valid?")), hasOrder(history, invocations));
        }
        if (verdict.valid() == Status.INVALID) {
            assertIsProof(history, verdict);
        }
        return verdict.valid();
    }

    private static void assertIsProof(History history, Verdict verdict) {
        Object key = verdict.violations().getFirst().values().getFirst();
        Map<?, ?> result = (Map<?, ?>) verdict.fields().child("results").map().get(key);
        Op stuck = (Op) result.get(Keyword.of("op"));
        History before = new History(history.ops().subList(0, stuck.index() + 1));
        List<Op> proof =
                verdict.violations().getFirst().operations().stream()
                        .filter(op -> !op.isFail()) // a refused write is named only as the origin of a value
                        .map(history::invocationOf)
                        .toList();
        assertFalse(hasOrder(before, proof), () -> verdict.complaints().toString());
        String text = verdict.complaints().toString();
        assertTrue(isMinimal(before, proof, op -> text.contains(name(op))), text);
    }

    private static boolean isMinimal(History history, List<Op> proof, Predicate<Op> isNamed) {
        Function<Op, List<Op>> without = op -> proof.stream().filter(other -> other != op).toList();
        boolean needsAll =
                !hasOrder(history, proof)
                        && proof.stream()
                                .allMatch(op ->
                                        isSeen(history, op, without.apply(op)) || hasOrder(history, without.apply(op)));
        return needsAll
                || proof.stream().filter(isNamed).anyMatch(op -> isMinimal(history, without.apply(op), isNamed));
    }

    @Test
    void theReasonForARegisterIsTrueOfTheWholeHistory() {
        Map<String, Integer> counts = new TreeMap<>();
        histories("lin-kv")
                .map(DefinitionsTest::withErrors)
                .forEach(history ->
                        new Linearizable()
                                .check(history)
                                .violations()
                                .forEach(violation -> counts.merge(checkReason(history, violation), 1, Integer::sum)));
        assertEquals(5, counts.values().stream().filter(count -> count >= 10).count(), counts::toString);
    }

    private static History withErrors(History history) {
        return new History(
                history.ops().stream()
                        .map(op ->
                                !op.isFail()
                                        ? op
                                        : new Op(
                                                op.index(),
                                                op.time(),
                                                op.type(),
                                                op.process(),
                                                op.f(),
                                                op.value(),
                                                new OpError.Reply(op.index() % 2 == 0 ? 11 : 22, ""),
                                                op.flags()))
                        .toList());
    }

    /** Returns the kind of the reason. */
    private static String checkReason(History history, Violation violation) {
        String text = String.join("\n", violation.proof().lines(Violation.Clients.BY_PROCESS));
        List<Op> shown = violation.operations();
        Op last = shown.getLast();
        Object value = found(history, last) instanceof List<?> change ? change.getFirst() : found(history, last);
        List<Op> writes =
                history.invocations()
                        .filter(op -> !op.f().equals("read") && op.index() < last.index())
                        .filter(op -> violation.values().contains(((List<?>) op.value()).getFirst()))
                        .map(history::completionOf)
                        .filter(end -> end != last)
                        .toList();
        List<Op> ofValue = writes.stream().filter(op -> value.equals(after(op.f(), found(history, op), null))).toList();
        List<Op> sources = ofValue.stream().filter(op -> !op.isFail()).toList();
        BiPredicate<Op, Op> precedes = (end, op) -> end.isOk() && end.index() < history.invocationOf(op).index();
        List<Op> overwrites =
                writes.stream()
                        .filter(write ->
                                precedes.test(write, last)
                                        && sources.stream().allMatch(source -> precedes.test(source, write)))
                        .toList();

        assertTrue(text.contains("%s found %s, but".formatted(last.f(), value)), text);
        boolean namesRefusal =
                ofValue.stream()
                        .filter(Op::isFail)
                        .filter(shown::contains)
                        .anyMatch(op ->
                                text.contains(
                                        "Error %d promised that %s by %s"
                                                .formatted(
                                                        ((OpError.Reply) op.error()).code(),
                                                        name(op),
                                                        Violation.Clients.BY_PROCESS.at(op))));
        assertEquals(namesRefusal, text.contains("error 0"), text);
        if (namesRefusal) {
            assertTrue(shown.stream().filter(Op::isFail).anyMatch(op -> explains(op, last, history)), text);
        }
        if (ofValue.isEmpty()) {
            assertTrue(text.endsWith("write of " + value + " had begun."), text);
            return "unwritten";
        } else if (sources.isEmpty()) {
            assertTrue(text.contains("was refused"), text);
            return namesRefusal ? "refused" : "refused without explaining the value";
        } else if (overwrites.isEmpty()) {
            assertTrue(text.contains("but no order"), text);
            return "no order";
        }
        assertTrue(
                sources.stream().filter(shown::contains).anyMatch(op -> text.contains("came between " + name(op))),
                text);
        assertTrue(
                overwrites.stream().filter(shown::contains).anyMatch(op -> text.contains("overwritten: " + name(op))),
                text);
        return "overwritten";
    }

    /** Whether an operation is no longer the end of a violation, once a refusal counts as unknown. */
    private static boolean explains(Op refusal, Op last, History history) {
        List<Op> ops = new ArrayList<>(history.ops());
        ops.set(refusal.index(), refusal.asUnknown());
        return new Linearizable()
                .check(new History(ops)).violations().stream()
                        .noneMatch(violation -> violation.operations().getLast().index() == last.index());
    }

    private static String name(Op op) {
        Object value = ((List<?>) op.value()).getLast();
        return value instanceof List<?> change
                ? "the cas from %s to %s".formatted(change.toArray())
                : "the %s of %s".formatted(op.f(), value);
    }

    /** Whether one of the others read the value that this operation left, or expected it. */
    private static boolean isSeen(History history, Op op, List<Op> others) {
        return !op.f().equals("read")
                && others.stream()
                        .filter(other -> !other.f().equals("write"))
                        .anyMatch(other ->
                                canFollow(other.f(), found(history, other), after(op.f(), found(history, op), null)));
    }

    /** What an operation read, wrote or changed; what it was to do if its outcome is unknown. */
    private static Object found(History history, Op invocation) {
        Op end = history.completionOf(invocation);
        return ((List<?>) (end.isOk() ? end : invocation).value()).get(1);
    }

    private static boolean hasOrder(History history, List<Op> ops) {
        return hasOrder(
                history, ops.stream().filter(op -> !history.completionOf(op).isFail()).toList(), null, new HashSet<>());
    }

    /** Tries each remaining operation that can come first, unless it has been tried with the same others. */
    private static boolean hasOrder(History history, List<Op> left, Object value, Set<String> tried) {
        int firstEnd = left.stream().map(history::completionOf).filter(Op::isOk).mapToInt(Op::index).min().orElse(-1);
        if (firstEnd < 0) {
            return true;
        }
        for (Op op : left) {
            Object found = found(history, op);
            if (op.index() < firstEnd && canFollow(op.f(), found, value)) {
                List<Op> rest = new ArrayList<>(left);
                rest.remove(op);
                Object next = after(op.f(), found, value);
                if (tried.add(next + " before " + rest) && hasOrder(history, rest, next, tried)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean canFollow(String f, Object found, Object value) {
        return switch (f) {
            case "read" -> found == null || found.equals(value);
            case "cas" -> Objects.equals(((List<?>) found).getFirst(), value);
            default -> true;
        };
    }

    private static Object after(String f, Object found, Object value) {
        return switch (f) {
            case "read" -> value;
            case "cas" -> ((List<?>) found).getLast();
            default -> found;
        };
    }
}

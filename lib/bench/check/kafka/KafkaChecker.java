package bench.check.kafka;

import static bench.check.kafka.KafkaChecker.Case.name;

import module java.base;
import bench.check.Checker;
import bench.check.MissedWrite;
import bench.check.TypeMismatch;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.kafka.KeyLog.Sighting;
import bench.check.kafka.OpRecords.Message;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Judges the logs of a test by the rules of Jepsen's kafka workload: acknowledged messages are polled, everyone sees
 * the same message at an offset, and each process only moves forward in a log.
 */
public final class KafkaChecker implements Checker {

    /**
     * Jepsen keeps a list as long as the highest offset of a key. Far beyond this limit it runs out of memory, and the
     * test ends as unknown. A node that uses milliseconds of its clock as offsets gets there at once.
     */
    public static final long HIGHEST_OFFSET = 100_000_000;

    /** The number of cases shown of each type; all are counted. */
    private static final int SHOWN = 8;
    private static final int SHOWN_UNSEEN = 32;

    /** The findings of one type: their entry in the results, and the worst case as a violation. */
    private record Finding(Object result, Violation violation) {
    }

    @Override
    public Verdict check(History history) {
        KafkaHistory kafka = KafkaHistory.of(history);
        Optional<String> obstacle = obstacle(kafka);
        if (obstacle.isPresent()) {
            return Verdict.unknown(Keyword.map("error", obstacle.get()), obstacle.get());
        }
        SortedMap<String, Finding> findings = new TreeMap<>();
        Stream.of(LogChecker.lostWrites(kafka), LogChecker.inconsistent(kafka), LogChecker.duplicate(kafka),
                        LogChecker.tooEarly(kafka), new OffsetOrderChecker(kafka).anomalies())
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(Case::type))
                .forEach((type, cases) -> findings.put(type, finding(history, cases)));
        SortedMap<String, SequencedSet<Object>> unseen = LogChecker.unseen(kafka);
        if (!unseen.isEmpty()) {
            findings.put("unseen", finding(kafka, unseen));
        }
        if (provesNothing(history, kafka)) {
            findings.put(Violation.NOTHING_TO_JUDGE, new Finding(Keyword.map("count", 1, "errs", true), Violation.of(
                    Violation.NOTHING_TO_JUDGE, "There is nothing to check: no poll returned a message.")));
        }
        return verdict(history, RealtimeLag.worst(kafka), findings);
    }

    private static Verdict verdict(History history, RealtimeLag worstLag, SortedMap<String, Finding> findings) {
        Map<Keyword, Object> details = Keyword.map("worst-realtime-lag", worstLag.details(),
                "bad-error-types", Keyword.all(findings.keySet()), "error-types", Keyword.all(findings.keySet()),
                "info-txn-causes", history.clientOps().filter(op -> op.isInfo() && isTransfer(op))
                        .map(Op::error).filter(Objects::nonNull).distinct().toList());
        findings.forEach((type, finding) -> details.put(Keyword.of(type), finding.result()));
        return Verdict.of(details, findings.values().stream().map(Finding::violation).toList());
    }

    /** The reason why a history cannot be judged. Jepsen's checker breaks on these, and the test ends as unknown. */
    private static Optional<String> obstacle(KafkaHistory kafka) {
        for (OpRecords end : kafka.ends()) {
            for (var offset : end.maxOffsets().entrySet()) {
                if (offset.getValue() > HIGHEST_OFFSET) {
                    return Optional.of(("Key %s has offset %d, but only offsets up to %d can be checked: Maelstrom "
                            + "runs out of memory on high ones.")
                            .formatted(Json.write(offset.getKey()), offset.getValue(), HIGHEST_OFFSET));
                }
            }
            for (var seen : end.messages().entrySet()) {
                for (Message message : seen.getValue()) {
                    if (!kafka.log(seen.getKey()).senders.containsKey(message.value())) {
                        return Optional.of(unsent(kafka, seen.getKey(), message));
                    }
                }
            }
        }
        return kafka.polledKeys().stream()
                .filter(key -> kafka.log(key).polledValuesWithOffset().isEmpty())
                .findFirst()
                .map(key -> "Polls returned messages of key %s only at offsets below 0.".formatted(Json.write(key)));
    }

    private static String unsent(KafkaHistory kafka, String key, Message message) {
        String claim = "Polls returned message %s of key %s, which nobody sent"
                .formatted(Json.write(message.value()), Json.write(key));
        Optional<?> lookalike = TypeMismatch.findLookalike(message.value(), kafka.log(key).senders.keySet());
        if (lookalike.isPresent()) {
            String remark = TypeMismatch.remark(lookalike.get(), message.value());
            return "%s: %s was%s.".formatted(claim, Json.write(lookalike.get()), remark);
        }
        Optional<String> otherKey = keyInOneLog(kafka, message);
        if (otherKey.isPresent()) {
            return "%s to it: key %s got it, at the same offset %d. Each key must have a log of its own."
                    .formatted(claim, Json.write(otherKey.get()), message.offset());
        }
        return claim + ". A poll_ok has pairs [offset, message].";
    }

    /** Returns the key to which a message was sent, if all keys share one log. In logs of their own, offsets repeat. */
    private static Optional<String> keyInOneLog(KafkaHistory kafka, Message message) {
        List<Sighting> sends = kafka.sightings().stream()
                .filter(sighting -> sighting.by().isSend() && sighting.by().op().isOk()).toList();
        boolean isOneLog = sends.stream().map(send -> send.message().offset()).distinct().count() == sends.size();
        if (!isOneLog) {
            return Optional.empty();
        }
        return sends.stream().filter(send -> send.message().equals(message)).map(Sighting::key).findFirst();
    }

    private static Finding finding(History history, List<Case> cases) {
        List<Case> worst = cases.stream()
                .sorted(Comparator.comparingLong(Case::severity).reversed()).limit(SHOWN).toList();
        return new Finding(Keyword.map("count", cases.size(),
                "errs", worst.stream().map(each -> each.details().get()).toList()),
                worst.getFirst().violation(history, cases.size()));
    }

    private static Finding finding(KafkaHistory kafka, SortedMap<String, SequencedSet<Object>> unseen) {
        Map<String, Integer> counts = new TreeMap<>();
        Map<String, List<Object>> messages = new TreeMap<>();
        unseen.forEach((key, values) -> {
            counts.put(key, values.size());
            messages.put(key, values.stream().limit(SHOWN_UNSEEN).toList());
        });
        String key = unseen.firstKey();
        Object value = unseen.get(key).getFirst();
        Op sender = kafka.log(key).senders.get(value);
        int others = counts.values().stream().mapToInt(Integer::intValue).sum() - 1;
        long lastTime = kafka.transfers().getLast().op().time();
        return new Finding(Keyword.map("time", lastTime, "unseen", counts, "messages", messages),
                new Violation("unseen", List.of(key, value), List.of(sender),
                        clients -> List.of("Key %s, unseen: no poll ever returned %s, which was in %s.".formatted(
                                Json.write(key), Case.message(value), name(clients, sender))),
                        new Violation.Others(others, "message", List.of()))
                        .missing(Optional.of(MissedWrite.neverRead(sender, key, value))));
    }

    /** Whether no operation is known to follow another, which would leave Elle with an empty graph. */
    private static boolean provesNothing(History history, KafkaHistory kafka) {
        return kafka.polledKeys().isEmpty() && history.clientOps().filter(KafkaChecker::isTransfer)
                .dropWhile(op -> !op.isOk())
                .noneMatch(op -> history.completionOf(op) != op);
    }

    private static boolean isTransfer(Op op) {
        return op.f().equals("send") || op.f().equals("poll");
    }

    /**
     * Measures how far polls lag behind the log: how long ago, when a poll began, the newest message that its process
     * had seen stopped being the newest one of the key. It is a lower bound. The process is null if none polled.
     */
    record RealtimeLag(long time, Integer process, String key, long lag) {

        /** The entry in Jepsen's results; its times are in seconds. */
        Map<Keyword, Object> details() {
            return process == null ? Keyword.map("time", 0.0, "lag", 0.0)
                    : Keyword.map("time", time / 1e9, "process", process, "key", key, "lag", lag / 1e9);
        }

        static RealtimeLag worst(KafkaHistory kafka) {
            RealtimeLag worst = new RealtimeLag(0, null, null, -1); // any poll replaces this, even one without a lag
            Map<Integer, Map<String, Long>> offsetsByProcess = new HashMap<>();
            for (OpRecords end : kafka.ends()) {
                Op op = end.op();
                if (!op.isOk() || end.isSend()) {
                    continue;
                }
                Map<String, Long> offsets = offsetsByProcess.computeIfAbsent(op.process(), _ -> new LinkedHashMap<>());
                if (op.f().equals("assign")) {
                    offsetsByProcess.put(op.process(), assigned(offsets, OpRecords.assignedKeys(op.value())));
                } else {
                    end.maxOffsets().forEach((key, offset) -> offsets.merge(key, offset, Math::max));
                    long began = kafka.history().invocationOf(op).time();
                    for (var entry : offsets.entrySet()) {
                        var next = kafka.log(entry.getKey()).knownSince.ceilingEntry(entry.getValue() + 1);
                        long lag = next == null ? 0 : Math.max(0, began - next.getValue());
                        if (lag > worst.lag()) {
                            worst = new RealtimeLag(began, op.process(), entry.getKey(), lag);
                        }
                    }
                }
            }
            return worst;
        }

        /** Keys that stay assigned keep their offsets; new keys start from nothing. */
        private static Map<String, Long> assigned(Map<String, Long> before, List<String> keys) {
            Map<String, Long> offsets = new LinkedHashMap<>();
            keys.forEach(key -> offsets.put(key, before.getOrDefault(key, -1L)));
            return offsets;
        }
    }

    /**
     * One case of an anomaly, by Jepsen's name; the most severe one is shown. So the claim, in words for a learner, and
     * the entry in Jepsen's results are made only on demand.
     */
    record Case(String type, long severity, String key, List<Op> operations, Supplier<Map<Keyword, Object>> details,
                Function<Violation.Clients, String> claim) {

        /** How claims name an operation: {@code the poll of n1's client at 2.5 s}. */
        static String name(Violation.Clients clients, Op op) {
            return "the %s of %s".formatted(op.f(), clients.at(op));
        }

        static String message(Object value) {
            return "message " + Json.write(value);
        }

        Violation violation(History history, int cases) {
            return new Violation(type, List.of(key), operations, clients -> List.of("Key %s: %s (%s).".formatted(
                    Json.write(key), claim.apply(clients), type)),
                    new Violation.Others(cases - 1, "case of " + type, List.of()))
                    .missing(MissedWrite.inProof(history, OpRecords::accesses, operations));
        }
    }
}

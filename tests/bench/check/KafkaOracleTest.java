import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.kafka.KafkaChecker;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the checker with the plain definitions of the anomalies, on small histories of very faulty logs. */
class KafkaOracleTest {

    @Tag("slow")
    @Test
    void theCheckerFindsWhatTheDefinitionsFind() {
        Map<String, Integer> histories = new TreeMap<>();
        for (int seed = 0; seed < 2_000; seed++) {
            History history = history(seed);
            TreeSet<String> expected = new Oracle(history).errorTypes();
            Object found = new KafkaChecker().check(history).fields().get("error-types");
            TreeSet<String> actual = ((List<?>) found).stream().map(type -> ((Keyword) type).name())
                    .filter(type -> !Oracle.isAmbiguous(expected) || !Oracle.isAboutOrder(type))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(expected, actual, "seed " + seed + ": " + history.ops());
            expected.forEach(type -> histories.merge(type, 1, Integer::sum));
        }
        assertEquals(List.of("G1a", "G1c-realtime", "duplicate", "inconsistent-offsets", "int-nonmonotonic-poll",
                "int-poll-skip", "lost-write", "nonmonotonic-poll", "nonmonotonic-send", "poll-skip", "unseen"),
                List.copyOf(histories.keySet()));
        assertTrue(histories.values().stream().allMatch(count -> count > 20), histories::toString);
    }

    /** In one of ten histories, the first message is sent only at the end, when polls have returned it already. */
    private static History history(int seed) {
        Random random = new Random(seed);
        FaultyLogs logs = new FaultyLogs(random, Map.of("0", 0L, "1", 0L));
        History history = new FaultyClients(random, logs).history();
        Op late = history.invocations().filter(op -> seed % 10 == 0 && op.f().equals("send")).findFirst()
                .orElse(null);
        History.Recorder recorder = new History.Recorder();
        history.ops().stream().sorted(Comparator.comparing(op -> history.invocationOf(op) == late)).forEach(op ->
                recorder.add(recorder.size(), op.type(), op.process(), op.f(), op.value(), op.error(), op.flags()));
        return recorder.history();
    }

    /** The plain definitions, which compare everything with everything. */
    private static final class Oracle {

        /** A message that an operation sent or polled; the offset is null if the operation did not learn it. */
        private record Sight(Op begin, Op end, String key, Long offset, Object value) {

            boolean isSend() {
                return end.f().equals("send");
            }

            boolean isSame(Sight other) {
                return key.equals(other.key) && value.equals(other.value);
            }

            boolean isSameWalk(Sight other) {
                return key.equals(other.key) && isSend() == other.isSend() && end.process() == other.end.process();
            }
        }

        private final History history;
        private final List<Sight> sights = new ArrayList<>();
        private final TreeSet<String> errorTypes = new TreeSet<>();

        /** Takes a history in which each operation sends or polls at most once. */
        Oracle(History history) {
            this.history = history;
            for (Op end : history.ops()) {
                if (!end.isInvoke() && !end.f().equals("assign")) {
                    List<?> microOp = (List<?>) ((List<?>) end.value()).getFirst();
                    if (end.f().equals("send")) {
                        see(end, microOp.get(1), microOp.get(2) instanceof List<?> pair ? pair
                                : Arrays.asList(null, microOp.get(2)));
                    } else if (end.isOk()) {
                        ((Map<?, ?>) microOp.get(1)).forEach((key, pairs) ->
                                ((List<?>) pairs).forEach(pair -> see(end, key, (List<?>) pair)));
                    }
                }
            }
        }

        private void see(Op end, Object key, List<?> pair) {
            sights.add(new Sight(history.invocationOf(end), end, (String) key, (Long) pair.get(0), pair.get(1)));
        }

        /** Whether each message has one offset and each offset one message. Otherwise the order is not defined. */
        static boolean isAmbiguous(TreeSet<String> errorTypes) {
            return errorTypes.contains("inconsistent-offsets") || errorTypes.contains("duplicate");
        }

        static boolean isAboutOrder(String errorType) {
            return errorType.contains("skip") || errorType.contains("nonmonotonic");
        }

        TreeSet<String> errorTypes() {
            for (Sight one : sights) {
                sights.forEach(other -> comparePlaces(one, other));
                sights.stream().filter(other -> one.isSend() && !other.isSend() && other.isSame(one))
                        .forEach(poll -> compareTimes(one, poll));
                checkSeen(one);
            }
            checkLastPoll();
            if (!isAmbiguous(errorTypes)) {
                sights.stream().filter(sight -> !sight.end().isFail()).forEach(this::checkStep);
            }
            return errorTypes;
        }

        /**
         * Messages of a key count as unseen if the key first appears, among successful operations, in the last poll.
         */
        private void checkLastPoll() {
            Op last = history.ops().stream().filter(op -> op.isOk() && !op.f().equals("assign"))
                    .reduce((_, op) -> op).orElse(null);
            boolean firstShows = sights.stream().filter(sight -> sight.end() == last).anyMatch(poll -> !poll.isSend()
                    && sights.stream().noneMatch(sight -> sight.end().isOk() && sight.end() != last
                            && sight.key().equals(poll.key())));
            if (firstShows) {
                errorTypes.add("unseen");
            }
        }

        private void comparePlaces(Sight one, Sight other) {
            if (one.key().equals(other.key()) && one.offset() != null && other.offset() != null) {
                boolean samePlace = one.offset().equals(other.offset());
                boolean sameValue = one.value().equals(other.value());
                if (samePlace != sameValue) {
                    errorTypes.add(samePlace ? "inconsistent-offsets" : "duplicate");
                }
            }
        }

        private void compareTimes(Sight send, Sight poll) {
            if (send.end().isFail()) {
                errorTypes.add("G1a");
            }
            if (poll.end().index() < send.begin().index()) {
                errorTypes.add("G1c-realtime");
            }
        }

        private void checkSeen(Sight sent) {
            if (!sent.isSend() || !sent.end().isOk()
                    || sights.stream().anyMatch(sight -> !sight.isSend() && sight.isSame(sent))) {
                return;
            }
            errorTypes.add("unseen");
            if (sights.stream().filter(poll -> !poll.isSend() && poll.key().equals(sent.key())).anyMatch(poll ->
                    sights.stream().filter(poll::isSame).map(Sight::offset).filter(Objects::nonNull)
                            .allMatch(place -> place >= sent.offset()))) {
                errorTypes.add("lost-write");
            }
        }

        /** What the same process saw next of the same key. */
        private void checkStep(Sight from) {
            Sight to = sights.stream().skip(sights.indexOf(from) + 1)
                    .filter(sight -> sight.isSameWalk(from) && !sight.end().isFail()).findFirst().orElse(null);
            Long start = place(from);
            Long end = to == null ? null : place(to);
            if (start == null || end == null || isDropped(from, to)) {
                return;
            }
            String prefix = from.end() == to.end() ? "int-" : "";
            if (end <= start) {
                errorTypes.add(prefix + "nonmonotonic-" + from.end().f());
            } else if (!from.isSend() && sights.stream().filter(sight -> sight.key().equals(from.key()))
                    .anyMatch(sight -> sight.offset() != null && start < sight.offset() && sight.offset() < end)) {
                errorTypes.add(prefix + "poll-skip");
            }
        }

        /** A poll may reveal the offset of a send whose outcome is unknown. */
        private Long place(Sight of) {
            return sights.stream().filter(of::isSame).map(Sight::offset).filter(Objects::nonNull).findFirst()
                    .orElse(null);
        }

        private boolean isDropped(Sight from, Sight to) {
            return history.ops().subList(from.end().index(), to.end().index()).stream().anyMatch(op ->
                    op.f().equals("assign") && !op.isInvoke() && !op.isFail()
                            && op.process() == from.end().process() && !((List<?>) op.value()).contains(from.key()));
        }
    }
}

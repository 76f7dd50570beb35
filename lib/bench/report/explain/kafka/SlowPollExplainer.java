package bench.report.explain.kafka;

import module java.base;
import bench.check.kafka.OpRecords;
import bench.history.History;
import bench.history.Op;

/**
 * Tells slow polls from lost messages. At the end of a test, clients read every log from its beginning, for 10 s. A
 * node that needs longer may have lost nothing.
 */
public final class SlowPollExplainer {

    private static final String FROM_THE_BEGINNING = "seek-to-beginning?";
    private static final long NEARLY_ALL_NANOS = 9_000_000_000L;

    private SlowPollExplainer() {
    }

    private static boolean hasMessages(Op poll) {
        return OpRecords.of(poll).messages().values().stream().anyMatch(messages -> !messages.isEmpty());
    }

    /** A sentence if the last polls did not come to the end of the logs in time. */
    public static Optional<String> in(History history) {
        List<Op> last = history.clientOps().dropWhile(op -> !op.flags().contains(FROM_THE_BEGINNING)).toList();
        List<Op> polls = last.stream().filter(op -> op.f().equals("poll") && op.isOk()).toList();
        boolean isReading = polls.stream().collect(Collectors.toMap(Op::process,
                SlowPollExplainer::hasMessages, (_, later) -> later)).containsValue(true);
        if (!isReading || last.getLast().time() - last.getFirst().time() < NEARLY_ALL_NANOS) {
            return Optional.empty();
        }
        double seconds = polls.stream().mapToLong(op -> op.time() - history.invocationOf(op).time()).average()
                .orElseThrow() / 1e9;
        return Optional.of(("The last polls took %.1f s each, and still found messages "
                + "when their 10 s were over.").formatted(seconds));
    }
}

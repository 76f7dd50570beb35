package bench.run.monitor;

import module java.base;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.history.Thrown;
import bench.net.Message;
import bench.run.log.LostReplies;
import bench.run.log.Occurrence;

/**
 * Detects a data race that has left a client's request unanswered.
 *
 * <p>For example, n1 handles a read, and iterates over a list to which another thread adds. The simulator sees the
 * {@link ConcurrentModificationException}, although an executor swallows it, and the client times out.
 *
 * <p>A node may also catch that exception and try again. So a race is excused as soon as its task (the handler of one
 * request) sends to a peer or a service, or the client gets a reply other than an error, however late.
 */
final class ConcurrentModificationChecker {

    private static final String RACE_EXCEPTION = ConcurrentModificationException.class.getSimpleName();

    private final LostReplies replies;

    /** The races that have no excuse so far. */
    private final Map<Cause, NodeException> racesByTask = new HashMap<>();

    /** The violations of races whose requests have failed. They count only while {@link #racesByTask} has the race. */
    private final Map<Cause, Violation> violationsByTask = new LinkedHashMap<>();

    private final Set<String> nodesWithLostMessages = new HashSet<>();
    private boolean hasHadNodeOutage;

    ConcurrentModificationChecker(LostReplies replies) {
        this.replies = replies;
    }

    /** Takes each event of the run, and looks in it for an excuse. */
    void noteEvent(Event event) {
        switch (event) {
            case Event.Send send when Message.isClient(send.dest()) -> excuseRacesAnsweredBy(send);
            case Event.Send send -> racesByTask.remove(send.attribution().task());
            case Event.Lost lost when Message.isBetweenServers(lost.src(), lost.dest()) -> {
                nodesWithLostMessages.add(lost.src());
                nodesWithLostMessages.add(lost.dest());
            }
            case Event.NodeChange change when change.state() != Event.State.STARTED -> hasHadNodeOutage = true;
            default -> {}
        }
    }

    private void excuseRacesAnsweredBy(Event.Send reply) {
        if (!racesByTask.isEmpty() && !reply.header().isError()) {
            racesByTask.keySet().removeIf(task -> replies.requests().isReplyToTask(reply, task));
        }
    }

    /**
     * Keeps an exception if it is a race in the handler of a waiting request.
     *
     * @param reportedTask the task that the simulator has named for the exception. A guessed task is not enough
     */
    void noteException(NodeException exception, Cause reportedTask) {
        Thrown thrown = exception.thrown();
        boolean isRace = thrown.fate().isSeenOnlyBySimulator() && thrown.type().equals(RACE_EXCEPTION);
        if (isRace && replies.requests().hasWaitingClient(reportedTask)) {
            racesByTask.put(exception.occurrence().attribution().task(), exception);
        }
    }

    /** Records a violation for each race in the handler of this operation that has made the operation fail. */
    void noteEnd(EndedOperation operation) {
        // After an outage or a lost message, the node may have retried, and failed for that reason.
        if (hasHadNodeOutage || nodesWithLostMessages.contains(operation.node())) {
            return;
        }
        Op end = operation.end();
        racesByTask.forEach((task, race) -> {
            Occurrence occurrence = race.occurrence();
            if (replies.explainsFailure(occurrence, race.text(), end) && replies.belongsTo(occurrence, end)) {
                violationsByTask.put(task, operation.failedHandlerViolation(because(race)));
            }
        });
    }

    private static String because(NodeException race) {
        return ", because %s threw a %s at %s"
                .formatted(race.node(), RACE_EXCEPTION, Phrases.plain(race.thrown().place()));
    }

    /** Returns the first violation whose race has not been excused since, for example by a late reply. */
    Optional<Violation> violation() {
        for (Map.Entry<Cause, Violation> entry : violationsByTask.entrySet()) {
            if (racesByTask.containsKey(entry.getKey())) {
                return Optional.of(entry.getValue());
            }
        }
        return Optional.empty();
    }
}

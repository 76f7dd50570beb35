package bench.run.monitor;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Attribution;
import bench.history.BodyMemo;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import bench.net.Header;
import bench.net.Message;
import bench.net.ReplyLinker;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.run.log.LogReader;
import bench.run.log.LostReplies;
import bench.run.log.Occurrence;
import bench.workload.Workload;
import bench.workload.larger.Dimension;

/**
 * Fails a request that a bug in its handler has cost its reply. {@link LostReplies} says which exceptions cost one, and
 * this class excuses those that a correct node may throw, too. Nodes wrap timeouts and error replies in exceptions of
 * their own, so one is excused if its node may have given up. A handler that has not waited has no such excuse. If
 * only its words excuse an exception, and the journal shows nothing that could have timed out, there is a warning.
 */
public final class HandlerChecker implements Journal {

    private static final String RACE = ConcurrentModificationException.class.getSimpleName();

    /** A request that has waited this long may have run into a timeout of its node. */
    private static final long SHORT_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final TimeoutMatcher TIMEOUTS = TimeoutMatcher.LENIENT;

    private final boolean checksAll;
    private final boolean checksRaces;
    private final boolean hasElections;
    private final LogReader reader = new LogReader();
    private final LostReplies replies = new LostReplies();

    /** The exceptions without an excuse, which may still cost a request that waits. */
    private final List<Suspect> suspects = new ArrayList<>();

    /** By task, the concurrent modifications after which the node has not gone on with the request. */
    private final Map<Cause, Suspect> races = new HashMap<>();

    private final SequencedMap<Cause, Violation> lostToRaces = new LinkedHashMap<>();
    private Optional<Violation> violation = Optional.empty();
    private Optional<Supplier<Finding>> warning = Optional.empty();

    /** By client, the body of its latest request. An operation may consist of requests of several types. */
    private final Map<String, String> lastRequests = new HashMap<>();

    private final Set<Long> errorsUnderWay = new HashSet<>();
    private final BodyMemo<Boolean> isErrorBody = new BodyMemo<>(send -> Header.isError(send.body()));
    private final Map<String, Long> lastErrorNanos = new HashMap<>();

    /** The requests of nodes that have no reply yet, and the replies in flight, each with the node that has asked. */
    private final Map<Long, String> awaited = new HashMap<>();

    private final Map<String, Long> lastReplyNanos = new HashMap<>();
    private final Set<String> servingNodes = new HashSet<>();
    private final Set<String> nodesWithLosses = new HashSet<>();
    private boolean hasHadFault;
    private boolean hasHadOutage;

    /**
     * @param logged          has the frames of the exception once the log below it has been read
     * @param followsArrival  if so, it has no excuse, but counts only against the request that has just arrived
     * @param mayHaveTimedOut whether the journal shows any reason for a timeout
     */
    private record Suspect(
            Occurrence at, Thrown thrown, Supplier<Thrown> logged, boolean followsArrival, boolean mayHaveTimedOut) {}

    public HandlerChecker(TestOptions test) {
        Workload workload = test.newWorkload();
        this.checksAll = test.follows(Rule.CHECK_HANDLERS);
        this.checksRaces = test.follows(Rule.CHECK_CONCURRENT_MODIFICATION);
        this.hasElections =
                workload.coordination() == Coordination.CONSENSUS
                        && !workload.requests().ranges().ends().has(Dimension.BACKLOG);
    }

    /** What must get the events of the run. */
    public Journal journal() {
        return checksAll ? new ReplyLinker(this) : checksRaces ? this : Journal.NOBODY;
    }

    @Override
    public void record(long nanos, Event event) {
        replies.record(nanos, event);
        hasHadFault |= event instanceof Event.Lost || event instanceof Event.Fault;
        switch (event) {
            case Event.Send send -> noteSend(send);
            case Event.Recv(long id, _, String dest) -> {
                if (errorsUnderWay.remove(id)) {
                    lastErrorNanos.put(dest, nanos);
                }
                if (awaited.remove(id, dest)) {
                    lastReplyNanos.put(dest, nanos);
                }
            }
            case Event.Lost lost when Message.isBetweenServers(lost.src(), lost.dest()) ->
                    nodesWithLosses.addAll(List.of(lost.src(), lost.dest()));
            case Event.NodeChange change -> hasHadOutage |= change.state() != Event.State.STARTED;
            case Event.Log log when checksAll || log.thrown().isPresent() ->
                    reader.read(nanos, log, _ -> {}).ifPresent(thrown -> noteException(nanos, log, thrown));
            case Event.Operation end when !end.op().isInvoke() -> noteEnd(end);
            default -> {}
        }
    }

    /** A race has cost nothing if the node goes on with its request, or answers it however late. */
    private void noteSend(Event.Send send) {
        boolean isError = isErrorBody.get(send);
        if (isError) {
            errorsUnderWay.add(send.id());
        }
        if (Message.isClient(send.src())) {
            lastRequests.put(send.src(), send.body());
        }
        if (!Message.isClient(send.dest())) {
            races.remove(send.attribution().task());
            noteCall(send);
        } else if (!isError) {
            races.keySet().removeIf(task -> replies.answers(send, task));
        }
    }

    private void noteCall(Event.Send send) {
        if (send.request().isPresent()) {
            awaited.remove(send.request().getAsLong());
            awaited.put(send.id(), send.dest());
        } else if (checksAll && !Message.isClient(send.src()) && send.body().contains("\"msg_id\"")) {
            awaited.put(send.id(), send.src());
        }
    }

    private void noteException(long nanos, Event.Log log, Supplier<Thrown> logged) {
        Thrown thrown = logged.get();
        Attribution by = replies.complete(nanos, log.node(), log.attribution());
        Occurrence at =
                new Occurrence(
                        log.node(),
                        nanos,
                        by,
                        thrown.fate() == Thrown.Fate.PRINTED
                                ? Occurrence.Effect.PRINTED
                                : Occurrence.Effect.ENDED_TASK);
        long sinceNanos = replies.waitingSinceNanos(nanos);
        boolean hasWaitedLong = nanos - sinceNanos >= SHORT_TIMEOUT_NANOS;
        boolean hasHadTrouble = hasHadFault || lastErrorNanos.getOrDefault(log.node(), -1L) >= sinceNanos;
        Suspect suspect =
                new Suspect(
                        at,
                        thrown,
                        logged,
                        replies.followsArrival(at),
                        hasWaitedLong
                                || hasHadTrouble
                                || lastReplyNanos.getOrDefault(log.node(), -1L) >= sinceNanos
                                || awaited.containsValue(log.node()));
        if (checksRaces
                && thrown.fate().isHidden()
                && thrown.type().equals(RACE)
                && replies.isWaiting(log.attribution().task())) {
            races.put(by.task(), suspect);
        }
        boolean mayEndHandler = !thrown.fate().isHidden() || thrown.fate() == Thrown.Fate.FUTURE;
        boolean mayLackLeader = hasElections && (hasHadFault || !servingNodes.contains(log.node()));
        if (!checksAll || !mayEndHandler || thrown.rpcError().isPresent() || mayLackLeader) {
            return;
        }
        boolean mayHaveGivenUp = hasHadTrouble || hasWaitedLong && !TimeoutMatcher.isAccident(thrown);
        if (!mayHaveGivenUp || suspect.followsArrival) {
            suspects.add(suspect);
        } else if (!TIMEOUTS.matches(thrown)) { // an earlier one may have come from a timer, as a request arrived
            suspects.removeIf(each -> each.at.node().equals(log.node()));
        }
    }

    private void noteEnd(Event.Operation operation) {
        Op end = operation.op();
        String node = operation.node();
        String request = lastRequests.remove(operation.client());
        String type = request == null || end.isOk() ? end.f() : Header.of(request).type();
        if (end.isOk()) {
            servingNodes.add(node);
        } else if (checksAll && violation.isEmpty()) {
            violation =
                    end.error() instanceof OpError.Malformed
                            ? Optional.of(failureOf(end, type, Phrases.because(end)))
                            : suspects.stream()
                                    .filter(it -> isToBlame(it, end))
                                    .findFirst()
                                    .map(it ->
                                            failureOf(
                                                    end,
                                                    type,
                                                    ", because %s threw %s"
                                                            .formatted(it.at.node(), Phrases.plain(it.thrown.text()))));
            warning =
                    warning.or(() ->
                            suspects.stream()
                                    .filter(it -> !it.mayHaveTimedOut && hasCost(it, end))
                                    .findFirst()
                                    .map(it -> () -> warningOf(it, type)));
        }
        boolean mayHaveRetried = hasHadOutage || nodesWithLosses.contains(node);
        races.forEach((task, race) -> {
            if (!mayHaveRetried
                    && replies.hasCost(race.at, race.thrown.text(), end)
                    && replies.belongsTo(race.at, end)) {
                lostToRaces.put(
                        task,
                        failureOf(
                                end,
                                type,
                                ", because %s threw a %s at %s"
                                        .formatted(race.at.node(), RACE, Phrases.plain(race.thrown.place()))));
            }
        });
        suspects.removeIf(each -> each.at.nanos() < replies.waitingSinceNanos(end.time()));
    }

    /** After a wait, the words of a timeout excuse an exception: its own, or those of a reply that rewords it. */
    private boolean isToBlame(Suspect suspect, Op end) {
        String text = suspect.thrown.text();
        boolean isTimeout =
                TIMEOUTS.matches(suspect.thrown)
                        || end.error() instanceof OpError.Reply(_, String why)
                                && !why.contains(text)
                                && TIMEOUTS.matches(why);
        return hasCost(suspect, end) && (!isTimeout || replies.cameAtOnce(suspect.at, text, end));
    }

    private boolean hasCost(Suspect suspect, Op end) {
        return replies.hasCost(suspect.at, suspect.thrown.text(), end)
                && (!suspect.followsArrival || replies.belongsTo(suspect.at, end));
    }

    private static Finding warningOf(Suspect suspect, String type) {
        return Finding.of(Code.EXCUSED_EXCEPTION)
                .at(suspect.at.node(), suspect.at.nanos())
                .withStack(suspect.logged.get().stack().stream().limit(1).toList())
                .with("exception", suspect.thrown.text())
                .with("request", "%s of a client at %s".formatted(type, Times.seconds(suspect.at.nanos())));
    }

    private static Violation failureOf(Op end, String type, String because) {
        return new Violation(
                "failed-handler",
                List.of(),
                List.of(end),
                clients -> List.of("The %s of %s failed%s.".formatted(type, clients.at(end), because)));
    }

    public Optional<Violation> violation() {
        lostToRaces.keySet().retainAll(races.keySet());
        return lostToRaces.isEmpty() ? violation : Optional.of(lostToRaces.firstEntry().getValue());
    }

    /** In a run without a violation, the first exception that has cost a request, and that only words excuse. */
    public Optional<Finding> warning() {
        return warning.map(Supplier::get);
    }
}

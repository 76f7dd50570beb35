package bench.run;

import module java.base;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.net.DeliveryCost;
import bench.net.Header;
import bench.run.log.HelperLine;
import bench.run.log.LoggedExceptions;
import bench.run.log.LoggedMistakes;
import bench.workload.Workload;
import bench.workload.larger.Dimension;

/**
 * Finds a request that failed for a bug in its handler, and not because the node was slow: its reply was malformed, or
 * an exception cost the reply. A timeout and an error reply from a store or a peer are no such exceptions. Nodes wrap
 * these in exceptions of their own, so one is also excused if the node may have given up on the request. A handler
 * that has not waited can have got neither, whatever the words of its exception or its reply.
 */
final class HandlerChecker implements Journal {

    static final int CRASH = 13;
    private static final String ANOMALY = "failed-handler";
    /** Reading the clock takes a process a little virtual time, but less than any message takes. */
    private static final long TURN_NANOS = DeliveryCost.NORMAL_NANOS;
    /** A request that has waited this long may have run into a timeout of its node. */
    private static final long SHORT_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** What the libraries of the usual languages call a timeout, or an error reply. */
    private static final Pattern EXPECTED = Pattern.compile(
            "(?i)time(?:d)?[ _-]?out|deadline|elapsed|cancel|queue\\.Empty|rpc[ _]?(?:error|exception)");
    /** Exceptions that nobody throws to report a timeout, whatever else their text says. */
    private static final Pattern ACCIDENTAL =
            Pattern.compile("NullPointer|OutOfBounds|ConcurrentModification|IndexError|changed size|runtime error");

    private final boolean hasElections;
    /** The ids of the error replies that are under way. */
    private final Set<Long> errors = new HashSet<>();
    private final Map<String, Long> lastErrorNanos = new HashMap<>();
    private final Map<String, Arrival> lastArrivals = new HashMap<>();
    private final Map<String, LoggedExceptions> logs = new HashMap<>();
    private final OpenRequests requests = new OpenRequests();
    /** By client. */
    private final Map<String, Waiting> waiting = new HashMap<>();
    private final Set<String> servingNodes = new HashSet<>();
    private boolean hasHadFault;
    private Optional<Violation> violation = Optional.empty();

    private record Arrival(long nanos, long id, String src) {
    }

    /** @param suspects the exceptions since the operation began that may count against it */
    private record Waiting(long beginNanos, List<Thrown> suspects) {
    }

    /** @param request the one whose arrival has caused the exception */
    private record Thrown(String node, String text, Optional<OpenRequests.Request> request) {

        boolean isAccidental() {
            return ACCIDENTAL.matcher(text).find();
        }

        boolean soundsExpected() {
            return !isAccidental() && EXPECTED.matcher(text).find();
        }
    }

    HandlerChecker(TestOptions test) {
        Workload workload = test.newWorkload();
        this.hasElections = workload.coordination() == Coordination.CONSENSUS
                && !workload.ranges().ends().has(Dimension.BACKLOG);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> {
                Header header = Header.of(send.body());
                requests.noteSend(send, header, causeOf(send.src(), nanos, send.attribution()));
                if (header.isError()) {
                    errors.add(send.id());
                }
            }
            case Event.Recv(long id, String src, String dest) -> {
                lastArrivals.put(dest, new Arrival(nanos, id, src));
                if (errors.remove(id)) {
                    lastErrorNanos.put(dest, nanos);
                }
            }
            case Event.Lost _, Event.Fault _ -> hasHadFault = true;
            case Event.Log(String node, String line, Attribution by) -> exceptionIn(node, line).ifPresent(text ->
                    noteException(nanos, new Thrown(node, text, requests.noteException(causeOf(node, nanos, by)))));
            case Event.Operation begin when begin.op().isInvoke() ->
                    waiting.put(begin.client(), new Waiting(nanos, new ArrayList<>()));
            case Event.Operation end -> noteEnd(end, waiting.remove(end.client()).suspects);
            default -> { }
        }
    }

    /** The cause is unknown if a message and a timer wake a process together. That message has not waited either. */
    private Cause causeOf(String node, long nanos, Attribution by) {
        return by.cause() == Cause.UNKNOWN && lastArrivals.get(node) instanceof Arrival last && last.nanos == nanos
                ? new Cause.Arrival(last.id) : by.cause();
    }

    private Optional<String> exceptionIn(String node, String line) {
        if (LoggedMistakes.COPIED_MESSAGE.matcher(line).lookingAt()) {
            return Optional.empty();
        }
        Optional<HelperLine> ofHelper = HelperLine.parse(line);
        Optional<String> exception = logs.computeIfAbsent(node, _ -> new LoggedExceptions())
                .next(ofHelper.map(HelperLine::sentence).orElse(line));
        return ofHelper.isEmpty() ? exception : ofHelper
                .filter(own -> own.code().equals("exception") || own.arguments().contains("future"))
                .map(own -> own.text().replaceFirst(".*? failed: ", ""));
    }

    private void noteException(long nanos, Thrown thrown) {
        boolean mayLackLeader = hasElections && (hasHadFault || !servingNodes.contains(thrown.node));
        if (mayLackLeader || thrown.soundsExpected() && thrown.request.isEmpty()) {
            return;
        }
        Arrival last = lastArrivals.get(thrown.node);
        if (last != null && waiting.containsKey(last.src) && nanos - last.nanos < TURN_NANOS) {
            waiting.get(last.src).suspects.add(thrown); // the request has only just arrived
            return;
        }
        // Any request that waits may be the one whose handler has thrown.
        long sinceNanos = waiting.values().stream().mapToLong(Waiting::beginNanos).min().orElse(nanos);
        boolean mayHaveGivenUp = hasHadFault || lastErrorNanos.getOrDefault(thrown.node, -1L) >= sinceNanos
                || !thrown.isAccidental() && nanos - sinceNanos >= SHORT_TIMEOUT_NANOS;
        if (!mayHaveGivenUp) {
            waiting.values().forEach(request -> request.suspects.add(thrown));
        } else if (!thrown.soundsExpected()) { // an earlier exception may have come from a timer, as a request arrived
            waiting.values().forEach(request -> request.suspects.removeIf(each -> each.node.equals(thrown.node)));
        }
    }

    private void noteEnd(Event.Operation end, List<Thrown> suspects) {
        if (end.op().isOk()) {
            servingNodes.add(end.node());
        } else if (end.op().error() instanceof OpError.Malformed) {
            fail(end.op(), Phrases.because(end.op()));
        } else {
            suspects.stream().filter(thrown -> hasCostReply(thrown, end)).findFirst().ifPresent(thrown ->
                    fail(end.op(), ", because %s threw %s".formatted(thrown.node, Phrases.plain(thrown.text))));
        }
    }

    private static boolean hasCostReply(Thrown thrown, Event.Operation end) {
        boolean isOwn = thrown.node.equals(end.node());
        Optional<OpenRequests.Request> failedAtOnce = thrown.request.filter(OpenRequests.Request::hasFailedAtOnce);
        boolean hasNotWaited = failedAtOnce.filter(request -> request.asker.equals(end.client())).isPresent();
        return switch (end.op().error()) {
            case OpError.Timeout _ -> isOwn && (hasNotWaited || !thrown.soundsExpected());
            case OpError.Reply(int code, String text) when code == CRASH && text.contains(thrown.text) ->
                    failedAtOnce.isPresent() || !thrown.soundsExpected(); // also if a peer has thrown it
            case OpError.Reply(int code, String text) when code == CRASH ->
                    isOwn && (hasNotWaited || !thrown.soundsExpected() && !EXPECTED.matcher(text).find());
            case null, default -> false;
        };
    }

    private void fail(Op end, String because) {
        violation = violation.or(() -> Optional.of(failureOf(end, because)));
    }

    static Violation failureOf(Op end, String because) {
        return new Violation(ANOMALY, List.of(), List.of(end),
                clients -> List.of("The %s of %s failed%s.".formatted(end.f(), clients.at(end), because)));
    }

    Optional<Violation> violation() {
        return violation;
    }
}

package bench.run;

import module java.base;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Header;
import bench.net.Message;
import bench.run.log.HelperLine;
import bench.run.log.LoggedExceptions;
import bench.run.log.LoggedMistakes;

/**
 * Finds a request that failed for a bug in its handler, and not because the node was slow: its reply was malformed, or
 * an exception cost the reply. A timeout and an error reply from a store or a peer are no such exceptions.
 */
final class HandlerChecker implements Journal {

    private static final String ANOMALY = "failed-handler";
    private static final int CRASH = 13;

    /** What the libraries of the usual languages call a timeout, or an error reply. */
    private static final Pattern EXPECTED = Pattern.compile(
            "(?i)time(?:d)?[ _-]?out|deadline|elapsed|cancel|queue\\.Empty|rpc[ _]?(?:error|exception)");

    /** The bodies of the messages that are under way. */
    private final Map<Long, String> inFlight = new HashMap<>();
    /** The last message that each node has got. */
    private final Map<String, Arrival> arrivals = new HashMap<>();
    private final Map<String, LoggedExceptions> logs = new HashMap<>();
    /** For each client that waits, the exceptions since its operation began. */
    private final Map<String, List<Thrown>> waiting = new HashMap<>();
    private boolean hasHadFault;
    private Optional<Violation> violation = Optional.empty();

    private record Arrival(long nanos, String src, String body) {
    }

    /** @param sender whose message the node was handling; empty after a timer */
    private record Thrown(String node, String text, Optional<String> sender) {
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> inFlight.put(send.id(), send.body());
            case Event.Recv recv when inFlight.remove(recv.id()) instanceof String body ->
                    arrivals.put(recv.dest(), new Arrival(nanos, recv.src(), body));
            case Event.Lost lost -> {
                inFlight.remove(lost.id());
                hasHadFault = true;
            }
            case Event.Fault _ -> hasHadFault = true;
            case Event.Log(String node, String line) ->
                    exceptionIn(node, line).ifPresent(text -> noteException(nanos, node, text));
            case Event.Operation begin when begin.op().isInvoke() -> waiting.put(begin.client(), new ArrayList<>());
            case Event.Operation end -> {
                List<Thrown> meanwhile = waiting.remove(end.client());
                violation = violation.or(() -> check(end, meanwhile));
            }
            default -> { }
        }
    }

    private Optional<String> exceptionIn(String node, String line) {
        if (LoggedMistakes.COPIED_MESSAGE.matcher(line).lookingAt()) {
            return Optional.empty();
        }
        Optional<HelperLine> ofHelper = HelperLine.parse(line);
        Optional<String> exception = logs.computeIfAbsent(node, _ -> new LoggedExceptions())
                .next(ofHelper.map(HelperLine::sentence).orElse(line));
        return ofHelper.isEmpty() ? exception : ofHelper.filter(own -> own.code().equals("exception"))
                .map(own -> own.text().replaceFirst(".*? failed: ", ""));
    }

    /** A node may also throw an exception of its own when it gets an error, or when it has waited in vain. */
    private void noteException(long nanos, String node, String text) {
        Optional<Arrival> cause = Optional.ofNullable(arrivals.get(node))
                .filter(arrival -> nanos - arrival.nanos < TestRun.SIMULATED_DELIVERY_NANOS);
        boolean hasGivenUp = cause.isPresent() ? Header.of(cause.get().body).type().equals("error") : hasHadFault;
        if (!hasGivenUp && !EXPECTED.matcher(text).find()) {
            waiting.values().forEach(thrown -> thrown.add(new Thrown(node, text, cause.map(Arrival::src))));
        }
    }

    private Optional<Violation> check(Event.Operation end, List<Thrown> meanwhile) {
        if (end.op().error() instanceof OpError.Malformed) {
            return Optional.of(violation(end.op(), Phrases.because(end.op())));
        }
        return meanwhile.stream().filter(thrown -> hasCostReply(thrown, end)).findFirst().map(thrown ->
                violation(end.op(), ", because %s threw %s".formatted(thrown.node, Phrases.plain(thrown.text))));
    }

    /** After a fault, silence has other reasons, so the exception must have come straight from the request. */
    private boolean hasCostReply(Thrown thrown, Event.Operation end) {
        boolean isOwn = thrown.node.equals(end.node()) && (thrown.sender.equals(Optional.of(end.client()))
                || !hasHadFault && thrown.sender.filter(Message::isClient).isEmpty());
        return switch (end.op().error()) {
            case OpError.Timeout _ -> isOwn;
            case OpError.Reply(int code, String text) ->
                    code == CRASH && (text.contains(thrown.text) || isOwn && !EXPECTED.matcher(text).find());
            case null, default -> false;
        };
    }

    private static Violation violation(Op end, String because) {
        return new Violation(ANOMALY, List.of(), List.of(end),
                clients -> List.of("The %s of %s failed%s.".formatted(end.f(), clients.at(end), because)));
    }

    Optional<Violation> violation() {
        return violation;
    }
}

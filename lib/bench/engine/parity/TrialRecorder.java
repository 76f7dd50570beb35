package bench.engine.parity;

import module java.base;
import bench.check.Violation.Clients;
import bench.engine.parity.Problem.Type;
import bench.engine.parity.Trial.Flag;
import bench.engine.parity.Trial.Outcome;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import bench.node.NodeFailure;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;
import bench.run.result.RunResult;
import bench.workload.model.Exchange;

/** Lists the outcomes of a {@link Trial}, from replies and logs. One thread may read it while others record. */
final class TrialRecorder implements Journal {

    /** What Java says if it cannot start on this machine, or with its options. */
    private static final Pattern NO_JVM =
            Pattern.compile("initialization of VM|insufficient memory|Could not create the Java Virtual Machine");

    /** The errors not-supported, malformed-request and crash. A correct node may reply with the others. */
    private static final Set<Integer> FAULTY_CODES = Set.of(10, 12, 13);

    private static final Set<NodeError.Type> NO_REPLY =
            Set.of(
                    NodeError.Type.NO_ANSWER,
                    NodeError.Type.UNUSABLE_ANSWER,
                    NodeError.Type.UNFINISHED_ANSWER,
                    NodeError.Type.NO_ANSWER_AFTER_REQUEST,
                    NodeError.Type.NOT_STARTED);

    /** A process must get as far as a simulated node gets in this time, and through each type of request. */
    private static final long QUICK_NANOS = 500_000_000;

    private final LogReader logs = new LogReader();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
    private final Set<String> answeredTypes = new HashSet<>();

    /** These three are of the request in flight. */
    private final List<Problem> problems = new ArrayList<>();

    private final Set<String> timeouts = new HashSet<>();
    private String requestType = "init";
    private String hiddenException = "";
    private int progress;
    private int requiredProgress = 1;

    /** All that has happened until now. The journal calls it a crash if the simulator stops a node. */
    synchronized Trial trial() {
        Trial trial =
                new Trial(
                        Stream.concat(outcomes.stream(), Stream.of(outcome())).toList(),
                        progress,
                        Math.min(progress, requiredProgress),
                        Set.copyOf(flags));
        return trial.has(Flag.HUNG) ? trial.without(Type.CRASH) : trial;
    }

    private Outcome outcome() {
        return new Outcome(List.copyOf(problems), Set.copyOf(timeouts));
    }

    @Override
    public synchronized void record(long nanos, Event event) {
        if (event instanceof Event.NodeChange(_, Event.State state, String why) && why != null) {
            add(Type.CRASH, "", state == Event.State.DEAF ? "goes deaf, because " + why : why);
        } else if (event instanceof Event.Log log) {
            logs.readJava(nanos, log).ifPresent(thrown -> threw(thrown, HelperLine.withoutCodes(log.line())));
            if (NO_JVM.matcher(log.line()).find()) {
                flags.add(Flag.JVM_DID_NOT_START);
            }
        }
    }

    /** An error reply of a store or a peer is part of a correct run. What the node makes of it shows in its reply. */
    private void threw(Thrown thrown, String line) {
        if (thrown.fate().isHidden()) {
            flags.add(Flag.HIDDEN_EXCEPTION);
            hiddenException = line;
        } else if (TimeoutMatcher.STRICT.matches(thrown)) {
            timeouts.add(thrown.place() + thrown.type());
        } else if (!thrown.isRpcError()) {
            add(
                    Type.LOGGED_EXCEPTION,
                    thrown.place() + thrown.type(),
                    "logs: " + (thrown.fate() == Thrown.Fate.PRINTED ? thrown.text() : line));
        }
    }

    private void add(Type type, String subject, String text) {
        Problem problem = new Problem(type, subject, progress, text);
        if (problems.stream().noneMatch(problem::isSameAs)) {
            problems.add(problem);
        }
    }

    synchronized void started() {
        progress++;
    }

    synchronized void asked(String nextType) {
        outcomes.add(outcome());
        problems.clear();
        timeouts.clear();
        requestType = nextType;
    }

    /** The request after the first of a type is required, too: it may read what that one has written. */
    synchronized void accepted(Exchange exchange) {
        progress++;
        if (answeredTypes.add(requestType) || exchange.end().time() <= QUICK_NANOS) {
            requiredProgress = progress + 1;
        }
    }

    /** No further request follows this one: either all are through, or it has not got its expected reply. */
    synchronized void finished(Exchange last, boolean wasAccepted) {
        if (wasAccepted) {
            flags.add(Flag.COMPLETE);
            return;
        }
        String text = "answers " + requestType + " with " + last.describeReply(Clients.BY_PROCESS);
        if (last.isAnswered()) {
            add(Type.WRONG_REPLY, requestType, "wrongly " + text);
        } else if (last.end().error() instanceof OpError.Reply(int code, String why)
                && FAULTY_CODES.contains(code)
                && !TimeoutMatcher.STRICT.matches(why)) {
            add(Type.ERROR_REPLY, requestType, text);
        }
    }

    /** @param last the last request once more, after a pause */
    synchronized void waitedForTimers(Exchange last) {
        flags.add(Flag.WAITED_FOR_TIMERS);
        if (last.isAnswered()) {
            answeredTypes.add(requestType);
        }
    }

    synchronized void ended(RunResult run) {
        if (run.wasStopped()) {
            flags.add(Flag.HUNG);
        } else if (run.failure().orElse(null) instanceof NodeFailure failure
                && !NO_REPLY.contains(failure.mistake().type())) {
            add(Type.CRASH, "", failure.reason());
        }
    }

    /** A request without a reply is a problem if the nodes have thrown, or have never answered one of its type. */
    synchronized void recordUnanswered() {
        if (flags.contains(Flag.COMPLETE) || trial().hasFailed()) {
            return;
        } else if (flags.contains(Flag.HIDDEN_EXCEPTION)) {
            add(Type.UNANSWERED, requestType, "does not serve " + requestType + " after " + hiddenException);
        } else if (!answeredTypes.contains(requestType)) {
            add(Type.UNANSWERED, requestType, "never succeeds with " + requestType);
        }
    }
}

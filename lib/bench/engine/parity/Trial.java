package bench.engine.parity;

import module java.base;
import bench.engine.parity.Symptom.Kind;
import bench.finding.Mistake;
import bench.history.Event;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.Thrown;
import bench.node.NodeFailure;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;
import bench.run.result.RunResult;
import bench.workload.model.Exchange;

/**
 * How far nodes have come with the requests of a {@link TrialClient}, and what has gone wrong. Their start is the first
 * step, and each expected reply is another one. One thread may read it while others record.
 */
final class Trial implements Journal {

    /** The class of an exception that has ended a thread, begins a stack trace, or is named with its package. */
    private static final Pattern EXCEPTION = Pattern.compile("(?:^Exception in thread \".*?\" "
            + "|(?:^|(?<=\\s)(?=\\w+\\.))(?=[\\w.$]+\\w(?:Exception|Error)\\b))([\\w.$]+)");
    /** An exception that a slow machine can cause. */
    private static final Pattern TIMEOUT =
            Pattern.compile("(Timeout|Interrupted|Cancellation)\\w*Exception|RpcError|(?i: timed out)");
    /** What Java says if it cannot start on this machine. */
    private static final Pattern NO_JVM =
            Pattern.compile("initialization of VM|insufficient memory|Could not create the Java Virtual Machine");

    /** The errors not-supported, malformed-request and crash. A correct node may reply with the others. */
    private static final Set<Integer> FAULTY_CODES = Set.of(10, 12, 13);
    private static final Set<Mistake.Type> SILENCES = Set.of(Mistake.Type.NO_ANSWER, Mistake.Type.UNUSABLE_ANSWER,
            Mistake.Type.UNFINISHED_ANSWER, Mistake.Type.NOT_STARTED);

    /** A process has to make the steps that a simulated node makes in this time. */
    private static final long QUICK_NANOS = 500_000_000;

    private final List<Symptom> symptoms = new ArrayList<>();
    private final Set<String> servedTypes = new HashSet<>();
    private String pendingType = "init";
    private int steps;
    private int essentialSteps = 1;
    private int exchanges;
    private boolean isComplete;
    private boolean hasOutlastedTimers;
    /** The last one that a future has swallowed. A process would not show it, but only what follows from it. */
    private Optional<String> hiddenException = Optional.empty();
    private boolean isExcused;
    private boolean wasStopped;

    // ---- recording ----

    @Override
    public synchronized void record(long nanos, Event event) {
        if (event instanceof Event.NodeChange(_, Event.State state, String why) && why != null) {
            add(Kind.CRASH, "", state == Event.State.DEAF ? "goes deaf, because " + why : why);
        } else if (event instanceof Event.Log log) {
            read(log);
        }
    }

    private void read(Event.Log log) {
        String line = log.line();
        Matcher exception = EXCEPTION.matcher(line);
        if (LogReader.exceptionIn(log).orElse(null) instanceof Thrown thrown) {
            if (thrown.fate().isHidden()) {
                hiddenException = Optional.of(HelperLine.withoutCodes(line));
            } else if (thrown.rpcError().isEmpty()) {
                addException(thrown.place() + thrown.type(), HelperLine.withoutCodes(line));
            }
        } else if (!line.startsWith("\t") && exception.find() && HelperLine.parse(line).isEmpty()) { // no frame
            addException(exception.group(1), line);
        }
        isExcused |= NO_JVM.matcher(line).find();
    }

    private void addException(String name, String line) {
        isExcused |= TIMEOUT.matcher(line).find();
        add(Kind.EXCEPTION, name, "logs: " + line);
    }

    private void add(Kind kind, String subject, String text) {
        Symptom symptom = new Symptom(kind, subject, steps, text);
        if (!shows(symptom)) {
            symptoms.add(symptom);
        }
    }

    synchronized void started() {
        steps++;
    }

    synchronized void asked(String type) {
        pendingType = type;
        exchanges++;
    }

    /** The step after the first of a type is essential, too: it may read what that one has written. */
    synchronized void accepted(Exchange exchange) {
        steps++;
        if (servedTypes.add(pendingType) || exchange.end().time() <= QUICK_NANOS) {
            essentialSteps = steps + 1;
        }
    }

    /** The pending request has not got its expected reply, and ends the script. */
    synchronized void rejected(Exchange exchange) {
        String text = "answers " + pendingType + " with " + exchange.describeReply();
        if (exchange.isAnswered()) {
            add(Kind.WRONG_REPLY, pendingType, "wrongly " + text);
        } else if (exchange.end().error() instanceof OpError.Reply(int code, String why)
                && FAULTY_CODES.contains(code) && !TIMEOUT.matcher(why).find()) {
            add(Kind.ERROR_REPLY, pendingType, text);
        }
    }

    synchronized void completed() {
        isComplete = true;
    }

    /** @param last the pending request once more, after a pause */
    synchronized void outlastedTimers(Exchange last) {
        hasOutlastedTimers = true;
        if (last.isAnswered()) {
            servedTypes.add(pendingType);
        }
    }

    synchronized void ended(RunResult run) {
        wasStopped = run.wasStopped();
        if (wasStopped) { // the journal calls that a crash
            symptoms.removeIf(symptom -> symptom.kind() == Kind.CRASH);
        } else if (run.failure().orElse(null) instanceof NodeFailure failure
                && !SILENCES.contains(failure.mistake().type())) {
            add(Kind.CRASH, "", failure.reason());
        }
    }

    /** Counts an unserved request against the nodes if they have thrown, or have never served its type. */
    synchronized void blameSilence() {
        if (isComplete || hasFailed()) {
            return;
        } else if (hiddenException.isPresent()) {
            add(Kind.UNSERVED, pendingType, "does not serve " + pendingType + " after " + hiddenException.get());
        } else if (!servedTypes.contains(pendingType)) {
            add(Kind.UNSERVED, pendingType, "never succeeds with " + pendingType);
        }
    }

    // ---- questions ----

    /** What counts against the nodes. Nothing does after a timeout, from which anything may follow. */
    synchronized List<Symptom> symptoms() {
        return isExcused ? List.of() : List.copyOf(symptoms);
    }

    synchronized boolean shows(Symptom other) {
        return symptoms.stream().anyMatch(other::isLike);
    }

    /** Whether the nodes have got beyond the symptom of another trial without it. */
    synchronized boolean avoids(Symptom other) {
        return !shows(other)
                && (steps > other.step() || steps == other.step() && hasOutlastedTimers && !other.kind().isOfRequest());
    }

    /** Whether it has a crash or an exception that the other trial has not shown. */
    boolean throwsMoreThan(Trial other) {
        return hasHiddenException() && !other.hasHiddenException()
                || symptoms().stream().anyMatch(symptom -> !symptom.kind().isOfRequest() && !other.shows(symptom));
    }

    private synchronized boolean hasHiddenException() {
        return hiddenException.isPresent();
    }

    synchronized boolean hasCrashed() {
        return symptoms.stream().anyMatch(symptom -> symptom.kind() == Kind.CRASH);
    }

    /** Whether a symptom has ended the script. */
    synchronized boolean hasFailed() {
        return symptoms.stream().anyMatch(symptom -> symptom.kind() != Kind.EXCEPTION);
    }

    synchronized boolean isComplete() {
        return isComplete;
    }

    /** Whether the simulator had to stop a node, which takes seconds. */
    synchronized boolean wasStopped() {
        return wasStopped;
    }

    synchronized int steps() {
        return steps;
    }

    synchronized int exchanges() {
        return exchanges;
    }

    /** The steps that are worth a wait in real time: the quick ones, and the first with each type of request. */
    synchronized int essentialSteps() {
        return Math.min(steps, essentialSteps);
    }
}

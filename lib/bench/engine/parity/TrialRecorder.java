package bench.engine.parity;

import module java.base;
import bench.check.Violation.Clients;
import bench.engine.parity.Symptom.Kind;
import bench.engine.parity.Trial.Fact;
import bench.engine.parity.Trial.Outcome;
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

/** Makes a {@link Trial} from the replies and the logs of nodes. One thread may read it while others record. */
final class TrialRecorder implements Journal {

    /** What Java says if it cannot start on this machine, or with its options. */
    private static final Pattern NO_JVM =
            Pattern.compile("initialization of VM|insufficient memory|Could not create the Java Virtual Machine");
    /** The errors not-supported, malformed-request and crash. A correct node may reply with the others. */
    private static final Set<Integer> FAULTY_CODES = Set.of(10, 12, 13);
    private static final Set<Mistake.Type> SILENCES = Set.of(Mistake.Type.NO_ANSWER, Mistake.Type.UNUSABLE_ANSWER,
            Mistake.Type.UNFINISHED_ANSWER, Mistake.Type.NO_ANSWER_AFTER_REQUEST, Mistake.Type.NOT_STARTED);
    /** A process has to make the steps that a simulated node makes in this time. */
    private static final long QUICK_NANOS = 500_000_000;

    private final LogReader logs = new LogReader();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Set<Fact> facts = EnumSet.noneOf(Fact.class);
    private final Set<String> servedTypes = new HashSet<>();
    /** These three are of the request in flight. */
    private final List<Symptom> symptoms = new ArrayList<>();
    private final Set<String> timeouts = new HashSet<>();
    private String type = "init";
    private String hiddenException = "";
    private int steps;
    private int essentialSteps = 1;

    /** All that has happened until now. The journal calls it a crash if the simulator stops a node. */
    synchronized Trial trial() {
        Trial trial = new Trial(Stream.concat(outcomes.stream(), Stream.of(outcome())).toList(), steps,
                Math.min(steps, essentialSteps), Set.copyOf(facts));
        return trial.has(Fact.STOPPED) ? trial.without(Kind.CRASH) : trial;
    }

    private Outcome outcome() {
        return new Outcome(List.copyOf(symptoms), Set.copyOf(timeouts));
    }

    @Override
    public synchronized void record(long nanos, Event event) {
        if (event instanceof Event.NodeChange(_, Event.State state, String why) && why != null) {
            add(Kind.CRASH, "", state == Event.State.DEAF ? "goes deaf, because " + why : why);
        } else if (event instanceof Event.Log log) {
            logs.readJava(nanos, log).ifPresent(thrown -> threw(thrown, HelperLine.withoutCodes(log.line())));
            if (NO_JVM.matcher(log.line()).find()) {
                facts.add(Fact.NO_JVM);
            }
        }
    }

    /** An error reply of a store or a peer is part of a correct run. What the node makes of it shows in its reply. */
    private void threw(Thrown thrown, String line) {
        if (thrown.fate().isHidden()) {
            facts.add(Fact.HIDDEN_EXCEPTION);
            hiddenException = line;
        } else if (thrown.isTimeout()) {
            timeouts.add(thrown.place() + thrown.type());
        } else if (!thrown.isRpcError()) {
            add(Kind.EXCEPTION, thrown.place() + thrown.type(),
                    "logs: " + (thrown.fate() == Thrown.Fate.PRINTED ? thrown.text() : line));
        }
    }

    private void add(Kind kind, String subject, String text) {
        Symptom symptom = new Symptom(kind, subject, steps, text);
        if (symptoms.stream().noneMatch(symptom::isLike)) {
            symptoms.add(symptom);
        }
    }

    synchronized void started() {
        steps++;
    }

    synchronized void asked(String requestType) {
        outcomes.add(outcome());
        symptoms.clear();
        timeouts.clear();
        type = requestType;
    }

    /** The step after the first of a type is essential, too: it may read what that one has written. */
    synchronized void accepted(Exchange exchange) {
        steps++;
        if (servedTypes.add(type) || exchange.end().time() <= QUICK_NANOS) {
            essentialSteps = steps + 1;
        }
    }

    /** The request has not got its expected reply, and is the last one. */
    synchronized void rejected(Exchange exchange) {
        String text = "answers " + type + " with " + exchange.describeReply(Clients.BY_PROCESS);
        if (exchange.isAnswered()) {
            add(Kind.WRONG_REPLY, type, "wrongly " + text);
        } else if (exchange.end().error() instanceof OpError.Reply(int code, String why)
                && FAULTY_CODES.contains(code) && !Thrown.tellsOfTimeout(why)) {
            add(Kind.ERROR_REPLY, type, text);
        }
    }

    synchronized void completed() {
        facts.add(Fact.COMPLETE);
    }

    /** @param last the last request once more, after a pause */
    synchronized void outlastedTimers(Exchange last) {
        facts.add(Fact.OUTLASTED_TIMERS);
        if (last.isAnswered()) {
            servedTypes.add(type);
        }
    }

    synchronized void ended(RunResult run) {
        if (run.wasStopped()) {
            facts.add(Fact.STOPPED);
        } else if (run.failure().orElse(null) instanceof NodeFailure failure
                && !SILENCES.contains(failure.mistake().type())) {
            add(Kind.CRASH, "", failure.reason());
        }
    }

    /** Counts an unserved request against the nodes if they have thrown, or have never served its type. */
    synchronized void blameSilence() {
        if (facts.contains(Fact.COMPLETE) || trial().hasFailed()) {
            return;
        } else if (facts.contains(Fact.HIDDEN_EXCEPTION)) {
            add(Kind.UNSERVED, type, "does not serve " + type + " after " + hiddenException);
        } else if (!servedTypes.contains(type)) {
            add(Kind.UNSERVED, type, "never succeeds with " + type);
        }
    }
}

package bench.workload.model;

import module java.base;
import bench.check.RequestExpectation;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.workload.Settings;
import bench.workload.Workload;
import bench.workload.generator.Invocation;

/**
 * The quiet run of a workload: a test without faults, which sends one request at a time, and compares each reply with
 * the workload's {@link Model}. {@link #drive} sends the requests, and {@link #check} gives the verdict on a
 * history.
 *
 * @param isAlwaysAvailable whether the test demands availability. A node then gets no time for an election, and may not
 *                          refuse a request as a follower
 */
public record QuietRun(Workload workload, Settings settings, boolean isAlwaysAvailable) {

    /** Carries the requests of a quiet run to the nodes. */
    public interface Transport {

        /** Waits for the pause, sends a request to a node, and waits for its outcome. Empty if the run is over. */
        Optional<Exchange> perform(Duration pause, String node, Invocation request);

        /** Called when the last request has got an acceptable reply, so that the next one is no retry. */
        default void accepted(Exchange exchange) {}
    }

    /**
     * How the nodes' replies have differed from the model.
     *
     * @param violations the mismatch that fails the run, under the requirement that it violates. There is at most one,
     *     because checking ends with it
     * @param warning the first reply that was wrong, but tolerated
     * @param checkedRequestCount how many requests were compared with the model, from the first one on
     */
    public record Deviations(
            Map<Requirement, Violation> violations, Optional<Violation> warning, int checkedRequestCount) {}

    /** Sends the requests of the model's script, up to the first mismatch. */
    public void drive(Transport transport) {
        drive(transport, Set.of());
    }

    /** Sends the requests of the model's script, but leaves out these types if the script can do without them. */
    public void drive(Transport transport, Set<String> unwantedTypes) {
        Model model = workload.model();
        Set<String> skippedTypes = model.buildsOnReplies() ? Set.of() : unwantedTypes;
        QuietClient client =
                new QuietClient(settings.nodes(), coordination(), transport, newChecker(model), skippedTypes);
        try {
            model.exercise(client);
        } catch (QuietClient.StopException _) {
            // The script has ended early. The history shows why, and check() reports it.
        }
    }

    /**
     * Checks the history of a quiet run, or of a scenario with some of its requests. Checking stops without a violation
     * when two requests overlap, because either may affect the other. It also stops at a request that no client would
     * send.
     */
    public Deviations check(History history) {
        ExchangeChecker checker = newChecker(workload.model());
        List<Op> invocations = history.invocations().toList();
        for (int i = 0; i < invocations.size(); i++) {
            Op invocation = invocations.get(i);
            Op completion = history.completionOf(invocation);
            boolean isUnfinished = completion.isInvoke();
            boolean overlapsNext = i + 1 < invocations.size() && invocations.get(i + 1).time() < completion.time();
            if (!isJsonRequest(invocation) || isUnfinished || overlapsNext) {
                break;
            }

            Exchange exchange = Exchange.of(settings.nodeOf(invocation.process()), invocation, completion);
            ExchangeChecker.Outcome outcome = checker.check(exchange);
            if (outcome == ExchangeChecker.Outcome.STOP) {
                break;
            }
        }
        return checker.deviations();
    }

    /** Whether an operation is a request that is given as JSON, as all those of a quiet run are. */
    private static boolean isJsonRequest(Op invocation) {
        return invocation.f().equals(RequestExpectation.REQUEST);
    }

    private ExchangeChecker newChecker(Model model) {
        return new ExchangeChecker(model, settings.nodes(), coordination());
    }

    private Coordination coordination() {
        return isAlwaysAvailable ? Coordination.NONE : workload.coordination();
    }

    /**
     * If a violation is about a request that was repeated until the time was up, returns the first try of that request.
     * The proof of such a violation ends with the first try and the last one.
     *
     * @param proof the invocations of the violation's operations
     */
    public static Optional<Op> firstTryOfRepeatedRequest(List<Op> proof) {
        if (proof.size() < 2) {
            return Optional.empty();
        }
        Op first = proof.get(proof.size() - 2);
        Op last = proof.getLast();
        boolean isSameRequest = isJsonRequest(first) && first.value().equals(last.value());
        boolean hasWaitedLong = last.time() - first.time() > QuietClient.MAX_WAIT_NANOS / 2;
        return isSameRequest && hasWaitedLong ? Optional.of(first) : Optional.empty();
    }
}

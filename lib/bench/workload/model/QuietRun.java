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
 * Drives a quiet run with a workload's model, and checks its history.
 *
 * @param isAlwaysAvailable whether the test demands availability, which leaves no room for elections and followers
 */
public record QuietRun(Workload workload, Settings settings, boolean isAlwaysAvailable) {

    /** Gets requests to the nodes. */
    public interface Transport {

        /** Waits, and performs an operation. Returns empty if the run is over. */
        Optional<Exchange> perform(Duration pause, String node, Invocation request);

        /** Hears that the last request has got its expected reply, so that the next one is no retry. */
        default void accepted(Exchange exchange) {}
    }

    /**
     * @param violations at most one, because checking ends with it
     * @param checked    how many requests were compared with the model, from the first one on
     */
    public record Deviations(Map<Requirement, Violation> violations, Optional<Violation> warning, int checked) {}

    /** Sends the requests of the model's script, up to the first mismatch. {@link #check} gives the verdict. */
    public void drive(Transport transport) {
        drive(transport, Set.of());
    }

    /** Leaves out these types of request, if the script can do without them. */
    public void drive(Transport transport, Set<String> without) {
        Model model = workload.model();
        try {
            model.exercise(
                    new QuietClient(
                            settings.nodes(),
                            coordination(),
                            transport,
                            checker(model),
                            model.buildsOnReplies() ? Set.of() : without));
        } catch (QuietClient.StopException _) {
            // the history shows why
        }
    }

    /**
     * Checks the history of a quiet run, or of a scenario with some of its requests. Checking ends without a violation
     * at two requests that overlap, because either may affect the other, and at one that no client would send.
     */
    public Deviations check(History history) {
        ExchangeChecker checker = checker(workload.model());
        List<Op> begins = history.invocations().toList();
        for (int i = 0; i < begins.size(); i++) {
            Op begin = begins.get(i);
            Op end = history.completionOf(begin);
            boolean overlapsNext = i + 1 < begins.size() && begins.get(i + 1).time() < end.time();
            if (!begin.f().equals(RequestExpectation.REQUEST) || end.isInvoke() || overlapsNext) {
                break;
            }
            Exchange exchange = Exchange.of(settings.nodeOf(begin.process()), begin, end);
            if (checker.check(exchange) == ExchangeChecker.Outcome.STOP) {
                break;
            }
        }
        return checker.deviations();
    }

    private ExchangeChecker checker(Model model) {
        return new ExchangeChecker(model, settings.nodes(), coordination());
    }

    private Coordination coordination() {
        return isAlwaysAvailable ? Coordination.NONE : workload.coordination();
    }

    /**
     * The first try of a request that was repeated until the time was up, if the proof of a violation is about one.
     *
     * @param proof invocations; it then ends with the first try and the last one
     */
    public static Optional<Op> firstTry(List<Op> proof) {
        return proof.reversed().stream()
                .skip(1)
                .findFirst()
                .filter(first ->
                        first.f().equals(RequestExpectation.REQUEST)
                                && first.value().equals(proof.getLast().value())
                                && proof.getLast().time() - first.time() > QuietClient.MAX_WAIT_NANOS / 2);
    }
}

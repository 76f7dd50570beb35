package bench.workload.file;

import module java.base;
import bench.base.text.Times;
import bench.check.Checker;
import bench.check.Phrases;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.spec.WorkloadSpec.Call;
import bench.workload.FinalStatus;
import bench.workload.FinalStatus.Request;
import bench.workload.Settings;

/** Checks a history with a workload file: first against its model, if it has one, and then with its own check. */
record FileChecker(LoadedSpec spec, Settings settings) implements Checker {

    private static final Verdict VALID = Verdict.of(Map.of(), List.of());

    @Override
    public Verdict check(History history) {
        if (isIdle(history)) {
            return VALID;
        }
        Calls calls = new Calls(spec, settings, history);
        Verdict ofModel = spec.hasModel() ? new ModelChecker(spec, calls).check() : VALID;
        if (ofModel.valid() == Status.INVALID) {
            return ofModel;
        }
        List<Request> unserved = calls.unserved();
        Verdict ofCheck = unserved.isEmpty() ? runCheck(calls) : verdictOnUnserved(calls, unserved.getFirst());
        return ofCheck.valid() == Status.VALID ? ofModel : ofCheck;
    }

    /** Whether no client has done anything, as in a trial that only starts the nodes. */
    private static boolean isIdle(History history) {
        return history.invocations().findAny().isEmpty();
    }

    /** Says which final requests to repeat. Later replies cannot make a history linearizable, so no model is asked. */
    Optional<FinalStatus> finalStatus(History history) {
        if (spec.finalRequests().isEmpty() || isIdle(history)) {
            return Optional.empty();
        }
        Calls calls = new Calls(spec, settings, history);
        List<Request> unserved = calls.unserved();
        List<Record> replies = calls.finals().stream().map(Call::reply).toList();
        boolean mayLag = unserved.isEmpty() && runCheck(calls).valid() == Status.INVALID;
        return Optional.of(new FinalStatus(calls.finalRequests(), unserved, replies, mayLag));
    }

    private static Verdict verdictOnUnserved(Calls calls, Request request) {
        String type = request.invocation().f();
        Optional<Op> latest = calls.latestTry(request);
        if (latest.isEmpty()) {
            String reason = "The check needs the final request \"%s\" on %s. Let the scenario end all its faults.";
            return Verdict.unknown(Map.of(), reason.formatted(type, request.node()));
        }
        Op last = latest.get();
        String claim = "%s never served the final request \"%s\".".formatted(request.node(), type);
        Violation.Proof proof =
                clients ->
                        List.of(claim, "The last came from %s%s.".formatted(clients.at(last), Phrases.because(last)));
        Op first = calls.firstUnchangedTry(request);
        return Verdict.of(Map.of(), List.of(new Violation("failed-final-request", List.of(), List.of(first), proof)));
    }

    private Verdict runCheck(Calls calls) {
        Optional<LoadedSpec.Failure> failure = spec.check(calls.work(), calls.finals());
        return Verdict.of(Map.of(), failure.map(failed -> violation(calls, failed)).stream().toList());
    }

    /** Returns the violation for a {@code require}. Its values are the source lines, which identify the bug. */
    private static Violation violation(Calls calls, LoadedSpec.Failure failure) {
        List<Op> proof =
                failure.proof().stream()
                        .map(calls::completionOf)
                        .distinct()
                        .sorted(Comparator.comparingInt(Op::index))
                        .toList();
        List<String> lines = new ArrayList<>();
        lines.add("%s (%s)".formatted(Phrases.plain(failure.message()), failure.lines().getFirst()));

        Op lastInvocation = calls.history.invocations().toList().getLast();
        if (lastInvocation.isRetry()) {
            String time = Times.seconds(lastInvocation.time());
            lines.add("The check still failed when the bench repeated the final requests at %s.".formatted(time));
        }
        return new Violation(Violation.FAILED_CHECK, List.copyOf(failure.lines()), proof, _ -> lines);
    }
}

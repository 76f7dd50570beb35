package bench.workload.file;

import module java.base;
import bench.check.SessionStep;
import bench.history.History;
import bench.history.Op;
import bench.spec.WorkloadSpec.Call;
import bench.workload.FinalSession;
import bench.workload.Settings;

/**
 * Runs a workload's {@code finish}: first during a run, and then again from the history, for the verdict. No other
 * client is active, so each call simply waits for its outcome, and the code runs only once for each try.
 */
record Finish(LoadedSpec spec, Settings settings) implements FinalSession {

    /** The numbers of its calls begin above those of all other calls, and still fit into 32 bits. */
    private static final long FIRST_NUMBER = 1_000_000_000;

    // A try is ended after this many calls, and so many more for each earlier call, because it may be an endless loop.
    private static final int MAX_CALLS = 1_000;
    private static final int MAX_CALLS_PER_EARLIER_CALL = 10;

    @Override
    public boolean tryOnce(int number, History soFar, Caller caller) {
        List<Call> earlier = new Calls(spec, settings, soFar).work();
        if (earlier.isEmpty()) {
            return true; // as in a trial that only starts the nodes
        }
        List<Call> all = new ArrayList<>(earlier);
        Session.Outcomes outcomes =
                (position, wanted) -> {
                    if (position == MAX_CALLS + MAX_CALLS_PER_EARLIER_CALL * earlier.size()) {
                        return Optional.empty();
                    }
                    SessionStep step = stepAt(number, all.size());
                    Ended ended = caller.call(wanted.pauseNanos(), wanted.toInvocation(spec.messages, step).asFinal());
                    all.add(Calls.toCall(spec, settings, ended.invocation(), ended.completion()));
                    return Optional.of(all.getLast());
                };
        Supplier<Boolean> runToEnd = () -> !(run(number, earlier, outcomes) instanceof Session.Stop.AtMissingReply);
        return NullReplies.tolerate(() -> all, runToEnd, /* otherwise= */ true);
    }

    /** Runs the last try of a history again, and returns where it has stopped. */
    Session.Stop replay(Calls calls) {
        List<Op> invocations = calls.history.invocations().filter(SessionStep::isInFinalSession).toList();
        int lastTry = invocations.isEmpty() ? 1 : tryOf(invocations.getLast());
        int callsOfTry = (int) invocations.stream().filter(op -> tryOf(op) == lastTry).count();
        List<Call> all = calls.work();
        int firstCall = all.size() - callsOfTry;

        Session.Outcomes recorded = Session.Outcomes.recorded(all.subList(firstCall, all.size()));
        Session.Stop stop = run(lastTry, all.subList(0, firstCall), recorded);
        if (!(stop instanceof Session.Stop.AtMissingReply)) {
            return stop;
        }
        // A further try that needs no call has left no trace in the history.
        Session.Stop further = run(lastTry + 1, all, Session.Outcomes.recorded(List.of()));
        return further instanceof Session.Stop.AtCall ? stop : further;
    }

    private static int tryOf(Op op) {
        return (int) -SessionStep.in(op.value()).orElseThrow().session();
    }

    private Session.Stop run(int tryNumber, List<Call> earlier, Session.Outcomes outcomes) {
        List<String> nodes = List.copyOf(settings.nodes());
        Session.Identity client = new Session.Identity(settings.clientOf(0), ownNode(tryNumber, earlier), nodes);
        IntFunction<SessionStep> steps = position -> stepAt(tryNumber, earlier.size() + position);
        return spec.runFinish(new Session(spec, client, steps, outcomes), earlier);
    }

    /** Returns the first member. With a model, a follower may refuse for ever, so each try takes the next member. */
    private String ownNode(int tryNumber, List<Call> earlier) {
        List<String> members = settings.nodes().stream().filter(node -> spec.isMember(node, earlier)).toList();
        List<String> candidates = members.isEmpty() ? settings.nodes() : members;
        return spec.hasModel() ? candidates.get((tryNumber - 1) % candidates.size()) : candidates.getFirst();
    }

    /** @param index the call's index among all calls of the run */
    private SessionStep stepAt(int tryNumber, int index) {
        long number = FIRST_NUMBER + index;
        return new SessionStep(-tryNumber, number, /* key= */ 0, /* seed= */ number, settings.nodeOf(0));
    }
}

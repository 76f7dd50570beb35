package bench.workload.file;

import module java.base;
import bench.check.FileOperation;
import bench.history.History;
import bench.history.Op;
import bench.spec.WorkloadSpec.Call;
import bench.spec.WorkloadSpec.Outcome;
import bench.workload.FinalStatus.Request;
import bench.workload.Settings;

/**
 * The history of one run as a workload file sees it: as calls with records. A final request may have been tried several
 * times on a node, and then its latest try counts.
 */
final class Calls {

    final History history;

    private final LoadedSpec spec;
    private final Settings settings;

    /** The completions of the tries of each final request, node by node. */
    private final SequencedMap<Request, List<Op>> triesByRequest = new LinkedHashMap<>();

    /** The completion behind each call that was handed out. */
    private final Map<Call, Op> completions = new IdentityHashMap<>();

    Calls(LoadedSpec spec, Settings settings, History history) {
        this.spec = spec;
        this.settings = settings;
        this.history = history;
        for (String node : settings.nodes()) {
            spec.finalRequests().forEach(body -> triesByRequest.put(finalRequest(node, body), new ArrayList<>()));
        }
        for (Op invocation : history.invocations().filter(Op::isFinal).toList()) {
            Request request = finalRequest(nodeOf(invocation), FileOperation.of(invocation.value()).request());
            triesByRequest.get(request).add(history.completionOf(invocation));
        }
    }

    private static Request finalRequest(String node, Map<?, ?> body) {
        return new Request(node, RequestGenerator.toInvocation(body).asFinal());
    }

    String nodeOf(Op op) {
        return settings.nodeOf(op.process());
    }

    /** Returns the call to which an invocation or a completion belongs. */
    Call of(Op op) {
        Op end = history.completionOf(op);
        FileOperation operation = FileOperation.of(end.value());
        Record request = spec.messages.decodeRequest(operation.request());
        Record reply = end.isOk() ? spec.messages.decodeReply(end.f(), operation.reply()) : null;
        Outcome outcome =
                switch (end.type()) {
                    case OK -> Outcome.OK;
                    case FAIL -> Outcome.FAILED;
                    case INFO, INVOKE -> Outcome.UNKNOWN;
                };
        long ended = outcome == Outcome.UNKNOWN ? Long.MAX_VALUE : end.time();

        Call call = new Call(nodeOf(op), request, outcome, reply, history.invocationOf(op).time(), ended);
        completions.put(call, end);
        return call;
    }

    /** Returns the completion behind a call that a check has cited. */
    Op completionOf(Call call) {
        if (!completions.containsKey(call)) {
            throw spec.mistake("a proof may only have calls that check() has been given, and not " + call);
        }
        return completions.get(call);
    }

    /** Returns the calls that are not final, in the order in which they began. */
    List<Call> work() {
        return history.invocations().filter(op -> !op.isFinal()).map(this::of).toList();
    }

    // ---- final requests ----

    /** Returns each final request on each node. */
    List<Request> finalRequests() {
        return List.copyOf(triesByRequest.keySet());
    }

    /** Returns the final requests whose replies the check still needs. */
    List<Request> unserved() {
        return finalRequests().stream().filter(request -> !isServed(request) && !isLeftToLeader(request)).toList();
    }

    private boolean isServed(Request request) {
        return latestTry(request).filter(Op::isOk).isPresent();
    }

    /** Whether the node has refused like a follower, and another has served the request. A model has one state. */
    private boolean isLeftToLeader(Request request) {
        boolean isRefused = latestTry(request).map(Op::error).filter(error -> error.isUnavailable()).isPresent();
        Stream<Request> onAllNodes = settings.nodes().stream().map(node -> new Request(node, request.invocation()));
        return spec.hasModel() && isRefused && onAllNodes.anyMatch(this::isServed);
    }

    Optional<Op> latestTry(Request request) {
        return triesByRequest.get(request).reversed().stream().findFirst();
    }

    /**
     * Returns the try since which a request has kept ending in the same way. It stands for the later ones, so that a
     * trace need not show how the bench has waited in vain.
     */
    Op firstUnchangedTry(Request request) {
        List<Op> tries = triesByRequest.get(request);
        int first = tries.size() - 1;
        while (first > 0 && tries.get(first - 1).value().equals(tries.getLast().value())) {
            first--;
        }
        return tries.get(first);
    }

    /** Returns the final requests that are served, node by node. */
    List<Call> finals() {
        return finalRequests().stream().filter(this::isServed).map(this::firstUnchangedTry).map(this::of).toList();
    }
}

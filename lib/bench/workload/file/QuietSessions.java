package bench.workload.file;

import module java.base;
import bench.check.FileOperation;
import bench.check.SessionStep;
import bench.spec.WorkloadSpec.Blocking;
import bench.spec.WorkloadSpec.Call;
import bench.workload.Settings;
import bench.workload.model.AnyReplyModel;
import bench.workload.model.Exchange;

/**
 * Makes the requests of a workload file's quiet run: one whole session after another, from each node's client in turn.
 * That run only asks for an answer to each request, and repeats a request that gets none. So it cannot judge a
 * {@code require}, which merely ends its session.
 */
final class QuietSessions {

    /** A quiet run has about this many requests, so that it probably has each of a handful of types. */
    private static final int MIN_REQUESTS = 20;

    private final LoadedSpec spec;
    private final Settings settings;
    private final AnyReplyModel.Sender sender;
    private final RandomGenerator random;
    private final List<Call> calls = new ArrayList<>();

    QuietSessions(LoadedSpec spec, Settings settings, RandomGenerator random, AnyReplyModel.Sender sender) {
        this.spec = spec;
        this.settings = settings;
        this.random = random;
        this.sender = sender;
    }

    void run() {
        int nodeCount = settings.nodes().size();
        for (int turn = 0; turn < nodeCount || Math.max(turn, calls.size()) < MIN_REQUESTS; turn++) {
            Session.Identity client = Session.Identity.of(settings, turn % nodeCount);
            Session session = new Session(spec, client, newSteps(client), (position, it) -> call(client, position, it));
            NullReplies.tolerate(() -> calls, () -> spec.runSession(session), new Session.Stop.AtEnd(0));
        }
    }

    private IntFunction<SessionStep> newSteps(Session.Identity client) {
        long first = calls.size() + 1;
        long seed = random.nextLong();
        return position -> new SessionStep(first, first + position, /* key= */ 0, seed + position, client.node());
    }

    /** Makes a call. Returns empty to end the session, if the call cannot be made or its reply cannot be read. */
    private Optional<Call> call(Session.Identity client, int position, Session.Stop.AtCall wanted) {
        boolean needsOtherClient = wanted.request() instanceof Blocking;
        if (position == Session.MAX_CALLS || needsOtherClient || !areAllMembers()) {
            return Optional.empty();
        }
        Map<String, Object> request = spec.messages.encode(wanted.request());
        Optional<Exchange> exchange = sender.send(Duration.ofNanos(wanted.pauseNanos()), wanted.node(), request);
        Optional<Call> call = exchange.flatMap(it -> toCall(client, it));
        call.ifPresent(calls::add);
        return call;
    }

    /** A quiet run asks all nodes in turn until one serves, and a node that is no member need not even answer. */
    private boolean areAllMembers() {
        return settings.nodes().stream().allMatch(node -> spec.isMember(node, List.copyOf(calls)));
    }

    private Optional<Call> toCall(Session.Identity client, Exchange exchange) {
        FileOperation operation = FileOperation.ofRequest(exchange.request().body()).withReply(exchange.reply());
        try {
            long began = exchange.request().nanos();
            return Optional.of(Calls.toCall(spec, client.name(), exchange.node(), operation, began, exchange.end()));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // the other runs report a reply that does not fit its record
        }
    }
}

package bench.run.closing;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.linear.RegisterCall;
import bench.check.liveness.LivenessChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.net.EventLoop;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.run.client.FailedRequest;
import bench.run.client.RpcClient;
import bench.workload.Settings;
import bench.workload.Workload;

/**
 * Checks that nodes recover, like the liveness phase of TigerBeetle's VOPR. When all faults have ended, it repeats the
 * last failed request of each node, type and key, one at a time. A {@link ProgressProbe} sends each until it is served.
 * The phase ends at the first request that never is. A node that is stuck, but has failed no request, goes unnoticed.
 *
 * <p>Versions 1 to 4 have this phase only under {@code --allow-slow}. Whatever depends on {@code isOfOldVersion} is
 * kept for their runs and verdicts.
 */
public final class RecoveryPhase {

    /** Twice a lease or a backoff of one minute. Virtual time costs little. */
    private static final long VIRTUAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** In real time, somebody waits for the verdict. */
    private static final long REAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** No further request is repeated after this many timeouts, or thousands of slow ones would take hours. */
    private static final int MAX_TIMEOUTS = 5;

    private final EventLoop loop;
    private final TestOptions options;
    private final Workload workload;
    private final Supplier<RpcClient> clients;
    private final boolean isSimulated;
    private final boolean isOfOldVersion;
    private final Map<List<?>, FailedRequest> lastOfType = new LinkedHashMap<>();
    private final Map<List<?>, FailedRequest> lastOfKey = new LinkedHashMap<>();
    private final Deque<FailedRequest> unrepeated = new ArrayDeque<>();
    private History history;
    private long operations;

    /** The largest value that any request has written. */
    private long largestValue;

    private long beginNanos;
    private long limitNanos;
    private Optional<Violation> stuck = Optional.empty();

    public RecoveryPhase(
            EventLoop loop, TestOptions options, Workload workload, Supplier<RpcClient> clients, boolean isSimulated) {
        this.loop = loop;
        this.options = options;
        this.workload = workload;
        this.clients = clients;
        this.isSimulated = isSimulated;
        this.isOfOldVersion = !options.follows(Rule.RECOVERY_PHASE);
    }

    public void note(FailedRequest failed) {
        if (RegisterCall.isNegativeAnswer(failed.end())) {
            return;
        }
        lastOfType.put(List.of(failed.node(), failed.type()), failed);
        if (!isOfOldVersion) {
            workload.keysOf(failed.ask().request())
                    .forEach(key -> lastOfKey.put(List.of(failed.node(), failed.type(), key), failed));
        }
    }

    boolean hasRequests() {
        return !lastOfType.isEmpty();
    }

    /** Each node and type comes before the further keys of any, in case the phase reaches its limit. */
    void run(History ofRun, Runnable next) {
        history = ofRun;
        Stream.concat(lastOfType.values().stream(), lastOfKey.values().stream()).distinct().forEach(unrepeated::add);
        operations = history.invocations().count();
        largestValue =
                history.invocations()
                        .flatMap(op -> workload.accesses(op).stream())
                        .mapToLong(access -> access.value() instanceof Long value ? value : 0)
                        .max()
                        .orElse(0);
        beginNanos = loop.now();
        limitNanos = isOfOldVersion ? Long.MAX_VALUE : beginNanos + MAX_TIMEOUTS * newTimeout().nanos();
        repeatNext(next);
    }

    private void repeatNext(Runnable next) {
        if (stuck.isPresent() || unrepeated.isEmpty() || loop.now() >= limitNanos) {
            next.run();
            return;
        }
        FailedRequest failed = unrepeated.remove();
        ProgressTimeout timeout = newTimeout();
        new ProgressProbe(loop, options, workload, clients.get(), timeout, failed, () -> ++largestValue)
                .start(last -> {
                    stuck = last.map(inVain -> violation(failed, inVain, timeout.nanos()));
                    repeatNext(next);
                });
    }

    /** The request may first have failed lawfully, as in a partition, so the claim quotes the last repetition. */
    private Violation violation(FailedRequest failed, ProgressProbe.LastTry last, long waitedNanos) {
        Op first = isOfOldVersion ? failed.end() : onset(failed);
        boolean isSilent = (isOfOldVersion ? first.error() : last.error()) instanceof OpError.Timeout;
        String claim =
                "%s makes no progress: after %s without a fault, it still fails a request \"%s\"%s."
                        .formatted(
                                last.endsRound() ? "The cluster" : last.node(),
                                Times.seconds(waitedNanos),
                                failed.type(),
                                Phrases.because(last.error()));
        String repetition =
                "After the run, the bench kept repeating one%s, with no other client."
                        .formatted(last.endsRound() ? " on each node in turn" : "");
        return new Violation(
                        isSilent ? LivenessChecker.NO_ANSWERS : LivenessChecker.FAILED_REQUESTS,
                        List.of(),
                        List.of(first),
                        names -> List.of(claim, "Such a request had failed for " + names.at(first) + ". " + repetition))
                .withPremises(first.equals(failed.end()) ? List.of() : List.of(failed.end()))
                .atEnd();
    }

    /** The first of the node's last operations of this kind that have all failed. It most likely got stuck there. */
    private Op onset(FailedRequest failed) {
        Settings settings = options.settings();
        List<Op> lastFailures =
                history.ops().reversed().stream()
                        .filter(op -> op.isClient() && !op.isInvoke() && op.f().equals(failed.end().f()))
                        .filter(op -> settings.nodeOf(op.process()).equals(failed.node()))
                        .takeWhile(op -> op.error() != null && !RegisterCall.isNegativeAnswer(op))
                        .toList();
        return lastFailures.contains(failed.end()) ? lastFailures.getLast() : failed.end();
    }

    /** In virtual time, a long run gets a longer timeout. In real time, it does so only if nodes may be slow. */
    private ProgressTimeout newTimeout() {
        long minNanos = isSimulated && !isOfOldVersion ? VIRTUAL_TIMEOUT_NANOS : REAL_TIMEOUT_NANOS;
        boolean mayLag = options.follows(Rule.TOLERATE_LAG);
        boolean growsWithRun = isSimulated || mayLag;
        return new ProgressTimeout(loop, minNanos, operations, growsWithRun, mayLag);
    }

    Optional<Violation> stuck() {
        return stuck;
    }

    /** A note if the phase has reached its limit. */
    Optional<Finding> shortfall() {
        if (stuck.isPresent() || unrepeated.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.of(Code.RECOVERY_CUT_SHORT)
                        .with("left", unrepeated.size())
                        .with("limit", Times.seconds(limitNanos - beginNanos)));
    }
}

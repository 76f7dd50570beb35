package bench.engine.parity;

import module java.base;
import bench.check.RequestExpectation;
import bench.run.TestOptions;
import bench.workload.generator.Invocation;
import bench.workload.model.Exchange;
import bench.workload.model.QuietRun.Transport;

/**
 * Sends the requests of a {@link Trial}, and reports their outcomes to a {@link TrialRecorder}.
 *
 * <p>The requests are the first ones of the workload's quiet run, in which a model of the workload sends one request at
 * a time, and checks each reply. This class sits between the model and the nodes. It leaves out the model's long pauses
 * between requests, and ends the run early.
 */
final class TrialClient implements Transport {

    /** The trial ends at this {@linkplain Trial#progress progress}. Each model has sent every request type by then. */
    private static final int MAX_PROGRESS = 30;

    /** The model's pauses between this many tries of a request add up to five seconds, enough for an election. */
    private static final int MAX_TRIES = 11;

    /**
     * How often a request is resent at once if the node replies that it is unavailable. A correct node may do that now
     * and then, but the model would not accept such a reply.
     */
    private static final int MAX_REFUSALS = 3;

    private final TrialRecorder recorder;
    private final Transport nodes;
    private final Duration pace;

    /** How often the model has tried the current request. It is 0 again once the model accepts a reply. */
    private int tries;

    /** Empty before the first request, and if the run ended during the latest one. */
    private Optional<SentRequest> latest = Optional.empty();

    private record SentRequest(Invocation request, Exchange exchange) {}

    /** @param pace the pause before each request */
    TrialClient(TrialRecorder recorder, Transport nodes, Duration pace) {
        this.recorder = recorder;
        this.nodes = nodes;
        this.pace = pace;
    }

    /**
     * Sends the requests, lets the nodes' timers fire, and then repeats the last request.
     *
     * @param timerWait the pause before that repeated request
     */
    void run(TestOptions options, Duration timerWait) {
        recorder.nodesStarted();
        options.newQuietRun().drive(this, options.without());
        if (latest.isEmpty()) {
            return;
        }

        SentRequest last = latest.get();
        boolean wasAccepted = tries == 0;
        recorder.requestsEnded(last.exchange, wasAccepted);

        Optional<Exchange> repeated = nodes.perform(timerWait, last.exchange.request().node(), last.request);
        repeated.ifPresent(recorder::waitedForTimers);
    }

    /** Sends a request of the model. The model's pause applies only before a retry. Returns empty to end the run. */
    @Override
    public Optional<Exchange> perform(Duration pause, String node, Invocation request) {
        if (recorder.trialSoFar().progress() == MAX_PROGRESS || tries == MAX_TRIES) {
            return Optional.empty();
        }
        recorder.requestSent(typeOf(request));
        boolean isRetry = tries > 0;
        tries++;

        Optional<Exchange> exchange = nodes.perform(isRetry ? pace.plus(pause) : pace, node, request);
        for (int refusals = 0; refusals < MAX_REFUSALS && isRefused(exchange); refusals++) {
            exchange = nodes.perform(Duration.ZERO, node, request);
        }
        latest = exchange.map(ended -> new SentRequest(request, ended));
        return exchange;
    }

    @Override
    public void accepted(Exchange exchange) {
        tries = 0;
        recorder.replyAccepted(exchange);
    }

    private static String typeOf(Invocation request) {
        Map<?, ?> body = (Map<?, ?>) RequestExpectation.of(request.value()).body();
        return body.get("type").toString();
    }

    private static boolean isRefused(Optional<Exchange> exchange) {
        return exchange.isPresent() && exchange.get().isRefused();
    }
}

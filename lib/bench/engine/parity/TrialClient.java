package bench.engine.parity;

import module java.base;
import bench.check.RequestExpectation;
import bench.run.TestOptions;
import bench.workload.generator.Invocation;
import bench.workload.model.Exchange;
import bench.workload.model.QuietRun.Transport;

/** Sends the first requests of a quiet run, without its long pauses, and records how they end. */
final class TrialClient implements Transport {

    /** Each model has sent every type of request by then. */
    private static final int MAX_PROGRESS = 30;

    /** The pauses between this many tries add up to five seconds, which is enough for an election. */
    private static final int MAX_TRIES = 11;

    /** A node may refuse a request now and then, which the model does not allow. */
    private static final int MAX_REFUSALS = 3;

    private final TrialRecorder recorder;
    private final Transport nodes;
    private final Duration pace;
    private int tries;
    private Optional<Sent> last = Optional.empty();

    private record Sent(Invocation request, Exchange exchange) {}

    /** @param pace the pause before each request */
    TrialClient(TrialRecorder recorder, Transport nodes, Duration pace) {
        this.recorder = recorder;
        this.nodes = nodes;
        this.pace = pace;
    }

    /** @param forTimers how long the nodes run on after the last request */
    void run(TestOptions options, Duration forTimers) {
        recorder.started();
        options.newQuietRun().drive(this, options.without());
        if (last.orElse(null) instanceof Sent(Invocation request, Exchange exchange)) {
            recorder.finished(exchange, tries == 0);
            nodes.perform(forTimers, exchange.request().node(), request).ifPresent(recorder::waitedForTimers);
        }
    }

    @Override
    public Optional<Exchange> perform(Duration pause, String node, Invocation request) {
        if (recorder.trial().progress() == MAX_PROGRESS || tries == MAX_TRIES) {
            return Optional.empty();
        }
        recorder.asked(((Map<?, ?>) RequestExpectation.of(request.value()).body()).get("type").toString());
        Optional<Exchange> exchange = nodes.perform(tries++ == 0 ? pace : pace.plus(pause), node, request);
        for (int i = 0; i < MAX_REFUSALS && exchange.filter(Exchange::isRefused).isPresent(); i++) {
            exchange = nodes.perform(Duration.ZERO, node, request);
        }
        last = exchange.map(ended -> new Sent(request, ended));
        return exchange;
    }

    @Override
    public void accepted(Exchange exchange) {
        tries = 0;
        recorder.accepted(exchange);
    }
}

package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Kind;

/**
 * The sequential reference {@link Model} of the workload {@code echo}. It has no state: each reply must repeat the text
 * of its request.
 */
public final class EchoModel implements Model {

    @Override
    public void exercise(QuietClient client) {
        int number = 1;
        for (String node : client.roundRobinNodes()) {
            client.sendUntilAccepted(node, body("echo", "echo", "Please echo " + number));
            number++;
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (request.type().equals("echo") && request.get("echo") instanceof String text) {
            return Optional.of(Expected.exactly(Kind.READ, "echo", text));
        }
        return Optional.empty();
    }

    @Override
    public void apply(Exchange exchange) {}

    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return List.of();
    }
}

package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Kind;

/** An echo, which has no state. */
public final class EchoModel implements Model {

    @Override
    public void exercise(QuietClient client) {
        int number = 0;
        for (String node : client.turns()) {
            client.ask(node, body("echo", "echo", "Please echo " + ++number));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        return request.type().equals("echo") && request.get("echo") instanceof String text
                ? Optional.of(Expected.value(Kind.READ, "echo", text))
                : Optional.empty();
    }

    @Override
    public void apply(Exchange exchange) {}

    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return List.of();
    }
}

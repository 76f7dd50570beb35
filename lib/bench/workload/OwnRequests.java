package bench.workload;

import module java.base;
import bench.check.Answers;
import bench.check.Checker;
import bench.check.Question;
import bench.record.Json;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests that a scenario spells out in JSON, beside the operations of another workload, if it names one. The
 * scenario also says which answers to expect, and nothing else is judged: nobody else knows what such a request does.
 */
public record OwnRequests(Optional<Workload> named) implements Workload {

    @Override
    public List<String> operations() {
        return named.map(Workload::operations).orElse(List.of());
    }

    @Override
    public Generator generator(RandomGenerator random) {
        throw new IllegalStateException("only a scenario has such requests");
    }

    @Override
    public Client client() {
        Optional<Client> others = named.map(Workload::client);
        return invocation -> {
            if (!invocation.f().equals(Question.REQUEST)) {
                return others.orElseThrow().invoke(invocation);
            }
            ObjectNode request = JsonMapper.shared().valueToTree(Question.of(invocation.value()).body());
            return Action.Ask.freely(request, body -> {
                body.remove(List.of("msg_id", "in_reply_to"));
                return new Action.Done(Json.read(body));
            });
        };
    }

    @Override
    public Checker checker() {
        return new Answers();
    }

    @Override
    public ObjectNode setup() {
        return named.map(Workload::setup).orElse(null);
    }

    /** An error may be what the scenario expects. */
    @Override
    public Set<String> mayAlwaysFail() {
        return Set.of(Question.REQUEST);
    }
}

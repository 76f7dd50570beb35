package bench.workload;

import module java.base;
import bench.check.Checker;
import bench.check.ExpectedReplyChecker;
import bench.check.KeyAccess;
import bench.check.RequestExpectation;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.history.format.Json;
import bench.workload.generator.Requests;
import bench.workload.model.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests that a scenario spells out in JSON, beside the operations of another workload, if it names one. The
 * scenario also says which answers to expect, and nothing else is judged: nobody else knows what such a request does.
 *
 * @param isQuiet whether the requests are those of a quiet run, which the model of the named workload judges
 */
public record CustomRequests(Optional<Workload> named, boolean isQuiet) implements Workload {

    @Override
    public List<OperationType> operations() {
        List<OperationType> all = new ArrayList<>();
        named.map(Workload::operations)
                .orElse(List.of()) // here, each of them fails on a definite error
                .forEach(type -> all.add(new OperationType(type.name(), type.example(), type.accesses())));
        all.add(new OperationType(RequestExpectation.REQUEST, "nil", KeyAccess.Reader.NONE));
        return all;
    }

    @Override
    public Requests requests() {
        return Requests.of(_ -> {
            throw new IllegalStateException("only a scenario has such requests");
        });
    }

    @Override
    public Client client() {
        Optional<Client> others = named.map(Workload::client);
        return invocation -> {
            if (!invocation.f().equals(RequestExpectation.REQUEST)) {
                return others.orElseThrow().invoke(invocation);
            }
            ObjectNode request = JsonMapper.shared().valueToTree(RequestExpectation.of(invocation.value()).body());
            return ClientStep.Ask.freely(
                    request,
                    body -> {
                        body.remove(List.of("msg_id", "in_reply_to"));
                        return new ClientStep.Done(Json.read(body));
                    });
        };
    }

    @Override
    public Model model() {
        return named.orElseThrow().model();
    }

    /** A request need never succeed, because an error may be what the scenario expects. */
    @Override
    public Checkers checkers() {
        Checker checker = isQuiet ? _ -> Verdict.of(Map.of(), List.of()) : new ExpectedReplyChecker();
        return Checkers.of(checker, SafetyChecker.NONE).exempting(Set.of(RequestExpectation.REQUEST), _ -> Set.of());
    }

    @Override
    public Optional<ObjectNode> setup() {
        return named.flatMap(Workload::setup);
    }
}

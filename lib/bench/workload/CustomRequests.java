package bench.workload;

import module java.base;
import bench.check.Checker;
import bench.check.ExpectedReplyChecker;
import bench.check.KeyAccess;
import bench.check.RequestExpectation;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.history.format.Json;
import bench.workload.OperationType.FailsOn;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.model.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The workload of a run whose requests are given as JSON, such as the scenario line
 * {@code n0 {"type":"remove","element":7} -> {"type":"remove_ok"}}. The
 * {@linkplain bench.workload.model.QuietRun quiet run}, which has no faults and one request at a time, sends its
 * requests in this way, too.
 *
 * <p>The bench cannot know what a scenario's own request does. So it checks only the replies that the scenario says to
 * expect, and nothing else.
 *
 * @param baseWorkload the workload that {@code -w} names, whose operations a scenario may use, too; empty if there is
 *     none
 * @param isQuiet whether the requests are those of a quiet run, which the model of the named workload checks instead
 * @param replyChecker checks the replies that the scenario expects
 */
public record CustomRequests(Optional<Workload> baseWorkload, boolean isQuiet, ExpectedReplyChecker replyChecker)
        implements Workload {

    /** Returns the operations of the named workload, and the custom request. Here, each fails on a definite error. */
    @Override
    public List<OperationType> operations() {
        List<OperationType> operations = new ArrayList<>();
        if (baseWorkload.isPresent()) {
            for (OperationType type : baseWorkload.get().operations()) {
                operations.add(new OperationType(type.name(), type.example(), type.accesses(), FailsOn.DEFINITE_ERROR));
            }
        }
        operations.add(new OperationType(RequestExpectation.REQUEST, "nil", KeyAccess.Reader.NONE));
        return operations;
    }

    /** Returns requests whose generator cannot be used: a scenario or a model supplies all operations. */
    @Override
    public Requests requests() {
        return Requests.of(_ -> {
            throw new IllegalStateException("only a scenario has such requests");
        });
    }

    @Override
    public Client client() {
        Optional<Client> namedClient = baseWorkload.map(Workload::client);
        return invocation -> {
            boolean isCustom = invocation.f().equals(RequestExpectation.REQUEST);
            return isCustom ? sendCustomRequest(invocation) : namedClient.orElseThrow().invoke(invocation);
        };
    }

    /** Sends the request as it is written. The operation's result is the whole reply, without its message ids. */
    private static ClientStep sendCustomRequest(Invocation invocation) {
        Object body = RequestExpectation.of(invocation.value()).body();
        ObjectNode request = JsonMapper.shared().valueToTree(body);
        return ClientStep.Ask.acceptingAnyReply(request, CustomRequests::finishWith);
    }

    private static ClientStep finishWith(ObjectNode reply) {
        ObjectNode withoutIds = reply.deepCopy().remove(List.of("msg_id", "in_reply_to"));
        return new ClientStep.Done(Json.read(withoutIds));
    }

    @Override
    public Model model() {
        return baseWorkload.orElseThrow().model();
    }

    /**
     * Returns the checker of the expected replies. A custom request need never succeed, because an error may be what
     * the scenario expects.
     */
    @Override
    public Checkers checkers() {
        Checker alwaysValid = _ -> Verdict.of(Map.of(), List.of());
        Checker checker = isQuiet ? alwaysValid : replyChecker;
        return Checkers.of(checker, SafetyChecker.NONE).exempting(Set.of(RequestExpectation.REQUEST), _ -> Set.of());
    }

    @Override
    public boolean hasOpaqueRequests() {
        return baseWorkload.filter(Workload::hasOpaqueRequests).isPresent();
    }

    @Override
    public Optional<ObjectNode> setup() {
        return baseWorkload.flatMap(Workload::setup);
    }
}

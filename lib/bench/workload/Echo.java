package bench.workload;

import module java.base;
import bench.check.KeyAccess;
import bench.check.SafetyChecker;
import bench.check.TypeMismatch;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.model.EchoModel;
import bench.workload.model.Model;
import tools.jackson.databind.node.ObjectNode;

/** Sends a text and expects it back. */
public record Echo(Settings settings) implements Workload {

    @Override
    public List<OperationType> operations() {
        return List.of(new OperationType("echo", "\"hello\"", KeyAccess.Reader.NONE));
    }

    @Override
    public Requests requests() {
        return Requests.of(random -> (_, _) -> new Invocation("echo", "Please echo " + random.nextInt(128)));
    }

    @Override
    public Client client() {
        return invocation -> new ClientStep.Ask(ClientStep.request("echo").put("echo", (String) invocation.value()),
                "echo",
                reply -> new ClientStep.Done(byKeyword(reply.body())));
    }

    /** The whole body of the reply with keywords as field names, like in Maelstrom's history. */
    private static Map<Keyword, Object> byKeyword(ObjectNode body) {
        Map<Keyword, Object> map = new LinkedHashMap<>();
        body.forEachEntry((name, value) -> map.put(Keyword.of(name), Json.read(value)));
        return map;
    }

    @Override
    public Model model() {
        return new EchoModel();
    }

    @Override
    public Checkers checkers() {
        return Checkers.of(Echo::check, SafetyChecker.NONE).withChecksBeyondFlyIo(Set.of(), Set.of());
    }

    /** Every echo must return what was sent. As in Maelstrom, one whose outcome is unknown is valid. */
    public static Verdict check(History history) {
        List<Op> wrong = history.clientOps()
                .filter(op -> op.isOk() || op.isFail())
                .filter(op -> !Objects.equals(sent(history, op), echoed(op)))
                .toList();
        return Verdict.of(Keyword.map("errors", wrong.stream().map(op -> Keyword.map(
                        "expected", sent(history, op), "op", op)).toList()),
                wrong.isEmpty() ? List.of() : List.of(violation(history, wrong)));
    }

    private static Violation violation(History history, List<Op> wrong) {
        Op op = wrong.getFirst();
        Object sent = sent(history, op);
        Object echoed = echoed(op);
        return new Violation("echo-mismatch", Arrays.asList(sent, echoed), List.of(op), clients -> List.of(op.isFail()
                ? "%s sent %s, and got an error: %s.".formatted(clients.at(op), Json.write(sent),
                        Json.write(op.error()))
                : "%s got %s back, but it had sent %s%s.".formatted(clients.at(op), Json.write(echoed),
                        Json.write(sent), TypeMismatch.remark(sent, echoed))),
                Violation.Others.after(wrong.stream().map(other -> sent(history, other)).toList(), "answer"));
    }

    private static Object sent(History history, Op completion) {
        return history.invocationOf(completion).value();
    }

    private static Object echoed(Op completion) {
        return EdnMap.of(completion.value()).get("echo");
    }
}

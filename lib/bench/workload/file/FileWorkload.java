package bench.workload.file;

import module java.base;
import bench.check.FileOperation;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.workload.Checkers;
import bench.workload.ClientStep;
import bench.workload.FinalStatus;
import bench.workload.OperationType;
import bench.workload.Settings;
import bench.workload.Workload;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.model.AnyReplyModel;
import bench.workload.model.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adapts a user's workload file to the bench. The value of each of its operations is a {@link FileOperation}. */
public final class FileWorkload implements Workload {

    /** The definite errors that say that a node has not dealt with a request. All others are answers. */
    private static final Set<Integer> UNSERVED_CODES =
            Set.of(OpError.NOT_SUPPORTED, OpError.TEMPORARILY_UNAVAILABLE, OpError.MALFORMED_REQUEST);

    /** {@link #validate} draws this many requests. A mistake in a rarer branch shows when a run reaches it. */
    private static final int SAMPLE_SIZE = 200;

    /** The seed for the requests of the sample and of the quiet run, which are the same in every test. */
    private static final long FIXED_SEED = 1;

    private final LoadedSpec spec;
    private final Settings settings;

    /** Loads the workload's code, unless this JVM has already loaded the same build. */
    public FileWorkload(WorkloadBuild build, Settings settings) {
        this.spec = LoadedSpec.of(build);
        this.settings = settings;
    }

    /**
     * Looks for mistakes in the requests before any node runs.
     *
     * @throws WorkloadException if drawing requests fails, changes a field, or depends on more than the seed
     */
    public void validate() {
        Map<String, String> fieldsBefore = spec.describeFields();
        List<Invocation> sample = drawSample();
        spec.describeFields()
                .forEach((name, text) -> {
                    if (!text.equals(fieldsBefore.get(name))) {
                        throw spec.changingField(name);
                    }
                });
        if (!sample.equals(drawSample())) {
            throw spec.unrepeatableRequests();
        }
    }

    private List<Invocation> drawSample() {
        RequestGenerator generator = new RequestGenerator(spec, settings, new SplittableRandom(FIXED_SEED));
        return IntStream.range(0, SAMPLE_SIZE).mapToObj(i -> generator.next(i % settings.concurrency(), 0)).toList();
    }

    // ---- requests ----

    @Override
    public List<OperationType> operations() {
        return spec.messages.types().stream().map(type -> new OperationType(type, "nil", this::keyOf)).toList();
    }

    /** Tells the shrinker which requests belong together. What a request does with its key is unknown. */
    private List<KeyAccess> keyOf(Op op) {
        Object key = FileOperation.of(op.value()).request().get("key");
        return key == null ? List.of() : List.of(KeyAccess.read(key, /* value= */ null));
    }

    @Override
    public boolean hasOpaqueRequests() {
        return true;
    }

    @Override
    public Requests requests() {
        Requests requests = Requests.of(random -> new RequestGenerator(spec, settings, random));
        List<Invocation> finals = finalInvocations();
        return finals.isEmpty() ? requests : requests.withFinalPhase(FinalPhase.onEachNode(settings, finals));
    }

    private List<Invocation> finalInvocations() {
        return spec.finalRequests().stream().map(body -> RequestGenerator.toInvocation(body).asFinal()).toList();
    }

    /**
     * Checks a request that a scenario spells out.
     *
     * @throws IllegalArgumentException if it is none of this workload, with a message for the user
     */
    public void checkRequest(Invocation invocation) {
        if (!FileOperation.matches(invocation.value())) {
            String example = Json.write(Map.of("type", invocation.f()));
            throw new IllegalArgumentException("a request of a workload file is written in JSON, as in " + example);
        }
        Map<?, ?> written = FileOperation.of(invocation.value()).request();
        Map<String, Object> known = spec.messages.encode(spec.messages.decodeRequest(written));
        for (Object field : written.keySet()) {
            if (!known.containsKey(field)) {
                throw new IllegalArgumentException("%s has no field \"%s\"".formatted(invocation.f(), field));
            }
        }
        if (!invocation.flags().isEmpty() && !finalInvocations().contains(invocation)) {
            throw new IllegalArgumentException("this is none of the workload's final requests, so leave out :final?");
        }
    }

    @Override
    public Client client() {
        return invocation -> {
            FileOperation operation = FileOperation.of(invocation.value());
            ObjectNode request = JsonMapper.shared().valueToTree(operation.request());
            return ClientStep.Ask.acceptingAnyReply(request, reply -> finish(operation, reply));
        };
    }

    private ClientStep finish(FileOperation operation, ObjectNode reply) {
        Map<?, ?> body = (Map<?, ?>) Json.read(reply);
        body.keySet().removeAll(List.of("msg_id", "in_reply_to"));
        try {
            spec.messages.decodeReply(operation.type(), body);
        } catch (IllegalArgumentException e) {
            throw new ClientStep.MalformedReply(e.getMessage() + ", but the reply is " + reply);
        }
        return new ClientStep.Done(new FileOperation(operation.request(), body).value());
    }

    /** A client stays after a timeout, so that a late reply is no offence. No upstream Maelstrom has to be imitated. */
    @Override
    public boolean reusesClients() {
        return true;
    }

    // ---- verdicts ----

    @Override
    public Coordination coordination() {
        return spec.hasModel() ? Coordination.CONSENSUS : Coordination.CONFLICTS;
    }

    @Override
    public boolean isAnswer(String type, OpError error) {
        return error instanceof OpError.Reply reply && reply.isDefinite() && !UNSERVED_CODES.contains(reply.code());
    }

    @Override
    public Model model() {
        RequestGenerator generator = new RequestGenerator(spec, settings, new SplittableRandom(FIXED_SEED));
        return new AnyReplyModel(node -> generator.nextBody(settings.nodes().indexOf(node)), this::isAnswer);
    }

    @Override
    public FinalStatus finalStatus(History history) {
        return new FileChecker(spec, settings).finalStatus(history).orElse(FinalStatus.COMPLETE);
    }

    /**
     * A correct node may answer every request of one type with an error, such as each release of a lock by somebody who
     * does not hold it. That gets only a warning, unless no request has succeeded at all, so that nothing was checked.
     */
    @Override
    public Checkers checkers() {
        Function<History, Set<String>> exemptUnlessAllFail =
                history ->
                        history.clientOps().anyMatch(op -> op.isOk() && !op.isFinal()) ? answered(history) : Set.of();
        return Checkers.of(new FileChecker(spec, settings), SafetyChecker.NONE)
                .exempting(new Checkers.Exemptions(Set.of(), this::answered, exemptUnlessAllFail))
                .withWarnings(this::findTypesWithOnlyErrors);
    }

    /** Returns the types of request that have been answered with an error. */
    private Set<String> answered(History history) {
        return history.clientOps().filter(this::isAnswer).map(Op::f).collect(Collectors.toSet());
    }

    private List<Violation> findTypesWithOnlyErrors(History history) {
        Map<String, Op> firstErrorByType = new LinkedHashMap<>();
        history.clientOps().filter(this::isAnswer).forEach(op -> firstErrorByType.putIfAbsent(op.f(), op));
        history.clientOps().filter(Op::isOk).forEach(op -> firstErrorByType.remove(op.f()));
        return firstErrorByType.values().stream().map(FileWorkload::onlyErrorsSince).toList();
    }

    private static Violation onlyErrorsSince(Op first) {
        String claim = "No %s succeeded, and no check can tell whether the errors were right.".formatted(first.f());
        Violation.Proof proof =
                clients ->
                        List.of(
                                claim,
                                "The first came from %s%s.".formatted(clients.at(first), Phrases.because(first)));
        return new Violation(Violation.ONLY_ERRORS, List.of(first.f()), List.of(first), proof);
    }
}

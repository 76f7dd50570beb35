package bench.workload.file;

import module java.base;
import bench.spec.LinearizableSpec;
import bench.spec.LinearizableSpec.Step;
import bench.spec.WorkloadSpec;
import bench.spec.WorkloadSpec.Call;
import bench.spec.WorkloadSpec.FailedCheck;

/**
 * The instance of a user's {@link WorkloadSpec}. Each method calls the user's code, and throws a {@link
 * WorkloadException} if that code throws, or breaks a rule on which the verdict depends.
 */
final class LoadedSpec {

    /** A build never changes, so its entry is never stale. An edited file has another build. */
    private static final Map<WorkloadBuild, LoadedSpec> BY_BUILD = new ConcurrentHashMap<>();

    final Messages messages;

    private final SpecClasses classes;
    private final WorkloadSpec spec;
    private final List<Map<String, Object>> finalRequests;

    /**
     * A {@code require} whose condition was false.
     *
     * @param lines the workload's lines that led to it, innermost first
     */
    record Failure(String message, List<String> lines, List<Call> proof) {}

    static LoadedSpec of(WorkloadBuild build) {
        return BY_BUILD.computeIfAbsent(build, LoadedSpec::new);
    }

    private LoadedSpec(WorkloadBuild build) {
        this.classes = new SpecClasses(build);
        this.spec = instantiate(build.className());
        this.messages = new Messages(classes);
        this.finalRequests = loadFinalRequests();

        if (hasModel()) {
            requireComparableStates();
            messages.requireAllOrNoKeys();
        } else if (!overridesCheck() || !classes.callsRequire()) {
            throw mistake("it checks nothing. Write a check that calls require, or implement LinearizableSpec");
        }
    }

    private WorkloadSpec instantiate(String className) {
        for (Class<?> type : classes.all()) {
            if (type.getSimpleName().equals(className) && WorkloadSpec.class.isAssignableFrom(type)) {
                return guarded(() -> {
                    Constructor<?> constructor = type.getDeclaredConstructor();
                    constructor.setAccessible(true);
                    return (WorkloadSpec) constructor.newInstance();
                });
            }
        }
        throw mistake("it needs a class %s that implements bench.spec.WorkloadSpec".formatted(className));
    }

    private boolean overridesCheck() {
        Method check = guarded(() -> spec.getClass().getMethod("check", List.class, List.class));
        return check.getDeclaringClass() != WorkloadSpec.class;
    }

    private void requireComparableStates() {
        Object first = initial();
        Object second = initial();
        if (!guarded(() -> Objects.equals(first, second))) {
            throw mistake("two results of initial() are not equal. A state must be a value, such as a record");
        }
    }

    private List<Map<String, Object>> loadFinalRequests() {
        Callable<List<Record>> requests = () -> List.copyOf(spec.finalRequests());
        List<Record> first = guarded(requests);
        if (!first.equals(guarded(requests))) {
            throw mistake("finalRequests() must return the same requests each time");
        }
        return first.stream().distinct().map(messages::encode).toList();
    }

    /**
     * Returns the fields of the workload's class as texts, to see whether they change. A workload must have no state,
     * because runs share it, and a replay does not call {@code request}.
     */
    Map<String, String> describeFields() {
        Map<String, String> texts = new TreeMap<>();
        for (Field field : spec.getClass().getDeclaredFields()) {
            if (!Modifier.isFinal(field.getModifiers())) {
                throw changingField(field.getName());
            }
            field.setAccessible(true);
            texts.put(field.getName(), guarded(() -> Arrays.deepToString(new Object[] {field.get(spec)})));
        }
        return texts;
    }

    WorkloadException changingField(String name) {
        return mistake("the field %s must be a final constant. For unique values, use client.number()".formatted(name));
    }

    // ---- requests ----

    /**
     * Returns the body of a client's next request.
     *
     * @param client makes equal arguments each time, so that a second call shows whether the request is repeatable
     */
    Map<String, Object> request(Supplier<WorkloadSpec.Client> client) {
        Record request = guarded(() -> spec.request(client.get()));
        if (request == null) {
            throw mistake("request() returned null");
        }
        Map<String, Object> body = messages.encode(request);
        if (!request.equals(guarded(() -> spec.request(client.get())))) {
            throw unrepeatableRequests();
        }
        return body;
    }

    WorkloadException unrepeatableRequests() {
        return mistake("request() gave different requests for one seed. Use only client.random() and client.number()");
    }

    /** Returns the bodies of the final requests. */
    List<Map<String, Object>> finalRequests() {
        return finalRequests;
    }

    // ---- the check and the model ----

    /** Runs the workload's check, and returns its first {@code require} that fails. */
    Optional<Failure> check(List<Call> calls, List<Call> finals) {
        return guarded(() -> {
            try {
                spec.check(calls, finalRequests.isEmpty() ? new MissingFinals() : finals);
                return Optional.empty();
            } catch (FailedCheck failed) {
                return Optional.of(new Failure(failed.getMessage(), classes.linesIn(failed), failed.proof()));
            }
        });
    }

    /** Stands for the finals of a workload without final requests. A loop over an empty list would check nothing. */
    private final class MissingFinals extends AbstractList<Call> {

        @Override
        public int size() {
            throw noFinals();
        }

        @Override
        public Call get(int index) {
            throw noFinals();
        }

        private WorkloadException noFinals() {
            return mistake("check() reads its finals, but finalRequests() returns none");
        }
    }

    boolean hasModel() {
        return spec instanceof LinearizableSpec;
    }

    Object initial() {
        return guarded(() -> model().initial());
    }

    /** Returns what the model does with a request in this state, or empty if only an error is right. */
    Optional<Step<Object>> step(Object state, Record request) {
        int hashBefore = guarded(() -> Objects.hashCode(state));
        Step<Object> step = guarded(() -> model().step(state, request));
        if (Objects.hashCode(state) != hashBefore) {
            throw mistake("step() has changed its state for %s. It must return a changed copy".formatted(request));
        }
        Class<? extends Record> replyClass = messages.replyClassOf(request);
        if (step != null && !replyClass.isInstance(step.reply())) {
            String expected = replyClass.getSimpleName();
            throw mistake("step() must reply to %s with %s, not with %s".formatted(request, expected, step.reply()));
        }
        return Optional.ofNullable(step);
    }

    @SuppressWarnings("unchecked") // the model only gets states that it has made
    private LinearizableSpec<Object> model() {
        return (LinearizableSpec<Object>) spec;
    }

    // ---- mistakes ----

    /** Runs code that reaches the user's methods, which include {@code equals} and {@code toString} of a state. */
    <T> T guarded(Callable<T> usersCode) {
        try {
            return usersCode.call();
        } catch (WorkloadException e) {
            throw e;
        } catch (Exception | Error e) {
            throw classes.blame(e);
        }
    }

    WorkloadException mistake(String reason) {
        return classes.mistake(reason);
    }
}

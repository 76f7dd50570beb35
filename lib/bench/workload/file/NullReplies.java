package bench.workload.file;

import module java.base;
import bench.spec.WorkloadSpec.Call;

/**
 * Finds the reply that is to blame for a {@link NullPointerException} in a workload. A null inside a reply's collection
 * may be meant, so it is allowed. But nodes in Python and JavaScript send one by mistake, which no workload expects.
 */
final class NullReplies {

    private NullReplies() {}

    /** Returns the last of these calls with a null in a collection, if the workload has failed on a null pointer. */
    static Optional<Call> culpritOf(WorkloadException mistake, Supplier<List<Call>> calls) {
        if (!(mistake.getCause() instanceof NullPointerException)) {
            return Optional.empty();
        }
        return calls.get().reversed().stream().filter(call -> hasNullElement(call.reply())).findFirst();
    }

    /**
     * Runs the workload's code during a run. If one of these calls is to blame for its exception, the run goes on with
     * the other result. The checker runs the same code again afterwards, and fails the node.
     */
    static <T> T tolerate(Supplier<List<Call>> calls, Supplier<T> code, T otherwise) {
        try {
            return code.get();
        } catch (WorkloadException e) {
            if (culpritOf(e, calls).isEmpty()) {
                throw e;
            }
            return otherwise;
        }
    }

    private static boolean hasNullElement(Object value) {
        return switch (value) {
            case Collection<?> elements -> elements.stream().anyMatch(each -> each == null || hasNullElement(each));
            case Map<?, ?> map -> hasNullElement(map.values());
            case Record record ->
                    Stream.of(record.getClass().getRecordComponents())
                            .anyMatch(component -> hasNullElement(valueOf(component, record)));
            case null, default -> false;
        };
    }

    private static Object valueOf(RecordComponent component, Record record) {
        try {
            Field field = record.getClass().getDeclaredField(component.getName());
            field.setAccessible(true);
            return field.get(record);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("each component of a record has a field", e);
        }
    }
}

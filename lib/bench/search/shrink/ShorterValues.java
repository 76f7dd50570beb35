package bench.search.shrink;

import module java.base;
import bench.check.RequestExpectation;
import bench.history.format.Edn;
import bench.run.TestOptions;
import bench.scenario.ScenarioValidator;
import bench.workload.generator.Invocation;

/**
 * Proposes shorter values for a request that has several parts, so that the shrinker can try each. For example, the
 * transaction {@code [[:r 1 nil] [:w 2 5]]} becomes {@code [[:w 2 5]]} or {@code [[:r 1 nil]]}.
 */
final class ShorterValues {
    private static final int QUARTERS = 4;

    /** From this length on, a quarter of a list has several elements, so removing a whole quarter saves runs. */
    private static final int MIN_LENGTH_FOR_QUARTERS = 2 * QUARTERS;

    private ShorterValues() {}

    /** Returns the shorter values to try, in order. The list is empty if the request's value has a fixed form. */
    static List<Object> of(TestOptions scenario, Invocation request) {
        if (scenario.newWorkload().hasOpaqueRequests()) {
            return List.of();
        }
        if (scenario.isQuietRun() && RequestExpectation.of(request.value()).body() instanceof Map<?, ?> body) {
            return withShorterField(body);
        }
        List<Object> values = new ArrayList<>();
        if (hasVariableLength(scenario, request)) {
            values.addAll(withoutEachQuarter(request.value()));
            values.addAll(withoutEachElement(request.value()));
        }
        return values;
    }

    /** Whether this type of request takes a list of any length, judging by the workload's example of its value. */
    private static boolean hasVariableLength(TestOptions scenario, Invocation request) {
        Object example = Edn.read(scenario.newWorkload().operation(request.f()).example());
        return example instanceof List<?> list && ScenarioValidator.hasAnyLength(list);
    }

    /** Returns the values of a quiet run's request in which one field of the message body lacks one element. */
    private static List<Object> withShorterField(Map<?, ?> body) {
        List<Object> values = new ArrayList<>();
        for (Object field : body.keySet()) {
            for (Object shorterField : withoutEachElement(body.get(field))) {
                Map<Object, Object> shorterBody = new LinkedHashMap<>(body);
                shorterBody.put(field, shorterField);
                List<?> anyReply = List.of();
                values.add(new RequestExpectation(shorterBody, anyReply, /* isInAnyOrder= */ false).value());
            }
        }
        return values;
    }

    /** Returns a long list without each of its quarters in turn. Returns nothing for any other value. */
    private static List<Object> withoutEachQuarter(Object value) {
        List<Object> values = new ArrayList<>();
        if (value instanceof List<?> list && list.size() >= MIN_LENGTH_FOR_QUARTERS) {
            for (int quarter = 0; quarter < QUARTERS; quarter++) {
                List<?> shorter = new ArrayList<>(list);
                shorter.subList(quarter * list.size() / QUARTERS, (quarter + 1) * list.size() / QUARTERS).clear();
                values.add(shorter);
            }
        }
        return values;
    }

    /** Returns a list or a map without each of its elements in turn. Returns nothing unless it has several. */
    private static List<Object> withoutEachElement(Object value) {
        List<Object> values = new ArrayList<>();
        if (value instanceof List<?> list && list.size() > 1) {
            for (int index = 0; index < list.size(); index++) {
                List<?> shorter = new ArrayList<>(list);
                shorter.remove(index);
                values.add(shorter);
            }
        } else if (value instanceof Map<?, ?> map && map.size() > 1) {
            for (Object key : map.keySet()) {
                Map<?, ?> shorter = new LinkedHashMap<>(map);
                shorter.remove(key);
                values.add(shorter);
            }
        }
        return values;
    }
}

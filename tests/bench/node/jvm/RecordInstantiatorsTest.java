import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.jvm.RecordInstantiators;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** A script must decode a message in a simulation as it does in a process, whose mapper lacks the module. */
class RecordInstantiatorsTest {

    private record Entry(long term, String... commands) {

        Entry {
            if (term < 0) {
                throw new IllegalArgumentException("a negative term");
            }
            if (term == 0) {
                throw new AssertionError("no term");
            }
        }

        @Override
        public String toString() {
            return term + " " + Arrays.toString(commands);
        }
    }

    private record Empty() {}

    private record Append(int index, List<Entry> entries, Optional<Empty> empty) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"index\": 1, \"entries\": [{\"term\": 2, \"commands\": [\"a\", \"b\"]}, {\"term\": 3}]}",
                "{\"index\": 1, \"empty\": {}}",
                "{\"index\": null}",
                "{\"index\": 1, \"entries\": [{\"term\": -1}]}",
                "{\"index\": 1, \"entries\": [{\"term\": 0}]}"
            })
    void theResultOrTheFailureIsThatOfJackson(String json) {
        JsonMapper withModule = JsonMapper.builder().addModule(new RecordInstantiators()).build();
        assertEquals(outcome(new JsonMapper(), json), outcome(withModule, json));
    }

    private static String outcome(JsonMapper mapper, String json) {
        try {
            return mapper.readValue(json, Append.class).toString();
        } catch (RuntimeException | AssertionError e) {
            return e + ", caused by " + e.getCause();
        }
    }
}

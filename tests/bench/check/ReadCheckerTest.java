import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No read of a set may have a value more often than clients have sent it. */
class ReadCheckerTest {

    @ParameterizedTest
    @CsvSource({
        "broadcast, message, messages, 0, valid",
        "broadcast, message, messages, 9, invalid: repeated-element",
        "add, element, value, 9, invalid: repeated-element"
    })
    void aSingleReadWithARepeatedValueFailsAPlainTest(
            String type, String field, String listField, int wrongRead, String verdict) {
        List<Long> values = new ArrayList<>();
        AtomicInteger reads = new AtomicInteger();
        FakeNode.Behaviour set =
                (node, message) -> {
                    if (FakeNode.type(message).equals(type)) {
                        values.add(message.get("body").get(field).asLong());
                        node.reply(message, "{'type': '" + type + "_ok'}");
                    } else if (FakeNode.type(message).equals("read")) {
                        List<Long> shown = new ArrayList<>(values);
                        if (reads.incrementAndGet() == wrongRead) {
                            shown.add(values.getFirst());
                        }
                        node.reply(message, "{'type': 'read_ok', '%s': %s}".formatted(listField, shown));
                    }
                };

        String test = "-w " + (type.equals("add") ? "g-set" : type) + " --node-count 1 --time-limit 10 --rate 10";

        assertEquals(verdict, FakeNode.run(test, () -> set).outcome().reason().toString());
    }
}

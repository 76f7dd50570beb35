import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The model and the checker accept the same ids: those that upstream Maelstrom can sort. */
class UniqueIdsTest {

    private static final String TEST = "-w unique-ids --node-count 2 --time-limit 1 --rate 50 --require liveness";

    /** @param ids the form of the ids, with # for a count; after "or", that of n1 */
    private static Scripts.Run run(String options, String ids) {
        List<String> forms = List.of(ids.split(" or "));
        AtomicInteger count = new AtomicInteger();
        return FakeNode.run(
                options,
                () ->
                        (node, message) -> {
                            if (FakeNode.type(message).equals("generate")) {
                                String form = node.id().equals("n1") ? forms.getLast() : forms.getFirst();
                                node.reply(
                                        message,
                                        "{'type': 'generate_ok', 'id': %s}"
                                                .formatted(
                                                        form.replace("#", Integer.toString(count.incrementAndGet()))));
                            }
                        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"#", "# or #.5", "'id-#'", "['n', #]", "[#] or ['n', #]"})
    void idsWithAnOrderPass(String ids) {
        assertEquals(List.of(), run(TEST, ids).complaints());
        assertEquals(List.of(), run(TEST + " --quiet-run", ids).complaints());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'count': #}", "[{'count': #}]", "# or '#'", "['n', #] or [#, 'n']"})
    void othersFailTheQuietRunAndGetNoVerdictFromTheChecker(String ids) {
        Scripts.Run quiet = run(TEST + " --quiet-run", ids);
        Scripts.Run official = run(TEST, ids);

        assertEquals("invalid: unusable-reply", quiet.outcome().reason().toString());
        assertEquals("unknown", official.ending().toString());
        for (Scripts.Run run : List.of(quiet, official)) {
            assertTrue(run.complaints().getFirst().matches("(?s).*numbers.*strings.*"), run.complaints()::toString);
        }
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each "Try this" in a solution breaks it in the way that the reader should see. */
class WrongLinesTest {

    private static final int SEEDS = 20;

    private static final Pattern TRY_THIS = Pattern.compile("// Try this\\. Replace `(.+?)` with `(.+?)`");

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
unique_ids | duplicate-id      | -w unique-ids --node-count 3 --rate 100 --nemesis kill
broadcast  | lost              | -w broadcast --node-count 25 --rate 100 --latency 100 --nemesis partition
counter    | wrong-total       | -w g-counter --node-count 3 --rate 100 --nemesis partition
kafka      | inconsistent-offsets | -w kafka --node-count 2 --concurrency 2n --rate 1000 \
--nemesis partition
txn        | diverged-replicas | -w txn-rw-register --node-count 2 --concurrency 2n --rate 1000
lib/examples/leader_log | duplicate | -w kafka --node-count 2 --concurrency 2n --rate 1000 --latency 100
""")
    void aWrongLineIsFound(String path, String anomaly, String options, @TempDir Path folder) throws IOException {
        String name = Path.of(path).getFileName().toString();
        String page = Files.readString(Shell.home().resolve(path + ".java"));
        Matcher edit = TRY_THIS.matcher(page);
        assertTrue(edit.find());
        assertEquals(2, page.substring(edit.end()).split(Pattern.quote(edit.group(1))).length, "it names one place");
        String wrong = page.replace(edit.group(1), edit.group(2));
        Path file = Files.writeString(folder.resolve(name + ".java"), wrong);
        Scripts scripts = Scripts.compile(List.of(file), Files.createDirectory(folder.resolve("classes")));
        List<String> words = List.of((options + " --time-limit 20").split(" "));
        assertTrue(
                IntStream.rangeClosed(1, SEEDS)
                        .anyMatch(seed ->
                                scripts.run(name, words, seed).verdicts().values().stream()
                                        .flatMap(verdict -> verdict.violations().stream())
                                        .anyMatch(violation -> violation.anomaly().equals(anomaly))));
    }
}

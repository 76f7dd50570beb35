import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import org.junit.jupiter.api.Test;

/** The table of commands has every pair of the options that change a plan, or says why it cannot. */
class CommandTableTest {

    /** At most one of each group fits into a command. */
    private static final List<List<String>> ALTERNATIVES =
            List.of(List.of("test", "challenge", "why"), List.of("--engine sim", "--engine live", "--engine jepsen"));

    private static final List<String> OPTIONS =
            Stream.concat(
                            ALTERNATIVES.stream().flatMap(List::stream),
                            Stream.of(
                                    "--seed",
                                    "--seeds",
                                    "--search-seed",
                                    "--once",
                                    "--require",
                                    "--without",
                                    "--stress",
                                    "--quiet-run",
                                    "--scenario",
                                    "--shrink",
                                    "--exhaustive",
                                    "--check-determinism",
                                    "--test-count",
                                    "--other-runs",
                                    "--grade",
                                    "--rate 0",
                                    "--let-nodes-end",
                                    "CI=true",
                                    "MAELSTROM_HOME=upstream"))
                    .toList();

    /** Options that work only together with another. */
    private static final Map<String, String> NEEDS =
            Map.of("--exhaustive", "--scenario", "--engine jepsen", "MAELSTROM_HOME=upstream");

    @Test
    void everyPairIsRunOrRefusedOrImpossible() throws IOException {
        List<TableRow> rows = acceptedRows();
        Set<Set<String>> refused =
                TableRow.all().stream()
                        .filter(TableRow::isRefused)
                        .map(CommandTableTest::lastTwoOptions)
                        .collect(Collectors.toSet());
        Set<Set<String>> missing = new HashSet<>();
        forEachPair((first, second) -> {
            Set<String> pair = Set.of(first, second);
            if (rows.stream().noneMatch(row -> row.hasAny(first) && row.hasAny(second))
                    && !refused.contains(pair)
                    && ALTERNATIVES.stream().noneMatch(group -> group.containsAll(pair))) {
                missing.add(pair);
            }
        });
        assertEquals(Set.of(), missing);
    }

    @Test
    void everyOptionIsAlsoRunWithoutEachOther() throws IOException {
        List<TableRow> rows = acceptedRows();
        List<String> missing = new ArrayList<>();
        forEachPair((first, second) -> {
            if (rows.stream().noneMatch(row -> row.hasAny(first) && !row.hasAny(second))
                    && !second.equals(NEEDS.get(first))) {
                missing.add(first + " without " + second);
            }
        });
        assertEquals(List.of(), missing);
    }

    /** A command that is refused by mistake would cover its pairs only on paper. */
    @Test
    void theReleasesRefuseExactlyTheRowsThatSaySo() throws IOException {
        for (ReleaseRecord release : ReleaseRecord.all()) {
            assertEquals(
                    List.of(),
                    TableRow.allCommands().stream()
                            .filter(release::knows)
                            .filter(command ->
                                    command.isRefused()
                                            != (release.of(command).get("status").asInt() == Status.REFUSED.status()))
                            .toList(),
                    release.commit());
        }
    }

    /** A command with a misspelled option would be compared with nothing. */
    @Test
    void someReleaseKnowsEachCommand() throws IOException {
        List<ReleaseRecord> releases = ReleaseRecord.all();
        assertEquals(
                List.of(),
                TableRow.allCommands().stream()
                        .filter(command -> releases.stream().noneMatch(release -> release.knows(command)))
                        .toList());
    }

    @Test
    void eachVersionOfTheSimulatorHasSeededCommands() throws IOException {
        assertEquals(
                IntStream.rangeClosed(1, Releases.all().getLast().simVersion()).boxed().toList(),
                acceptedRows().stream()
                        .filter(TableRow::isSeeded)
                        .map(TableRow::simVersion)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static List<TableRow> acceptedRows() throws IOException {
        return TableRow.all().stream().filter(row -> !row.isRefused()).toList();
    }

    private static void forEachPair(BiConsumer<String, String> action) {
        for (String first : OPTIONS) {
            OPTIONS.stream().filter(second -> !second.equals(first)).forEach(second -> action.accept(first, second));
        }
    }

    private static Set<String> lastTwoOptions(TableRow row) {
        List<String> needed = NEEDS.keySet().stream().filter(row::hasAny).map(NEEDS::get).toList();
        return OPTIONS.stream()
                .filter(option -> row.hasAny(option) && !needed.contains(option))
                .sorted(Comparator.comparing(row::indexOf).reversed())
                .limit(2)
                .collect(Collectors.toSet());
    }
}

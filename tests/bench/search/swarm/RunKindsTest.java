import module java.base;
import bench.course.Catalogue;
import bench.course.Solution;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import bench.search.swarm.RunKind;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps run_kinds.txt, which shows what the search of each level does, true to the code. */
@Tag("slow")
class RunKindsTest {

    private static final String HEADER =
            """
            The kinds of randomized runs of each level, for its simple solution on the latest simulator. RunKindsTest
            writes this file. The columns count the planned runs of a JBang script, of Java with its own threads, of Go,
            and of Python. Below each kind are the options that it sets, and those of the official test that it removes.
            Single runs vary around them.
            """;
    private static final List<CostModel> COLUMNS =
            List.of(CostModel.IN_JVM, CostModel.THREADED_JVM, CostModel.PATCHED_GO, CostModel.INTERPRETED);
    private static final String ROW = "%-44s%8s%8s%8s%8s\n";

    @Test
    void theFileHasTheKindsOfEachLevel(@TempDir Path folder) throws IOException {
        StringBuilder text = new StringBuilder(HEADER);
        for (Catalogue.Challenge level : Catalogue.levels()) {
            Path script = Shell.home().resolve(Solution.of(level.level()).script());
            Player player =
                    Scripts.compile(List.of(script), Files.createDirectory(folder.resolve(level.level())))
                            .player(script.getFileName().toString().replace(".java", ""));
            text.append('\n')
                    .append(ROW.formatted("Level " + level.level(), "script", "Java", "Go", "Python"))
                    .append(table(level.test().withSeed(1), player));
        }
        Path file = Shell.home().resolve("tests/bench/search/swarm/run_kinds.txt");
        new CasesFile(file).check(Files.readString(file), text.toString());
    }

    private static String table(TestOptions official, Player player) {
        Map<List<String>, int[]> counts = new LinkedHashMap<>();
        for (CostModel costs : COLUMNS) {
            SwarmPlan plan = SwarmSearch.of(official, player, costs).plan();
            for (int i = 0; i < plan.size(); i++) {
                RunKind kind = plan.kind(i);
                List<String> row = List.of(kind.name(), difference(kind.test(), official));
                counts.computeIfAbsent(row, _ -> new int[COLUMNS.size()])[COLUMNS.indexOf(costs)]++;
            }
        }
        StringBuilder table = new StringBuilder();
        counts.forEach((row, runs) ->
                table.append(ROW.formatted("  " + row.getFirst(), runs[0], runs[1], runs[2], runs[3]))
                        .append(row.getLast().indent(6)));
        return table.toString();
    }

    private static String difference(TestOptions run, TestOptions official) {
        Map<String, String> own = byFlag(run);
        Map<String, String> usual = byFlag(official);
        String removed =
                usual.keySet().stream()
                        .filter(flag -> !own.containsKey(flag))
                        .map(flag -> ", no " + flag)
                        .collect(Collectors.joining());
        own.values().removeAll(usual.values());
        return String.join(" ", own.values()) + removed;
    }

    private static Map<String, String> byFlag(TestOptions test) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String option : String.join(" ", CommandWriter.write(test, List.of(), List.of())).split(" (?=--)")) {
            options.put(option.split(" ")[0], option);
        }
        return options;
    }
}

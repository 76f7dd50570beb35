import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Journal;
import bench.scenario.Scenario;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each scenario in {@code tests/scenarios} still ends as it says, with the script that its first line names. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeptScenariosTest {

    private Scripts scripts;

    static List<KeptScenario> kept() {
        return KeptScenario.in("scenarios");
    }

    @BeforeAll
    void compile(@TempDir Path classes) throws IOException {
        scripts = Scripts.compile(kept().stream().map(KeptScenario::script).distinct().toList(), classes);
    }

    @ParameterizedTest
    @MethodSource("kept")
    void endsAsItSays(KeptScenario kept) {
        Scenario scenario = kept.scenario();
        Scripts.Run run = scripts.run(kept.scriptName(), Scripts.parse(scenario), Journal.NOBODY);
        assertEquals(scenario.expected(), run.outcome().reason().toString());
    }
}

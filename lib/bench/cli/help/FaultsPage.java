package bench.cli.help;

import module java.base;
import bench.base.io.Resource;
import bench.base.text.LineWrapper;
import bench.engine.EngineKind;
import bench.history.FaultType;
import bench.net.nemesis.Faults;

/** The text of {@code maelstrom help faults}. Its numbers and engines come from the code that injects the faults. */
final class FaultsPage {

    private static final int COLUMNS = 100;
    private static final int INDENT = 14;

    private FaultsPage() {}

    static String text() {
        String faults = FaultType.OF_NEMESIS.stream().map(FaultsPage::entry).collect(Collectors.joining("\n"));
        return Resource.text("bench/cli/help/faults.txt")
                .replace("{faults}", faults)
                .replace("{recovery}", Long.toString(TimeUnit.NANOSECONDS.toSeconds(Faults.RECOVERY_NANOS)));
    }

    private static String entry(FaultType fault) {
        String engines =
                List.of(EngineKind.values()).reversed().stream()
                        .filter(engine -> engine.injects(fault))
                        .map(EngineKind::toString)
                        .collect(Collectors.joining(", "));
        String name = ("  %-" + (INDENT - 2) + "s").formatted(fault);
        return LineWrapper.wrap(name + Faults.describe(fault) + " (" + engines + ")", INDENT, COLUMNS);
    }
}

package bench.cli.help;

import module java.base;
import bench.base.io.Resource;
import bench.base.text.LineWrapper;
import bench.engine.EngineKind;
import bench.history.FaultType;
import bench.net.nemesis.Faults;

/**
 * Builds the text of {@code maelstrom help faults}. The numbers and the engines in that text come from the code that
 * injects the faults, so they cannot go out of date.
 */
final class FaultsPage {

    private static final int PAGE_COLUMNS = 100;

    /** The column in which the description of a fault begins, to the right of its name. */
    private static final int DESCRIPTION_COLUMN = 14;

    /** Indents a fault's name by two spaces, and pads it up to the description. */
    private static final String NAME_FORMAT = "  %-" + (DESCRIPTION_COLUMN - 2) + "s";

    private FaultsPage() {}

    static String text() {
        String faults = FaultType.OF_NEMESIS.stream().map(FaultsPage::entry).collect(Collectors.joining("\n"));
        long recoverySeconds = TimeUnit.NANOSECONDS.toSeconds(Faults.RECOVERY_NANOS);
        return Resource.text("bench/cli/help/faults.txt")
                .replace("{faults}", faults)
                .replace("{recovery}", Long.toString(recoverySeconds));
    }

    /** Returns the lines for one fault: its name, its description, and the engines that can inject it. */
    private static String entry(FaultType fault) {
        String engines =
                List.of(EngineKind.values()).reversed().stream()
                        .filter(engine -> engine.injects(fault))
                        .map(EngineKind::toString)
                        .collect(Collectors.joining(", "));
        String entry = NAME_FORMAT.formatted(fault) + Faults.describe(fault) + " (" + engines + ")";
        return LineWrapper.wrap(entry, DESCRIPTION_COLUMN, PAGE_COLUMNS);
    }
}

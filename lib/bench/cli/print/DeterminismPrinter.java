package bench.cli.print;

import module java.base;
import bench.run.TestOptions;
import bench.scenario.SeedText;
import bench.search.seeds.DeterminismCheck;

/** Prints the result of {@code --check-determinism}. */
public record DeterminismPrinter(PrintStream out) {

    public void print(DeterminismCheck check, TestOptions test) {
        String seed = SeedText.of(test);
        if (check.firstDifference().isEmpty()) {
            out.println("Deterministic: two runs of seed " + seed + " agree in all " + check.first().size()
                    + " events.");
            return;
        }
        int index = check.firstDifference().getAsInt();
        out.println("Not deterministic: two runs of seed " + seed + " diverge at event " + index + ":\n  "
                + event(check.first(), index) + "\n  " + event(check.second(), index)
                + "\nDoes the script iterate over a Set.of, a Map.of, or a HashMap of objects without hashCode? Their "
                + "order differs from JVM to JVM.\nDoes a program in another language read a file that changes?");
    }

    private static String event(List<String> history, int index) {
        return index < history.size() ? history.get(index) : "(the end)";
    }
}

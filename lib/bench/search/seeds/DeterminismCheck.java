package bench.search.seeds;

import module java.base;
import bench.check.Status;
import bench.program.BuildException;
import bench.search.pool.Crew;

/**
 * Plays one seed in two JVMs and compares the histories event by event. Two runs in one JVM are not enough, because the
 * order of {@code Set.of} and {@code Map.of}, and identity hashes, differ only between JVMs.
 */
public final class DeterminismCheck {

    private DeterminismCheck() {
    }

    /** @param crews makes a crew, whose processes are new */
    public static Status check(Supplier<Crew> crews, long seed) throws IOException {
        List<List<String>> histories = new ArrayList<>();
        while (histories.size() < 2) {
            try (Crew crew = crews.get()) {
                Path run = crew.store(seed).filter(folder -> Files.exists(folder.resolve("results.edn")))
                        .orElseThrow(() -> new BuildException("--check-determinism: the test broke, so there is "
                                + "nothing to compare. Run it without this option to see why"));
                histories.add(Files.readAllLines(run.resolve("history.edn")));
            }
        }
        List<String> first = histories.getFirst();
        List<String> second = histories.getLast();
        int parting = Arrays.mismatch(first.toArray(), second.toArray());
        if (parting < 0) {
            System.out.println("Deterministic: two runs of seed " + seed + " agree in all " + first.size()
                    + " events.");
            return Status.VALID;
        }
        System.out.println("Not deterministic: two runs of seed " + seed + " part at event " + parting + ":\n  "
                + (parting < first.size() ? first.get(parting) : "(the end)") + "\n  "
                + (parting < second.size() ? second.get(parting) : "(the end)")
                + "\nDoes the script iterate over a Set.of, a Map.of, or a HashMap of objects without hashCode? Their "
                + "order differs from JVM to JVM.\nDoes a program in another language read a file that changes?");
        return Status.INVALID;
    }
}

package bench.run.storage;

import module java.base;
import bench.finding.Finding;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.run.storage.Store.StoredCommand;

/**
 * Says which test has made a stored run, and what for. One test can store several runs, such as its official run and a
 * shrunk one, and their own commands do not show that they belong together.
 *
 * <p>These fields stand beside the command in {@code test.edn}. They name runs by their folders, which are all in the
 * folder of one workload.
 *
 * @param level    the level that the test is for; empty for a plain test
 * @param test     the command of the whole test, without its seed and its program. It is empty if the test is a
 *                 scenario, or if this is an official run, whose own command has the same options
 * @param firstRun the first run that the test has stored; empty if this is that run
 * @param wholeRun the run that this one was shrunk from, if that is stored. A randomized run is not
 */
public record Provenance(
        Role role, Optional<String> level, List<String> test, Optional<String> firstRun, Optional<String> wholeRun) {

    /** A run that stands for itself, as does each run whose {@code test.edn} has only a command. */
    public static final Provenance NONE =
            new Provenance(Role.OFFICIAL, Optional.empty(), List.of(), Optional.empty(), Optional.empty());

    /** What a run is to its test. */
    public enum Role {
        /** The run has exactly the test's options. */
        OFFICIAL,
        /** The run is the test's quiet run, which is stored only if it has failed. */
        QUIET,
        /** The run is the replay of a shrunk failure. */
        SHRUNK,
        /** The bench has chosen the run for another reason, for example to replay a failure as it is. */
        OTHER
    }

    /** Reads the {@code test.edn} in the folder of a run. Returns {@link #NONE} if there is no such file. */
    public static Provenance read(Path folder) throws IOException {
        Path file = folder.resolve(StoredCommand.FILE);
        if (!Files.exists(file)) {
            return NONE;
        }
        EdnMap fields = Store.read(file);
        Optional<Role> role = fields.get("role", String.class).map(name -> Role.valueOf(name.toUpperCase(Locale.ROOT)));
        return new Provenance(
                role.orElse(Role.OFFICIAL),
                fields.get("level", String.class),
                fields.list("test", String.class),
                fields.get("first-run", String.class),
                fields.get("whole-run", String.class));
    }

    /** Returns the fields for {@code test.edn}, without the empty ones. */
    Map<Keyword, Object> toMap() {
        Map<Keyword, Object> fields = Keyword.map("role", Finding.nameOf(role));
        level.ifPresent(name -> fields.put(Keyword.of("level"), name));
        if (!test.isEmpty()) {
            fields.put(Keyword.of("test"), test);
        }
        firstRun.ifPresent(name -> fields.put(Keyword.of("first-run"), name));
        wholeRun.ifPresent(name -> fields.put(Keyword.of("whole-run"), name));
        return fields;
    }
}

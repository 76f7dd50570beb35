package bench.course.grade;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.os.Children;
import bench.program.Cache;
import bench.run.storage.Store;
import bench.verify.TestService;

/**
 * Keeps what the scorecard of a class has found out, for the next one. An entry begins with a hash of its inputs, the
 * setup and its own text, so one comparison rejects both outdated and damaged entries.
 *
 * @param parent the folder that has {@code store/}
 * @param setup  a hash of what all entries depend on: the bench's build, and how it runs programs
 */
record GradeCache(Path parent, String setup) {

    private static final String FOLDER = ".grades";

    static GradeCache in(Context context, Duration timeout) throws IOException {
        URL bench = GradeCache.class.getProtectionDomain().getCodeSource().getLocation();
        Map<String, String> variables = new TreeMap<>(context.environment());
        variables.keySet().removeIf(name -> !name.equals("PATH") && !name.startsWith("MAELSTROM_"));
        return new GradeCache(
                context.absoluteFolder(),
                Cache.key(
                        List.of(
                                ContentHash.ofTree(Path.of(URI.create(bench.toString()))).orElseThrow(),
                                Runtime.version(),
                                variables,
                                new TestService(context).engines().haveMaelstrom(),
                                context.limits(),
                                timeout)));
    }

    Optional<String> read(List<?> name, String inputs) {
        try {
            String[] entry = Files.readString(file(name)).split("\n", 2);
            return entry.length == 2 && entry[0].equals(hash(inputs, entry[1]))
                    ? Optional.of(entry[1])
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Replaces the entry of this name, so the cache does not grow with each edit. */
    void write(List<?> name, String inputs, String text) {
        try {
            if (!Children.ending()) { // Ctrl-C also ends programs, which have not failed
                AtomicFile.write(file(name), hash(inputs, text) + "\n" + text);
            }
        } catch (IOException e) {
            // The next scorecard does the work again.
        }
    }

    private Path file(List<?> name) throws IOException {
        return Files.createDirectories(Store.root(parent).resolve(FOLDER)).resolve(Cache.key(name));
    }

    private String hash(String inputs, String text) {
        return Cache.key(List.of(setup, inputs, text));
    }
}

package bench.course.grade;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.os.Children;
import bench.program.Cache;
import bench.run.storage.Store;
import bench.verify.TestService;

/**
 * A cache on disk for the results of grading a class, so that grading the class again repeats only the work for files
 * that have changed.
 *
 * <p>Each entry is a file in {@code store/.grades}. Its first line is a checksum, and the rest is the cached text. The
 * checksum covers the setup, the entry's inputs and the text, so one comparison rejects both outdated and damaged
 * entries.
 *
 * @param parent    the folder that contains {@code store/}
 * @param setupHash a hash of what all entries depend on: the bench's own build, and how it runs programs
 */
record GradeCache(Path parent, String setupHash) {

    private static final String FOLDER = ".grades";

    /**
     * Returns the cache of the context's working directory.
     *
     * @param timeout how long one test may take, which is part of the setup
     */
    static GradeCache in(Context context, Duration timeout) throws IOException {
        Map<String, String> variables = new TreeMap<>(context.environment());
        variables.keySet().removeIf(name -> !canAffectTests(name));

        String benchHash = hashOfBenchClasses();
        boolean hasUpstreamMaelstrom = new TestService(context).engines().haveMaelstrom();
        List<?> setup =
                List.of(benchHash, Runtime.version(), variables, hasUpstreamMaelstrom, context.limits(), timeout);
        return new GradeCache(context.absoluteFolder(), Cache.key(setup));
    }

    private static boolean canAffectTests(String environmentVariable) {
        return environmentVariable.equals("PATH") || environmentVariable.startsWith("MAELSTROM_");
    }

    private static String hashOfBenchClasses() throws IOException {
        URL jarOrFolder = GradeCache.class.getProtectionDomain().getCodeSource().getLocation();
        return ContentHash.ofTree(Path.of(URI.create(jarOrFolder.toString()))).orElseThrow();
    }

    /**
     * Returns the text of an entry, or empty if the entry is missing, damaged, or was written for other inputs.
     *
     * @param key        identifies the entry, for example by a program and a level
     * @param inputsHash a hash of the files and options from which the text is computed
     */
    Optional<String> read(List<?> key, String inputsHash) {
        try {
            String[] checksumAndText = Files.readString(fileOf(key)).split("\n", 2);
            if (checksumAndText.length < 2) {
                return Optional.empty();
            }
            String text = checksumAndText[1];
            boolean isValid = checksumAndText[0].equals(checksum(inputsHash, text));
            return isValid ? Optional.of(text) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Stores a text. It replaces any entry with the same key, so the cache does not grow with each edit. */
    void write(List<?> key, String inputsHash, String text) {
        if (Children.ending()) {
            return; // Ctrl-C kills the running programs, and they must not be recorded as failures
        }
        try {
            AtomicFile.write(fileOf(key), checksum(inputsHash, text) + "\n" + text);
        } catch (IOException e) {
            // The work is simply done again next time.
        }
    }

    /** Returns the path of an entry, after creating the cache's folder if necessary. */
    private Path fileOf(List<?> key) throws IOException {
        Path folder = Files.createDirectories(Store.root(parent).resolve(FOLDER));
        return folder.resolve(Cache.key(key));
    }

    private String checksum(String inputsHash, String text) {
        return Cache.key(List.of(setupHash, inputsHash, text));
    }
}

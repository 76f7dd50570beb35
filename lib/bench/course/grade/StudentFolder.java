package bench.course.grade;

import module java.base;
import bench.course.discover.Submission;
import bench.course.discover.SubmissionFinder;
import bench.engine.EngineKind;
import bench.program.Builder;
import bench.program.Cache;
import bench.program.discover.WatchedFiles;
import bench.program.java.Sources;
import bench.scenario.CommandWriter;
import bench.search.pool.Worker;
import bench.verify.BatchTest;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds and tests the programs in one student's folder. Both kinds of result are cached, so nothing is built or started
 * for files that have not changed since the class was last graded.
 *
 * <p>A result is cached only if it is conclusive, which means that repeating the work would give the same result, and
 * only if the student's files did not change in the meantime.
 */
final class StudentFolder {

    private final Grader grader;
    private final GradeCache cache;

    /** The real path of the student's folder. */
    private final Path top;

    /** The hash of all files in the folder, renewed after its projects are built. Empty if it is too large to hash. */
    private Optional<String> folderHash;

    /**
     * What a search has found in the folder.
     *
     * @param copies the files that were left out, because they are copies of this project's solutions
     * @param notes  sentences for the user, such as why a program is not tested
     */
    record Contents(List<Submission> programs, List<String> copies, List<String> notes) {}

    StudentFolder(Grader grader, GradeCache cache, Path folder) throws IOException {
        this.grader = grader;
        this.cache = cache;
        this.top = grader.context().resolve(folder).toRealPath();
        this.folderHash = ContentHash.ofTree(top);
    }

    /** Returns the student's programs from the cache, or else builds the folder's projects and searches it. */
    Contents findPrograms() throws IOException, InterruptedException {
        List<Path> key = List.of(top);
        Optional<String> cachedJson = folderHash.flatMap(hash -> cache.read(key, hash));
        if (cachedJson.isPresent()) {
            return JsonMapper.shared().readValue(cachedJson.get(), Contents.class);
        }

        String sourcesBefore = hashOfSources();
        SubmissionFinder finder = grader.newSubmissionFinder(top);
        List<Submission> programs = finder.findOwn(ShippedSolutions::isCopy);
        Contents contents = new Contents(programs, finder.copies(), finder.notes());
        folderHash = ContentHash.ofTree(top); // the builds may have added files

        // A failure may be due to a timeout, the network, or a missing tool that is installed by the next time.
        boolean canRunAll = programs.stream().allMatch(program -> program.refusal().isEmpty());
        boolean isConclusive = canRunAll && !finder.hasFailedBuild() && !finder.hasUntestedNode();
        if (isConclusive && sourcesBefore.equals(hashOfSources())) {
            folderHash.ifPresent(hash -> cache.write(key, hash, JsonMapper.shared().writeValueAsString(contents)));
        }
        return contents;
    }

    /** Returns the result of a test from the cache, or else runs the test in the worker's process. */
    TestResult runTestCached(Submission program, BatchTest test, Worker worker, Duration timeout)
            throws IOException, InterruptedException {
        // A self-contained JBang script names all files that it uses. Any other program may use the whole folder.
        boolean isScript = Builder.isSelfContained(program.file(), grader.context());
        Optional<String> filesHash = isScript ? hashOfScript(program) : folderHash;
        List<String> key = List.of(program.bin(), test.spec().name());
        Optional<String> inputsHash = filesHash.map(hash -> hash + hashOfSpec(test.spec()));

        Optional<TestResult> cached = inputsHash.flatMap(hash -> cache.read(key, hash)).map(TestResult::fromJson);
        if (cached.isPresent() && !isStoredRunDeleted(cached.get())) {
            return cached.get();
        }

        TestResult result = test.runIn(worker, timeout);
        if (isConclusive(result, isScript)) {
            Optional<String> filesHashAfter = isScript ? hashOfScript(program) : ContentHash.ofTree(top);
            if (filesHash.equals(filesHashAfter)) {
                inputsHash.ifPresent(hash -> cache.write(key, hash, result.toJson()));
            }
        }
        return result;
    }

    private static boolean isStoredRunDeleted(TestResult result) {
        return result.store().isPresent() && !Files.isDirectory(result.store().get());
    }

    private static boolean isConclusive(TestResult result, boolean isScript) {
        return switch (result.ending()) {
            case VALID -> true;
            case UNKNOWN, INVALID -> result.ranOn(EngineKind.SIM); // in real time, load can fail a correct node
            case REFUSED -> isScript; // the builds of other programs depend on tools and downloads
            case BROKEN -> false; // such as a timeout, which a busy machine can cause
        };
    }

    /** Hashes only the folder's source files, which a build does not change. */
    private String hashOfSources() throws IOException {
        return ContentHash.of(WatchedFiles.sourcesIn(top));
    }

    /** Hashes a script together with the files that it includes. */
    private Optional<String> hashOfScript(Submission script) throws IOException {
        return Optional.of(ContentHash.of(Sources.mentionedBy(script.file(), grader.context())));
    }

    /** Hashes the settings of a test that can affect its result. */
    private static String hashOfSpec(TestSpec spec) {
        List<String> command = CommandWriter.write(spec.options(), List.of(), spec.args());
        List<?> settings =
                List.of(
                        Cache.key(command),
                        spec.engine(),
                        spec.testCount(),
                        spec.randomizedRuns(),
                        spec.shrinkTime(),
                        new TreeSet<>(spec.flags()), // sorted, because the order of a set differs between JVMs
                        spec.policy(),
                        spec.isGraded(),
                        spec.avoidsUpstream(),
                        spec.stopsAtMessageLimit());
        return Cache.key(settings);
    }
}

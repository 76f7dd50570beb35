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

/** Finds and tests one student's own programs. For files that have not changed, it builds and starts nothing. */
final class StudentFolder {

    private final Grader grader;
    private final GradeCache cache;
    private final Path top;

    /** The hash of the folder, renewed after its projects are built. Empty if the folder is too large to cache. */
    private Optional<String> hash;

    /** @param copies the files that were left out, because they are this project's solutions */
    record Contents(List<Submission> programs, List<String> copies, List<String> notes) {}

    StudentFolder(Grader grader, GradeCache cache, Path folder) throws IOException {
        this.grader = grader;
        this.cache = cache;
        this.top = grader.context().resolve(folder).toRealPath();
        this.hash = ContentHash.ofTree(top);
    }

    Contents find() throws IOException, InterruptedException {
        List<Path> name = List.of(top);
        Optional<String> known = hash.flatMap(inputs -> cache.read(name, inputs));
        if (known.isPresent()) {
            return JsonMapper.shared().readValue(known.get(), Contents.class);
        }
        String sources = ContentHash.of(WatchedFiles.sourcesIn(top));
        SubmissionFinder finder = grader.finder(top);
        Contents found = new Contents(finder.findOwn(ShippedSolutions::isCopy), finder.copies(), finder.notes());
        hash = ContentHash.ofTree(top);
        // A failure may come from a timeout, the network, or a tool that is installed by next time.
        boolean isConclusive =
                !finder.hasFailedBuild()
                        && !finder.hasUntestedNode()
                        && found.programs.stream().allMatch(program -> program.refusal().isEmpty());
        if (isConclusive && sources.equals(ContentHash.of(WatchedFiles.sourcesIn(top)))) {
            hash.ifPresent(inputs -> cache.write(name, inputs, JsonMapper.shared().writeValueAsString(found)));
        }
        return found;
    }

    /** Only a self-contained script names all its files. Any other program may use everything in the folder. */
    TestResult test(Submission program, BatchTest test, Worker worker, Duration timeout)
            throws IOException, InterruptedException {
        boolean isScript = Builder.isSelfContained(program.file(), grader.context());
        Optional<String> files = isScript ? hashOfScript(program) : hash;
        List<String> name = List.of(program.bin(), test.spec().name());
        Optional<String> inputs = files.map(each -> each + hashOf(test.spec()));
        Optional<TestResult> known =
                inputs.flatMap(each -> cache.read(name, each))
                        .map(TestResult::fromJson)
                        .filter(result -> result.store().map(Files::isDirectory).orElse(true));
        if (known.isPresent()) {
            return known.get();
        }
        TestResult result = test.runIn(worker, timeout);
        boolean isConclusive =
                switch (result.ending()) {
                    case VALID -> true;
                    case UNKNOWN, INVALID -> result.ranOn(EngineKind.SIM); // in real time, load can fail a correct node
                    case REFUSED -> isScript; // other builds depend on tools and downloads
                    case BROKEN -> false; // such as a timeout, which a busy machine can cause
                };
        if (isConclusive && files.equals(isScript ? hashOfScript(program) : ContentHash.ofTree(top))) {
            inputs.ifPresent(each -> cache.write(name, each, result.toJson()));
        }
        return result;
    }

    private Optional<String> hashOfScript(Submission script) throws IOException {
        return Optional.of(ContentHash.of(Sources.mentionedBy(script.file(), grader.context())));
    }

    /** Sets are sorted, because their order differs from one JVM to the next. */
    private static String hashOf(TestSpec spec) {
        return Cache.key(
                List.of(
                        Cache.key(CommandWriter.write(spec.options(), true, List.of(), spec.args())),
                        spec.engine(),
                        spec.testCount(),
                        spec.randomizedRuns(),
                        spec.shrinkTime(),
                        new TreeSet<>(spec.flags()),
                        spec.policy(),
                        spec.isGraded(),
                        spec.avoidsUpstream()));
    }
}

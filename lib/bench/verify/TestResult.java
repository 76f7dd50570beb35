package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.node.NodeFailure;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.run.storage.Store;
import com.fasterxml.jackson.annotation.JsonIgnore;
import tools.jackson.databind.json.JsonMapper;

/**
 * The verdict and the findings of one test of a program. It is the source for tables, and for the files that other
 * tools read. Methods that return a {@code TestResult} return a changed copy.
 *
 * @param test     the name of the test: a level such as 3c, or the options of a test
 * @param program  the program, as it is shown to the user
 * @param engine   the name of the engine that gave the verdict; empty if the test did not begin
 * @param ending   the verdict. A result that is made with the verdict of its runs gets that of {@link TestDecision}
 * @param time     how long the test took, in real time
 * @param store    the folder of the deciding run, which is the run that the verdict is based on
 * @param results  the content of that run's {@code results.edn}; empty if there is no such file
 * @param figures  the metrics of the official run, such as messages per operation
 * @param bytesPerOperation the size of the official run's server messages, per operation; 0 if there is no such run
 * @param search   present if the test's plan has randomized runs
 * @param cases    how often each anomaly occurred, if the engine can tell
 * @param deciding the deciding run itself. It is not serialized, so a result from another process lacks it
 * @param wholeRun the result of the failing official or quiet run, if this result shows a smaller run in its place
 */
public record TestResult(
        String test,
        String program,
        String engine,
        Status ending,
        Explanations findings,
        Duration time,
        Optional<Path> store,
        @JsonIgnore EdnMap results,
        Figures figures,
        double bytesPerOperation,
        Optional<Search> search,
        Map<String, Integer> cases,
        @JsonIgnore Optional<ShownRun> deciding,
        Optional<TestResult> wholeRun) {

    /** The seed of a test's search, and how many randomized runs have ended. */
    public record Search(long seed, int runs) {}

    public TestResult {
        ending = TestDecision.decide(ending, findings);
    }

    /** Creates the result of a test that has no run. */
    public TestResult(String test, String program, String engine, Status ending, Explanations findings, Duration time) {
        this(
                test,
                program,
                engine,
                ending,
                findings,
                time,
                Optional.empty(),
                EdnMap.NONE,
                Figures.NONE,
                /* bytesPerOperation= */ 0,
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Returns the result of a test that this run decides. {@link #withTimeAndSearch} adds the time and the search
     * later.
     */
    public static TestResult of(TestSpec spec, ShownRun deciding) {
        RunReport report = deciding.report();
        RunResult run = report.run();
        EdnMap results = report.results();
        return new TestResult(
                spec.name(),
                spec.bin(),
                deciding.engine().name(),
                run.ending(),
                report.findings(),
                Duration.ZERO,
                run.store().map(Store::folder),
                results,
                Figures.of(results),
                report.recorded().bytesPerOperation(),
                /* search= */ Optional.empty(),
                run.anomalyCounts(),
                Optional.of(deciding),
                /* wholeRun= */ Optional.empty());
    }

    /** Returns the result of a test that ended for this reason, and has no run to show. */
    public static TestResult unfinished(String test, String program, Status ending, String reason, Duration time) {
        Finding notRun = Finding.of(Code.NOT_RUN).with("reason", reason);
        String noEngine = "";
        return new TestResult(test, program, noEngine, ending, Explanations.of(List.of(notRun)), time);
    }

    /** Returns the result of a test that could not begin because of this exception. */
    public static TestResult refused(String test, String program, Exception cause) {
        String reason =
                cause instanceof IOException e
                        ? Store.reason(e)
                        : Objects.toString(cause.getMessage(), cause.toString());
        return unfinished(test, program, Status.REFUSED, reason, Duration.ZERO);
    }

    /** Adds findings from outside the deciding run. If one of them is an error, they come first. */
    public TestResult withFindings(List<Finding> more) {
        Explanations added = Explanations.of(more);
        return added.errors().isEmpty() ? withFindings(added) : withLeadingFindings(added);
    }

    /** Adds findings after the existing ones of equal rank. */
    public TestResult withFindings(Explanations more) {
        return copyWith(draft -> {
            draft.findings = findings.mergedWith(more);
            draft.wholeRun = wholeRun.map(whole -> whole.withFindings(more));
        });
    }

    /** Adds findings before the existing ones of equal rank. */
    public TestResult withLeadingFindings(Explanations first) {
        return copyWith(draft -> {
            draft.findings = first.mergedWith(findings);
            draft.wholeRun = wholeRun.map(whole -> whole.withLeadingFindings(first));
        });
    }

    /** Replaces the verdict of the deciding run, as when a run that had to be stopped counts as a failure. */
    public TestResult withEnding(Status newEnding) {
        return copyWith(draft -> draft.ending = newEnding);
    }

    /** Takes over the metrics of another result, and also its counts of anomalies if it has any. */
    public TestResult withMetricsOf(TestResult official) {
        return copyWith(draft -> {
            draft.figures = official.figures;
            draft.bytesPerOperation = official.bytesPerOperation;
            draft.cases = official.cases.isEmpty() ? cases : official.cases;
        });
    }

    /** Marks this result as that of a small run, which is shown in place of a whole run that has failed. */
    public TestResult shownInPlaceOf(TestResult whole) {
        return copyWith(draft -> draft.wholeRun = Optional.of(whole));
    }

    /** Drops the findings that do not meet a condition. */
    public TestResult keepingFindings(Predicate<Finding> condition) {
        return copyWith(draft -> draft.findings = findings.filter(condition));
    }

    TestResult decidedBy(ShownRun run) {
        return copyWith(draft -> draft.deciding = Optional.of(run));
    }

    /** Adds what is known only at the end of the test: how long it took, and how many randomized runs it made. */
    public TestResult withTimeAndSearch(Duration totalTime, Optional<Search> finalSearch) {
        return copyWith(draft -> {
            draft.time = totalTime;
            draft.search = finalSearch;
        });
    }

    /** Reuses this result for another test, which need not run because it would end in the same way. */
    public TestResult reusedFor(String otherTest) {
        return copyWith(draft -> {
            draft.test = otherTest;
            draft.time = Duration.ZERO;
            draft.deciding = Optional.empty();
        });
    }

    /** Gives the test and the program the names that a table uses for them, and drops the run in memory. */
    public TestResult renamed(String testName, String programName) {
        return copyWith(draft -> {
            draft.test = testName;
            draft.program = programName;
            draft.deciding = Optional.empty();
        });
    }

    /**
     * Returns the lines that explain what went wrong, of which the first is a summary. For a valid test, returns one
     * line with its warnings, or no line if it has none.
     */
    public List<String> explanationLines() {
        if (isValid()) {
            return findings.warning().lines().toList();
        }
        List<String> lines = new ArrayList<>();
        for (Explanation error : findings.errors()) {
            lines.addAll(error.text());
            lines.addAll(error.hint());
            error.source().forEach(excerpt -> lines.add(excerpt.text()));
        }
        return lines.isEmpty() ? List.of("The test ended as " + ending + ".") : Collections.unmodifiableList(lines);
    }

    /** Serializes this result for another process of the same bench, without {@link #results} and {@link #deciding}. */
    public String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /** Reads what {@link #toJson} has written, and loads the {@link #results} from the run's folder. */
    public static TestResult fromJson(String json) {
        return JsonMapper.shared().readValue(json, TestResult.class).withStoredResults();
    }

    private TestResult withStoredResults() {
        return copyWith(draft -> {
            draft.results = store.map(folder -> new StoredRun(folder).readableResults()).orElse(EdnMap.NONE);
            draft.deciding = Optional.empty();
            draft.wholeRun = wholeRun.map(TestResult::withStoredResults);
        });
    }

    /** Returns the deciding run, if it is in memory. */
    public Optional<RunResult> run() {
        return deciding.map(shown -> shown.report().run());
    }

    /** Returns the HTML report of the deciding run, if that file exists. */
    public Optional<Path> report() {
        return store.flatMap(Store::findReport);
    }

    /** Returns the fields of this result for scripts to read. A metric that the test lacks is null. */
    public Map<Keyword, Object> toMap() {
        return toMap(_ -> Map.of());
    }

    /**
     * Returns the fields of this result for scripts to read. The top-level fields describe the whole run. If a shrunk
     * run was shown in its place, that run is described under the key {@code shrunk}.
     *
     * @param details gives further fields, and is called once for each of these runs
     */
    public Map<Keyword, Object> toMap(Function<TestResult, Map<Keyword, Object>> details) {
        Map<Keyword, Object> map = new LinkedHashMap<>();
        map.put(Keyword.of("test"), test);
        map.put(Keyword.of("program"), program);
        map.put(Keyword.of("engine"), engine.isEmpty() ? null : engine);
        map.put(Keyword.of("verdict"), ending);
        map.put(Keyword.of("exit-status"), ending.status());
        map.put(Keyword.of("seconds"), time.toMillis() / 1e3);
        map.put(Keyword.of("msgs-per-op"), figures.msgsPerOp());
        map.put(Keyword.of("median-ms"), figures.medianMillis());
        map.put(Keyword.of("max-ms"), figures.maxMillis());
        map.put(Keyword.of("ok-fraction"), figures.okFraction());
        if (search.isPresent()) {
            map.put(Keyword.of("search-seed"), search.get().seed());
            map.put(Keyword.of("randomized-runs"), search.get().runs());
        }

        TestResult whole = wholeRun.orElse(this);
        whole.describeRun(details).forEach(map::putIfAbsent);
        if (!whole.store.equals(store)) {
            map.put(Keyword.of("shrunk"), describeRun(details));
        }
        return map;
    }

    private Map<Keyword, Object> describeRun(Function<TestResult, Map<Keyword, Object>> details) {
        Map<Keyword, Object> map = new LinkedHashMap<>();
        map.put(Keyword.of("story"), explanationLines());
        map.put(Keyword.of("store"), store.map(Path::toString).orElse(null));
        map.put(Keyword.of("findings"), ExplanationFile.toMaps(findings.ranked()));
        details.apply(this).forEach(map::putIfAbsent);
        return map;
    }

    /** Whether an engine has run the test. False, for example, if the program does not build. */
    public boolean hasBegun() {
        return !engine.isEmpty();
    }

    public boolean isValid() {
        return ending == Status.VALID;
    }

    /** Whether the deciding run has no wrong answer, but too many messages or too much latency. */
    public boolean exceedsOnlyLimits() {
        return run().filter(run -> run.cause().isOnlyLimits()).isPresent();
    }

    /** Whether any error is a missed limit on messages or latency. That includes a run that was stopped at one. */
    public boolean hasMissedLimit() {
        return findings.errors().stream()
                .map(Explanation::finding)
                .anyMatch(error -> error.code().equals(Judge.LIMITS) || error.is(Code.FLOOD));
    }

    /** Whether a node has exited before the first operation of the deciding run. */
    public boolean hasFailedToStart() {
        Optional<RunResult> run = run();
        if (run.isEmpty() || run.get().operations() > 0) {
            return false;
        }
        return run.get().failure().flatMap(NodeFailure::exit).isPresent();
    }

    public boolean ranOn(EngineKind kind) {
        return engine.equals(kind.toString());
    }

    private TestResult copyWith(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new TestResult(
                draft.test,
                draft.program,
                engine,
                draft.ending,
                draft.findings,
                draft.time,
                draft.store,
                draft.results,
                draft.figures,
                draft.bytesPerOperation,
                draft.search,
                draft.cases,
                draft.deciding,
                draft.wholeRun);
    }

    /** A mutable copy of the components, so that a method names only those that it changes. */
    private final class Draft {
        String test = test();
        String program = program();
        Status ending = ending();
        Explanations findings = findings();
        Duration time = time();
        Optional<Path> store = store();
        EdnMap results = results();
        Figures figures = figures();
        double bytesPerOperation = bytesPerOperation();
        Optional<Search> search = search();
        Map<String, Integer> cases = cases();
        Optional<ShownRun> deciding = deciding();
        Optional<TestResult> wholeRun = wholeRun();
    }
}

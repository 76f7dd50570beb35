package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.node.NodeFailure;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.report.explain.SourceExcerpt;
import bench.run.result.Figures;
import bench.run.result.RunResult;
import bench.run.storage.Store;
import com.fasterxml.jackson.annotation.JsonIgnore;
import tools.jackson.databind.json.JsonMapper;

/**
 * How a program did in a test, for tables and for files that other tools read.
 *
 * @param test     a level such as 3c, or the options of a test
 * @param program  what runs a node, as it is shown
 * @param engine   what judged it; empty if the test did not begin
 * @param time     how long it took, in real time
 * @param store    the folder of the run that decided the verdict
 * @param results  what its {@code results.edn} says; nothing if there is none
 * @param figures  those of the official run
 * @param search   the randomized runs, if the test has any
 * @param cases    how often each anomaly occurred, if the engine can tell
 * @param wholeRun the result of the official or the quiet run, if that has failed and a shrunk run is shown instead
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
        Optional<Search> search,
        Map<String, Integer> cases,
        @JsonIgnore RetainedRuns runs,
        Optional<TestResult> wholeRun) {

    /** @param runs how many randomized runs have ended */
    public record Search(long seed, int runs) {}

    /** That of a test without a run. */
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
                Optional.empty(),
                Map.of(),
                RetainedRuns.NONE,
                Optional.empty());
    }

    public static TestResult of(TestSpec spec, Engine engine, RunReport report) {
        RunResult run = report.run();
        EdnMap results = report.results();
        return new TestResult(
                spec.name(),
                spec.bin(),
                engine.name(),
                run.ending(),
                report.findings(),
                Duration.ZERO,
                run.store().map(Store::folder),
                results,
                Figures.of(results),
                Optional.empty(),
                run.cases(),
                RetainedRuns.of(Optional.of(report), Optional.empty()),
                Optional.empty());
    }

    /** Adds findings from outside its run. An error comes first, and fails the test. */
    public TestResult and(List<Finding> more) {
        Explanations added = Explanations.of(more);
        return added.errors().isEmpty() ? and(added) : ledBy(added).withEnding(Status.INVALID);
    }

    public TestResult and(Explanations more) {
        return with(ending, findings.and(more), runs, wholeRun.map(whole -> whole.and(more)));
    }

    /** Puts other findings before its own. */
    public TestResult ledBy(Explanations first) {
        return with(ending, first.and(findings), runs, wholeRun.map(whole -> whole.ledBy(first)));
    }

    public TestResult withEnding(Status other) {
        return with(other, findings, runs, wholeRun);
    }

    public TestResult withFiguresOf(TestResult official) {
        return new TestResult(
                test,
                program,
                engine,
                ending,
                findings,
                time,
                store,
                results,
                official.figures,
                search,
                official.cases.isEmpty() ? cases : official.cases,
                runs,
                wholeRun);
    }

    /** This result of a shrunk run, as what is shown after a whole run has failed. */
    public TestResult after(TestResult whole) {
        return with(ending, findings, runs, Optional.of(whole));
    }

    public TestResult with(RetainedRuns other) {
        return with(ending, findings, other, wholeRun);
    }

    public TestResult foundBy(SearchResult finder) {
        return with(runs.foundBy(finder));
    }

    private TestResult with(Status status, Explanations all, RetainedRuns behind, Optional<TestResult> whole) {
        return new TestResult(
                test, program, engine, status, all, time, store, results, figures, search, cases, behind, whole);
    }

    public TestResult finished(Duration whole, Optional<Search> searched) {
        return new TestResult(
                test, program, engine, ending, findings, whole, store, results, figures, searched, cases, runs,
                wholeRun);
    }

    /** The result of a test that has no run to show, and ended for this reason. */
    public static TestResult unfinished(String test, String program, Status ending, String why, Duration time) {
        return new TestResult(
                test,
                program,
                "",
                ending,
                Explanations.of(List.of(Finding.of(Code.NOT_RUN).with("reason", why))),
                time);
    }

    /** What went wrong, in lines, the first of which says it in a sentence. For a valid test, a line of warnings. */
    public List<String> story() {
        if (isValid()) {
            return findings.warning().lines().toList();
        }
        List<String> lines =
                findings.errors().stream()
                        .flatMap(each ->
                                Stream.of(
                                        each.text(),
                                        each.hint(),
                                        each.source().stream().map(SourceExcerpt::text).toList()))
                        .flatMap(List::stream)
                        .toList();
        return lines.isEmpty() ? List.of("The test ended as " + ending + ".") : lines;
    }

    /** The result of a test that never began. */
    public static TestResult refused(String test, String program, Exception why) {
        String reason = why instanceof IOException e ? Store.reason(e) : Objects.toString(why.getMessage(), "" + why);
        return unfinished(test, program, Status.REFUSED, reason, Duration.ZERO);
    }

    /** This result as that of another test, which need not run because it would end in the same way. */
    public TestResult as(String other) {
        return new TestResult(
                other,
                program,
                engine,
                ending,
                findings,
                Duration.ZERO,
                store,
                results,
                figures,
                search,
                cases,
                RetainedRuns.NONE,
                wholeRun);
    }

    /** This result with the names that a table gives to its test and its program. */
    public TestResult named(String otherTest, String otherProgram) {
        return new TestResult(
                otherTest,
                otherProgram,
                engine,
                ending,
                findings,
                time,
                store,
                results,
                figures,
                search,
                cases,
                RetainedRuns.NONE,
                wholeRun);
    }

    /** For another process of the same bench. The results of the checkers stay in the store. */
    public String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /** Reads what {@link #toJson} has written. */
    public static TestResult fromJson(String json) {
        return JsonMapper.shared().readValue(json, TestResult.class).withStoredResults();
    }

    private TestResult withStoredResults() {
        EdnMap stored = store.map(folder -> new StoredRun(folder).readableResults()).orElse(EdnMap.NONE);
        return new TestResult(
                test,
                program,
                engine,
                ending,
                findings,
                time,
                store,
                stored,
                figures,
                search,
                cases,
                RetainedRuns.NONE,
                wholeRun.map(TestResult::withStoredResults));
    }

    /** The run that decided the verdict, as long as it is in memory. */
    public Optional<RunResult> run() {
        return runs.deciding().map(RunReport::run);
    }

    /** The page that shows the deciding run, if there is one. */
    public Optional<Path> report() {
        return store.map(folder -> folder.resolve("report.html")).filter(Files::exists);
    }

    /** For scripts. Figures that the test does not have are null. */
    public Map<Keyword, Object> toMap() {
        return toMap(_ -> Map.of());
    }

    /**
     * The fields describe the whole run, and a shrunk run that was shown in its place has a key of its own.
     *
     * @param details further fields for each of the two
     */
    public Map<Keyword, Object> toMap(Function<TestResult, Map<Keyword, Object>> details) {
        TestResult whole = wholeRun.orElse(this);
        Map<Keyword, Object> map =
                Keyword.map(
                        "test",
                        test,
                        "program",
                        program,
                        "engine",
                        engine.isEmpty() ? null : engine,
                        "verdict",
                        ending,
                        "exit-status",
                        ending.status(),
                        "seconds",
                        time.toMillis() / 1e3,
                        "msgs-per-op",
                        figures.msgsPerOp(),
                        "median-ms",
                        figures.medianMillis(),
                        "max-ms",
                        figures.maxMillis(),
                        "ok-fraction",
                        figures.okFraction());
        search.ifPresent(ran -> map.putAll(Keyword.map("search-seed", ran.seed(), "randomized-runs", ran.runs())));
        whole.describeRun(details).forEach(map::putIfAbsent);
        if (!whole.store.equals(store)) {
            map.put(Keyword.of("shrunk"), describeRun(details));
        }
        return map;
    }

    private Map<Keyword, Object> describeRun(Function<TestResult, Map<Keyword, Object>> details) {
        Map<Keyword, Object> map =
                Keyword.map(
                        "story",
                        story(),
                        "store",
                        store.map(Path::toString).orElse(null),
                        "findings",
                        ExplanationFile.toMaps(findings.ranked()));
        details.apply(this).forEach(map::putIfAbsent);
        return map;
    }

    /** False if no engine has a result, for example because the node does not build. */
    public boolean hasBegun() {
        return !engine.isEmpty();
    }

    public boolean isValid() {
        return ending == Status.VALID;
    }

    /** Whether its run has no wrong answer, but too many messages or too much latency. */
    public boolean exceedsOnlyLimits() {
        return run().filter(each -> each.cause().isOnlyLimits()).isPresent();
    }

    /** Whether a node has exited before it got any operation. */
    public boolean hasFailedToStart() {
        return run().filter(each -> each.operations() == 0)
                .flatMap(RunResult::failure)
                .flatMap(NodeFailure::exit)
                .isPresent();
    }

    public boolean ranOn(EngineKind kind) {
        return engine.equals(kind.toString());
    }
}

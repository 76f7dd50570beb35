package bench.verify;

import module java.base;
import bench.check.Status;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.StoredRun;
import bench.report.explain.SourceExcerpt;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.run.result.Figures;
import bench.run.storage.Store;
import com.fasterxml.jackson.annotation.JsonIgnore;
import tools.jackson.databind.json.JsonMapper;

/**
 * How a program did in a test, for tables and for files that other tools read.
 *
 * @param test    a level such as 3c, or the options of a test
 * @param program what runs a node, as it is shown
 * @param engine  what judged it; empty if the test did not begin
 * @param time    how long it took, in real time
 * @param store   the folder of the run that decided the verdict
 * @param results what its {@code results.edn} says; nothing if there is none
 * @param figures those of the official run
 * @param search  the randomized runs, if the test has any
 * @param cases   how often each anomaly occurred, if the engine can tell
 * @param notes   why the nodes ran in a weaker or slower way than the bench prefers
 */
public record TestResult(String test, String program, String engine, Status ending, Findings findings, Duration time,
                         Optional<Path> store, @JsonIgnore EdnMap results, Figures figures, Optional<Search> search,
                         Map<String, Integer> cases, List<String> notes) {

    /** @param runs how many randomized runs have ended */
    public record Search(long seed, int runs) {
    }

    /** That of a test without a run. */
    public TestResult(String test, String program, String engine, Status ending, Findings findings, Duration time) {
        this(test, program, engine, ending, findings, time, Optional.empty(), EdnMap.NONE, Figures.NONE,
                Optional.empty(), Map.of(), List.of());
    }

    /** The result of a test that has no run to show, and ended for this reason. */
    public static TestResult unfinished(String test, String program, Status ending, String why, Duration time) {
        return new TestResult(test, program, "", ending, Findings.of(Finding.error(Finding.Kind.BREAKDOWN, why)), time);
    }

    /** What went wrong, in lines, the first of which says it in a sentence. For a valid test, a line of warnings. */
    public List<String> story() {
        if (isValid()) {
            return findings.warning().lines().toList();
        }
        List<String> lines = findings.explanations().stream().flatMap(each -> Stream.of(each.text(), each.hint(),
                each.clues().source().stream().map(SourceExcerpt::text).toList())).flatMap(List::stream).toList();
        return lines.isEmpty() ? List.of("The test ended as " + ending + ".") : lines;
    }

    /** The result of a test that never began. */
    public static TestResult refused(String test, String program, Exception why) {
        String reason = why instanceof IOException e ? Store.reason(e) : Objects.toString(why.getMessage(), "" + why);
        return unfinished(test, program, Status.REFUSED, reason, Duration.ZERO);
    }

    /** This result as that of another test, which need not run because it would end in the same way. */
    public TestResult as(String other) {
        return new TestResult(other, program, engine, ending, findings, Duration.ZERO, store, results, figures, search,
                cases, notes);
    }

    /** This result with the names that a table gives to its test and its program. */
    public TestResult named(String otherTest, String otherProgram) {
        return new TestResult(otherTest, otherProgram, engine, ending, findings, time, store, results, figures, search,
                cases, notes);
    }

    /** For another process of the same bench. The results of the checkers stay in the store. */
    public String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /** Reads what {@link #toJson} has written. */
    public static TestResult fromJson(String json) {
        TestResult read = JsonMapper.shared().readValue(json, TestResult.class);
        EdnMap results = read.store.map(folder -> new StoredRun(folder).asFarAsItIsReadable().results())
                .orElse(EdnMap.NONE);
        return new TestResult(read.test, read.program, read.engine, read.ending, read.findings, read.time, read.store,
                results, read.figures, read.search, read.cases, read.notes);
    }

    /** The page that shows the deciding run, if there is one. */
    public Optional<Path> report() {
        return store.map(folder -> folder.resolve("report.html")).filter(Files::exists);
    }

    /** For scripts. Figures that the test does not have are null. */
    public Map<Keyword, Object> toMap() {
        Map<Keyword, Object> map = Keyword.map("test", test, "program", program, "engine", engine.isEmpty() ? null
                : engine,
                "verdict", ending, "exit-status", ending.status(), "seconds", time.toMillis() / 1e3,
                "story", story(), "msgs-per-op", figures.msgsPerOp(), "median-ms", figures.medianMillis(),
                "max-ms", figures.maxMillis(), "ok-fraction", figures.okFraction(),
                "store", store.map(Path::toString).orElse(null), "findings", findings.toMaps());
        search.ifPresent(ran -> map.putAll(Keyword.map("search-seed", ran.seed(), "randomized-runs", ran.runs())));
        return map;
    }

    /** False if no engine has a result, for example because the node does not build. */
    public boolean hasBegun() {
        return !engine.isEmpty();
    }

    public boolean isValid() {
        return ending == Status.VALID;
    }
}

package bench.verify;

import module java.base;
import bench.check.Status;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.explain.SourceExcerpt;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.run.result.Figures;
import bench.run.storage.Store;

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
 */
public record TestResult(String test, String program, String engine, Status ending, Findings findings, Duration time,
                         Optional<Path> store, EdnMap results, Figures figures, Optional<Search> search) {

    /** @param runs how many randomized runs have ended */
    public record Search(long seed, int runs) {
    }

    /** That of a test without a run. */
    public TestResult(String test, String program, String engine, Status ending, Findings findings, Duration time) {
        this(test, program, engine, ending, findings, time, Optional.empty(), EdnMap.NONE, Figures.NONE,
                Optional.empty());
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
        return new TestResult(other, program, engine, ending, findings, Duration.ZERO, store, results, figures, search);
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

    public boolean isValid() {
        return ending == Status.VALID;
    }
}

package bench.course;

import module java.base;
import bench.base.Version;
import bench.run.result.Figures;
import bench.verify.TestResult;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What somebody has done in a folder so far: the last run that passed each level, how many of its hints were shown,
 * and the level that was tried last. {@link ProgressFiles} stores it.
 */
public record Progress(Map<String, Pass> passed, Map<String, Integer> hints, String last, int version) {

    static final Progress NONE = new Progress(null, null, null, Version.FILES);

    /**
     * A run that passed a level, with its local time, with figures as {@link Figures} has them, and with what it leaves
     * open, mostly null. Earlier releases did not store whether it had a search.
     */
    public record Pass(String file, String at, String engine, Double msgsPerOp, Double medianMillis, Double maxMillis,
                       String warning, @JsonInclude(JsonInclude.Include.NON_NULL) Boolean searched) {

        public Pass {
            Objects.requireNonNull(file, "a pass needs a file");
            LocalDateTime.parse(at);
        }

        public boolean lacksSearch() {
            return Boolean.FALSE.equals(searched);
        }

        @JsonIgnore
        public boolean isClean() {
            return warning == null && !lacksSearch();
        }

        /** What stands before its level in a list. */
        public String sign() {
            return warning != null ? "!" : lacksSearch() ? "~" : "✓";
        }
    }

    public Progress {
        passed = passed == null ? new TreeMap<>() : new TreeMap<>(Map.copyOf(passed));
        hints = hints == null ? new TreeMap<>() : new TreeMap<>(Map.copyOf(hints));
    }

    /** Returns the number of the latest hint that was shown, or 0. */
    public int hintsSeen(Lesson lesson) {
        return hints.getOrDefault(lesson.name(), 0);
    }

    public boolean hasSeenAllHints(Lesson lesson) {
        return hintsSeen(lesson) >= lesson.hints().size();
    }

    public Progress withHint(String level, int count) {
        Progress more = withLast(last);
        more.hints.put(level, count);
        return more;
    }

    public Progress withLast(String level) {
        return new Progress(passed, hints, level, Version.FILES);
    }

    /** This progress after a test of a script at a level. */
    public Progress withResult(String level, Path script, TestResult result) {
        Progress progress = withLast(level);
        if (result.isValid()) {
            Figures figures = result.figures();
            String warnings = result.findings().warning();
            progress.passed.put(level, new Pass(script.toString(),
                    LocalDateTime.now().truncatedTo(ChronoUnit.SECONDS).toString(), result.engine(),
                    figures.msgsPerOp(), figures.medianMillis(), figures.maxMillis(),
                    warnings.isEmpty() ? null : warnings, result.search().filter(it -> it.runs() > 0).isPresent()));
        }
        return progress;
    }

    /** All that either has. Of two passes of a level, the later one counts. */
    Progress merge(Progress other) {
        Progress both = withLast(other.last == null ? last : other.last);
        other.hints.forEach((level, count) -> both.hints.merge(level, count, Math::max));
        other.passed.forEach((level, pass) ->
                both.passed.merge(level, pass, (own, its) -> own.at.compareTo(its.at) > 0 ? own : its));
        return both;
    }
}

package bench.report.finding;

import module java.base;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.explain.Story;
import bench.report.finding.Finding.Kind;
import bench.report.finding.Finding.Severity;

/** The findings of a test, ranked: errors, warnings, notes. Among equals, causes come before their effects. */
public record Findings(List<Finding> ranked) {

    /** The file in a run's folder. It stands beside {@code results.edn}, which may be upstream Maelstrom's own. */
    public static final String FILE = "stories.edn";

    public static final Findings NONE = Findings.of();

    /** Findings of equal rank keep their order. All causes have one rank, so that the earliest leads. */
    public Findings {
        ranked = ranked.stream().distinct().sorted(Comparator.comparing(Finding::severity)
                .thenComparingInt(each -> each.kind().isCause() ? 0 : each.kind().ordinal())).toList();
    }

    public static Findings of(Finding... findings) {
        return new Findings(List.of(findings));
    }

    public Findings and(List<Finding> more) {
        return new Findings(Stream.concat(ranked.stream(), more.stream()).toList());
    }

    public List<Finding> with(Severity severity) {
        return ranked.stream().filter(finding -> finding.severity() == severity).toList();
    }

    /** Errors and warnings. */
    public List<Finding> problems() {
        return ranked.stream().filter(finding -> finding.severity() != Severity.NOTE).toList();
    }

    /** These findings for a run that counts as valid all the same. */
    public Findings withErrorsAsWarnings() {
        return new Findings(ranked.stream()
                .map(each -> each.severity() == Severity.ERROR ? each.with(Severity.WARNING) : each).toList());
    }

    public boolean has(Kind kind) {
        return ranked.stream().anyMatch(finding -> finding.kind() == kind);
    }

    /** The explanations of the errors. */
    public List<Story> explanations() {
        return with(Severity.ERROR).stream().map(Finding::evidence).toList();
    }

    /** The labels of all warnings, in one line; empty if there are none. */
    public String warning() {
        return with(Severity.WARNING).stream().map(Finding::label).distinct().collect(Collectors.joining(", "));
    }

    public List<Map<Keyword, Object>> toMaps() {
        return ranked.stream().map(Finding::toMap).toList();
    }

    /** Reads what {@link #toMaps} has made. Anything but a list has no findings. */
    public static Findings ofMaps(Object maps) {
        return maps instanceof List<?> list ? new Findings(list.stream().map(EdnMap::of).map(Finding::of).toList())
                : NONE;
    }

    public void write(Path folder) throws IOException {
        Files.writeString(folder.resolve(FILE), Edn.write(toMaps()) + "\n");
    }

    /** The findings of a stored run; none if it has no such file. */
    public static Findings read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        return Files.exists(file) ? ofMaps(Edn.read(Files.readString(file))) : NONE;
    }
}

package bench.report.explain.trace;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Frame;
import bench.report.explain.trace.Trace.Code;
import bench.report.explain.trace.Trace.Step;

/** Lists the source lines that the steps of a trace have executed, below the path of each file. */
final class CodeListing {
    private static final Pattern ONLY_BRACKETS = Pattern.compile("[\\s{}()\\[\\];,]*");
    /** The set-up matters if the other steps have executed little, as when a handler is missing. */
    private static final int MAX_ROWS_WITH_SETUP = 16;

    private final Trace trace;
    private final int columns;
    private final Map<Frame, Code> code = new HashMap<>();

    CodeListing(Trace trace, int columns) {
        this.trace = trace;
        this.columns = columns;
        trace.listing().forEach(line -> code.put(new Frame(line.file(), line.line()), line));
        trace.steps().stream().flatMap(step -> step.source().stream()).forEach(excerpt -> // earlier versions
                code.putIfAbsent(excerpt.frame(), new Code(excerpt.file(), excerpt.line(), excerpt.statement())));
    }

    /** If not all lines fit, those come first that the steps name, and then those of the most important steps. */
    List<String> of(Set<Step> shown, int maxRows) {
        List<Step> steps = trace.byRank().stream().filter(shown::contains).toList();
        Map<String, SortedMap<Integer, String>> byFile = new TreeMap<>();
        int rows = 0;
        Set<Frame> ofWork = Stream.concat(steps.stream().flatMap(Step::namedLines),
                        steps.stream().filter(step -> !isInit(step)).flatMap(step -> step.lines().stream()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (Frame line : Stream.concat(ofWork.stream(), steps.stream().flatMap(step -> step.lines().stream()))
                .distinct().toList()) {
            if (code.get(line) instanceof Code text && !ONLY_BRACKETS.matcher(text.text()).matches()) {
                rows += byFile.containsKey(line.file()) ? 1 : 2;
                if (rows > maxRows || rows > MAX_ROWS_WITH_SETUP && !ofWork.contains(line)) {
                    break;
                }
                byFile.computeIfAbsent(line.file(), _ -> new TreeMap<>()).put(line.line(), text.text());
            }
        }
        return byFile.entrySet().stream().flatMap(file -> listing(file.getKey(), file.getValue())).toList();
    }

    private static boolean isInit(Step step) {
        return step.text().equals("init");
    }

    private Stream<String> listing(String file, SortedMap<Integer, String> lines) {
        int indent = lines.values().stream().mapToInt(text -> text.length() - text.stripLeading().length()).min()
                .orElseThrow();
        String format = "    %" + lines.lastKey().toString().length() + "d | %s";
        return Stream.concat(Stream.of("  " + Printable.text(file)), lines.entrySet().stream().map(line ->
                Printable.fitted(format.formatted(line.getKey(), line.getValue().substring(indent)), columns)));
    }
}

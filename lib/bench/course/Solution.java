package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.io.Resource;
import bench.program.java.HelperClasses;
import bench.program.java.Sources;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;

/**
 * The simplest solution of a level, from {@code solutions.txt}.
 *
 * @param script   its path in the project
 * @param buildsOn the level whose solution it changes
 */
public record Solution(String level, String script, Optional<String> buildsOn) {

    private static final int CONTEXT_LINES = 2;

    public static Solution of(String level) {
        return Resource.text("bench/course/solutions.txt")
                .lines()
                .map(line -> List.of(line.split(" ")))
                .filter(row -> row.getFirst().equals(level))
                .map(row -> new Solution(level, row.get(1), row.stream().skip(2).findFirst()))
                .findFirst()
                .orElseThrow();
    }

    /** The solution of the whole challenge, if this is the simpler one of its last level. */
    public Optional<Solution> full() {
        String official = Catalogue.require(level).script();
        boolean isLast =
                Catalogue.levels().stream()
                        .filter(each -> each.script().equals(official))
                        .toList()
                        .getLast()
                        .level()
                        .equals(level);
        return Optional.of(new Solution(level, official, Optional.empty()))
                .filter(_ -> isLast && !official.equals(script) && equals(of(level)));
    }

    /** The script and the files that it includes, without the helper. */
    public String source(Context context) throws IOException {
        List<String> texts = new ArrayList<>();
        for (Path file : Sources.mentionedBy(context.home().resolve(script).toAbsolutePath(), context)) {
            if (!HelperClasses.containsFile(file.getFileName().toString())) {
                texts.add(LenientText.read(file));
            }
        }
        return String.join("\n", texts);
    }

    /** How its code differs from that of an earlier solution, as a unified diff; empty if it does not. */
    public List<String> changesSince(Solution earlier, Context context) throws IOException {
        List<String> before = earlier.code(context);
        return UnifiedDiffUtils.generateUnifiedDiff(
                earlier.script, script, before, DiffUtils.diff(before, code(context)), CONTEXT_LINES);
    }

    private List<String> code(Context context) throws IOException {
        return source(context).lines().filter(line -> !line.startsWith("//")).toList();
    }
}

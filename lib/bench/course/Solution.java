package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.io.Resource;
import bench.course.Catalogue.Challenge;
import bench.program.java.HelperClasses;
import bench.program.java.Sources;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.Patch;

/**
 * One of this project's scripts, which a learner can read as the solution of a level.
 *
 * @param level    a level such as {@code 3c}
 * @param script   the script's path, relative to the project's root
 * @param buildsOn the earlier level whose solution this one modifies; empty if it is written from scratch
 */
public record Solution(String level, String script, Optional<String> buildsOn) {

    /** How many unchanged lines a diff shows before and after each change. */
    private static final int DIFF_CONTEXT_LINES = 2;

    /** Returns the simplest solution of a level, according to {@code solutions.txt}. */
    public static Solution of(String level) {
        // A row has the form "3b lib/examples/flooding.java 3a". The third column is optional.
        String[] row =
                Resource.text("bench/course/solutions.txt")
                        .lines()
                        .map(line -> line.split(" "))
                        .filter(columns -> columns[0].equals(level))
                        .findFirst()
                        .orElseThrow();
        Optional<String> buildsOn = row.length > 2 ? Optional.of(row[2]) : Optional.empty();
        return new Solution(level, row[1], buildsOn);
    }

    /**
     * Returns the full solution, which is the script that solves all levels of a challenge, such as
     * {@code broadcast.java}. It is offered as an alternative to the simplest solution of the challenge's last level.
     * For any other solution, or if the two scripts are the same, the result is empty.
     */
    public Optional<Solution> fullSolution() {
        String fullScript = Catalogue.require(level).script();
        List<Challenge> levelsOfChallenge =
                Catalogue.levels().stream().filter(challenge -> challenge.script().equals(fullScript)).toList();
        boolean isLastLevel = levelsOfChallenge.getLast().level().equals(level);
        if (!isLastLevel || fullScript.equals(script)) {
            return Optional.empty();
        }

        boolean isSimplestSolution = equals(Solution.of(level));
        return isSimplestSolution ? Optional.of(new Solution(level, fullScript, Optional.empty())) : Optional.empty();
    }

    /** Returns the text of the script and of the files that it includes, except for the helper library. */
    public String readSource(Context context) throws IOException {
        Path scriptFile = context.home().resolve(script).toAbsolutePath();
        List<String> texts = new ArrayList<>();
        for (Path file : Sources.mentionedBy(scriptFile, context)) {
            if (!HelperClasses.containsFile(file.getFileName().toString())) {
                texts.add(LenientText.read(file));
            }
        }
        return String.join("\n", texts);
    }

    /** Returns the lines of a unified diff from an earlier solution to this one; none if their code is the same. */
    public List<String> diffFrom(Solution earlier, Context context) throws IOException {
        List<String> before = earlier.codeLines(context);
        Patch<String> changes = DiffUtils.diff(before, codeLines(context));
        return UnifiedDiffUtils.generateUnifiedDiff(earlier.script, script, before, changes, DIFF_CONTEXT_LINES);
    }

    /** Returns the source without its unindented comments, which include the JBang directives. */
    private List<String> codeLines(Context context) throws IOException {
        return readSource(context).lines().filter(line -> !line.startsWith("//")).toList();
    }
}

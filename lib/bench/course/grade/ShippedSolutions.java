package bench.course.grade;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.Resource;
import bench.program.Cache;

/**
 * Recognizes copies of this project's own solutions and examples, so that a student gets no credit for them.
 *
 * <p>Files are compared by a fingerprint that ignores comments and white space. {@code shipped.txt} lists the
 * fingerprint of every version of every solution.
 */
public final class ShippedSolutions {

    private static final String COMMENT = "//[^\\r\\n]*|/\\*(?s:.*?)\\*/";
    private static final String STRING_LITERAL = "\"(?:[^\"\\\\\\r\\n]|\\\\.)*+\"";
    private static final String CHAR_LITERAL = "'\\\\?.'";

    /** Matches a comment, white space, or a literal. Literals are matched so that their content is left as it is. */
    private static final Pattern LAYOUT_OR_LITERAL =
            Pattern.compile(COMMENT + "|\\s+|(?<literal>" + STRING_LITERAL + "|" + CHAR_LITERAL + ")");

    /** The solutions that are so short that a student who fills in a starter file can arrive at exactly their code. */
    private static final Pattern TRIVIAL_SOLUTION = Pattern.compile("(echo|named_ids|one_\\w+)\\.java");

    /** How much of a file is read. This is far more than any solution has. */
    private static final int MAX_BYTES = 1 << 20;

    /**
     * Maps each fingerprint to its script's name. It is read from lines of the form {@code FINGERPRINT broadcast.java}.
     */
    private static final Map<String, String> SCRIPT_BY_FINGERPRINT =
            Resource.text("bench/course/shipped.txt")
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1]));

    private ShippedSolutions() {}

    /**
     * Whether a file has the same code as a shipped solution. A trivial solution that was filled into a starter file
     * does not count as a copy, because the student may have written it independently.
     */
    public static boolean isCopy(Path file) {
        if (!file.toString().endsWith(".java")) {
            return false;
        }
        String source = LenientText.readHeadOrEmpty(file, MAX_BYTES);
        String original = SCRIPT_BY_FINGERPRINT.get(fingerprint(source));
        if (original == null) {
            return false;
        }

        boolean mayBeOwnWork = TRIVIAL_SOLUTION.matcher(original).matches() && hasHeaderOfStarter(source);
        return !mayBeOwnWork;
    }

    /**
     * Whether a source has the comments of a starter file from {@code maelstrom new}. Our examples have a test comment
     * too, but also a command with their own path.
     */
    private static boolean hasHeaderOfStarter(String source) {
        return source.contains("// test: -w ") && !source.contains("--bin lib/examples/");
    }

    /** Returns a hash of Java code without its comments and white space. */
    public static String fingerprint(String source) {
        String withoutLayout = LAYOUT_OR_LITERAL.matcher(source).replaceAll("${literal}");
        return Cache.key(List.of(withoutLayout));
    }
}

package bench.course.grade;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.Resource;
import bench.program.Cache;

/** Recognizes copies of this project's solutions, of any version, whatever their comments and layout. */
public final class ShippedSolutions {

    /** A comment or white space, or else a literal (group 1), in which neither can begin. */
    private static final Pattern LAYOUT =
            Pattern.compile("//[^\\r\\n]*|/\\*(?s:.*?)\\*/|\\s+|(\"(?:[^\"\\\\\\r\\n]|\\\\.)*+\"|'\\\\?.')");

    /** These are so short that somebody who fills in a starter can arrive at exactly our code. That is no copy. */
    private static final Pattern OBVIOUS = Pattern.compile("(echo|named_ids|one_\\w+)\\.java");

    /** Far more than any solution has. */
    private static final int MAX_BYTES = 1 << 20;

    private static final Map<String, String> SCRIPT_BY_FINGERPRINT =
            Resource.text("bench/course/shipped.txt")
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1]));

    private ShippedSolutions() {}

    public static boolean isCopy(Path file) {
        if (!file.toString().endsWith(".java")) {
            return false;
        }
        String source = LenientText.headOrEmpty(file, MAX_BYTES);
        String original = SCRIPT_BY_FINGERPRINT.get(fingerprint(source));
        return original != null && !(OBVIOUS.matcher(original).matches() && hasHeaderOfStarter(source));
    }

    private static boolean hasHeaderOfStarter(String source) {
        return source.contains("// test: -w ") && !source.contains("--bin lib/examples/");
    }

    /** A hash of Java code without its comments and white space. */
    public static String fingerprint(String source) {
        return Cache.key(List.of(LAYOUT.matcher(source).replaceAll("$1")));
    }
}

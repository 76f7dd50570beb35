package bench.run.log;

import module java.base;
import bench.finding.Frame;

/**
 * A line that the helper has logged, such as {@code [uncaught-error 0 2000] node.java:12: … failed: …}. The code and
 * its arguments are stable. The text is only shown. For an ordinary Java program, the simulator logs the code
 * {@code hidden}, with what has become of an exception and its class.
 *
 * @param place the line of the script; null if the helper names none
 */
public record HelperLine(String code, List<String> arguments, String place, String text) {

    private static final String PLACE = "\\S+\\.java:\\d+";

    private static final Pattern CODE =
            Pattern.compile(
                    "\\[(misuse|handler|blocked|exception \\S*"
                            + "|hidden (?:caught|uncaught|future|periodic) \\S+"
                            + "|error-reply \\S+ -?\\d+|uncaught-error -?\\d{1,18} -?\\d{1,18}|reply-dropped \\S+ \\d{1,9})] ");
    private static final Pattern CODED = Pattern.compile(CODE + "(?:(\\S+\\.\\w+:\\d+): )?(.*)");

    /** Released helpers log no codes. Their sentences no longer change, so each can be given its code. */
    private static final List<Released> RELEASED =
            List.of(
                    new Released(PLACE + ": mistake: ", "misuse"),
                    new Released(PLACE + ": the handler of ", "handler"),
                    new Released(PLACE + ": .* failed: .* has not answered within (-?\\d+) ms", "uncaught-error 0 $1"),
                    new Released(PLACE + ": .* failed: \\S*RpcError: key does not exist", "uncaught-error 20 0"),
                    new Released(PLACE + ": .* failed: RpcError: ", "uncaught-error -1 0"),
                    new Released(PLACE + ": .* failed: ([\\w.$]*)", "exception $1"),
                    new Released("A message of (\\S+) ends with error (-?\\d+): ", "error-reply $1 $2"),
                    new Released(
                            "No reply to (\\S+): its message has no msg_id.*? error (\\d+): ", "error-reply $1 $2"),
                    new Released(
                            "No reply: (\\S+) has probably given up, it asked (\\d+) ms ago", "reply-dropped $1 $2"));

    private record Released(Pattern sentence, String code) {

        Released(String sentence, String code) {
            this(Pattern.compile(sentence), code);
        }
    }

    /** Empty if the line is not one of the helper's. */
    public static Optional<HelperLine> parse(String line) {
        Matcher coded = CODED.matcher(line.startsWith("[") ? line : withCode(line));
        if (!coded.matches()) {
            return Optional.empty();
        }
        List<String> tag = List.of(coded.group(1).split(" "));
        return Optional.of(new HelperLine(tag.getFirst(), tag.subList(1, tag.size()), coded.group(2), coded.group(3)));
    }

    private static String withCode(String line) {
        for (Released released : RELEASED) {
            Matcher sentence = released.sentence.matcher(line);
            if (sentence.lookingAt()) {
                return sentence.replaceFirst("[" + released.code + "] $0");
            }
        }
        return line;
    }

    /** A log as it is quoted to people. */
    public static String withoutCodes(String log) {
        return CODE.matcher(log).replaceAll("");
    }

    List<Frame> stack() {
        return place == null ? List.of() : SourceLocation.stackIn(place);
    }

    /** Takes its text apart with a pattern that matches any text. */
    MatchResult parts(Pattern pattern) {
        Matcher parts = pattern.matcher(text);
        parts.matches();
        return parts;
    }

    /** The line without its code. */
    public String sentence() {
        return place == null ? text : place + ": " + text;
    }
}

package bench.base.shell;

import module java.base;

/**
 * Masks the value of {@code --password} in a command. The bench does that as soon as it reads a command, so that no
 * later code can print or store the password.
 */
public final class Passwords {

    private static final String MASK = "REDACTED";

    /**
     * Matches {@code --password} and its common typos, such as {@code -pass} and {@code --Pasword}, with any kind of
     * dash. Typos count because the error message for an unknown option quotes the arguments.
     */
    private static final String OPTION = "(?i:\\p{Pd}+pas+(?:w\\w*)?)";

    private static final Pattern OPTION_ALONE = Pattern.compile(OPTION);

    /** Matches the option at the start of a word, followed by {@code =} or a space, and all the text after it. */
    private static final Pattern OPTION_WITH_VALUE = Pattern.compile("(?s)(?<!\\S)(?<option>" + OPTION + "[=\\h]).*");

    private Passwords() {}

    /**
     * Returns the arguments with the password masked, in both {@code --password secret} and {@code --password=secret}.
     * A password inside the value of {@code --bin}, or after {@code --}, stays, because the nodes need it.
     */
    public static List<String> mask(List<String> arguments) {
        List<String> masked = new ArrayList<>(arguments);
        for (int i = 0; i < masked.size(); i++) {
            String argument = masked.get(i);
            if (argument.equals("--")) {
                break;
            }
            if (OPTION_WITH_VALUE.matcher(argument).matches()) {
                masked.set(i, maskRestOfLine(argument));
            } else if (OPTION_ALONE.matcher(argument).matches() && i + 1 < masked.size()) {
                masked.set(i + 1, MASK);
            }
        }
        return masked;
    }

    /**
     * Masks everything after the option. This is for a line that could not be split into arguments, so that the end of
     * the password is unknown.
     */
    public static String maskRestOfLine(String line) {
        return OPTION_WITH_VALUE.matcher(line).replaceFirst("${option}" + MASK);
    }
}

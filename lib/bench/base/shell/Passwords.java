package bench.base.shell;

import module java.base;

/** Replaces the value of {@code --password} where a command is read, so that nothing can print or store it. */
public final class Passwords {

    private static final String MASK = "REDACTED";

    /** Also as it is often mistyped, because the error for an unknown option quotes the arguments. */
    private static final String OPTION = "(?i:\\p{Pd}+pas+(?:w\\w*)?)";

    private static final Pattern ALONE = Pattern.compile(OPTION);
    private static final Pattern WITH_VALUE = Pattern.compile("(?s)(?<!\\S)(" + OPTION + "[=\\h]).*");

    private Passwords() {}

    /** Leaves a secret inside the command of {@code --bin}, or after {@code --}, alone, because the nodes need it. */
    public static List<String> mask(List<String> command) {
        List<String> masked = new ArrayList<>(command);
        for (int i = 0; i < masked.size() && !masked.get(i).equals("--"); i++) {
            String argument = masked.get(i);
            if (WITH_VALUE.matcher(argument).matches()) {
                masked.set(i, maskRestOfLine(argument));
            } else if (ALONE.matcher(argument).matches() && i + 1 < masked.size()) {
                masked.set(i + 1, MASK);
            }
        }
        return masked;
    }

    /** For a line that could not be split into arguments, where the end of the password is unknown. */
    public static String maskRestOfLine(String line) {
        return WITH_VALUE.matcher(line).replaceFirst("$1" + MASK);
    }
}

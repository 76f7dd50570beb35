package bench.program.shell;

/** Ends the reading of a shell script at the first line that may do more than start Java. */
final class Refusal extends RuntimeException {

    /**
     * Joins both parts into one sentence for the user.
     *
     * @param line   describes the line, such as {@code run.sh:2 (echo starting)}
     * @param reason what the line does, such as "prints to stdout"
     */
    Refusal(String line, String reason) {
        super(line + " " + reason);
    }
}

package bench.program.shell;

import module java.base;
import bench.program.shell.ShellSyntax.Redirection;
import bench.program.shell.ShellSyntax.Word;

/**
 * Parses the redirections of a shell command, such as {@code 2>> log} or a here-document. Tokens are regular
 * expressions: the scanner's {@code accept} consumes a token if it comes next.
 */
record RedirectionParser(ShellScanner in, WordParser words) {

    private static final String START_OF_REDIRECTION = "\\d*[<>]|&>";

    /** Matches {@code <<END}, {@code <<-END} and {@code <<'END'}. */
    private static final String HERE_DOCUMENT = "<<-? *(?<quote>['\"]?)(?<delimiter>\\w+)\\k<quote>(?=\\s)";

    /** Matches {@code &>} and {@code &>>}. In Bash, {@code &> file} is short for {@code > file 2>&1}. */
    private static final String STDOUT_AND_STDERR = "&>>?";

    /** Matches {@code <<<}, and also {@code <} and {@code <&} with an optional descriptor 0. */
    private static final String INPUT_OPERATOR = "<<<|0?<&?";

    /** Matches {@code >}, {@code >>}, {@code >|} and {@code >&}, with an optional descriptor 1 or 2. */
    private static final String OUTPUT_OPERATOR = "[12]?>[>|&]?";

    /** Parses the redirections that come next. The list is empty if there are none. */
    List<Redirection> parseAll() {
        List<Redirection> redirections = new ArrayList<>();
        while (in.skipBlanks().lookingAt(START_OF_REDIRECTION)) {
            if (in.accept(HERE_DOCUMENT)) {
                redirections.add(Redirection.toFile(Redirection.STDIN, hereDocument()));
            } else if (in.accept(STDOUT_AND_STDERR)) {
                redirections.add(Redirection.toFile(Redirection.STDOUT, words.next()));
                redirections.add(Redirection.toDescriptor(Redirection.STDERR, Word.literal("1")));
            } else {
                String operator = in.expect(INPUT_OPERATOR + "|" + OUTPUT_OPERATOR);
                boolean isCopy = operator.endsWith("&");
                redirections.add(new Redirection(descriptorOf(operator), isCopy, words.next()));
            }
        }
        return redirections;
    }

    /** Parses the body of the here-document whose start was just accepted. A quoted delimiter turns expansion off. */
    private Word hereDocument() {
        boolean isLiteral = !in.group("quote").isEmpty();
        ShellScanner body = in.hereDocument(in.group("delimiter"));
        return isLiteral ? Word.of() : new WordParser(body).quotedUntil(ShellScanner.END_OF_TEXT);
    }

    private static int descriptorOf(String operator) {
        if (operator.contains("<")) {
            return Redirection.STDIN;
        }
        return operator.startsWith("2") ? Redirection.STDERR : Redirection.STDOUT;
    }
}

package bench.program.shell;

import module java.base;
import bench.program.shell.ShellSyntax.Choice;
import bench.program.shell.ShellSyntax.Command;
import bench.program.shell.ShellSyntax.FunctionDefinition;
import bench.program.shell.ShellSyntax.Loop;
import bench.program.shell.ShellSyntax.Pipeline;
import bench.program.shell.ShellSyntax.Redirected;
import bench.program.shell.ShellSyntax.Redirection;
import bench.program.shell.ShellSyntax.Sequence;
import bench.program.shell.ShellSyntax.Simple;
import bench.program.shell.ShellSyntax.Subshell;
import bench.program.shell.ShellSyntax.Text;
import bench.program.shell.ShellSyntax.Unknown;
import bench.program.shell.ShellSyntax.Word;

/**
 * A recursive-descent parser for the commands of a POSIX shell, and for the few additions of Bash that start scripts
 * use. Tokens are regular expressions: the scanner's {@code accept} consumes a token if it comes next.
 *
 * <p>The syntax tree only says which commands can run in which order. So {@code a && b} and {@code a || b} both become
 * "a, and then either b or nothing".
 */
final class ShellParser {

    /** Matches whatever ends a list of commands: the end of the text, a closing parenthesis, ;; or a keyword. */
    private static final String END_OF_LIST = "\\z|\\)|;;|" + keyword("then|elif|else|fi|do|done|esac|}");

    /** Consumes a semicolon, or stops before a line break or the end of a list. An {@code &} is not supported. */
    private static final String END_OF_COMMAND = ";(?![;&])|(?=\\n|" + END_OF_LIST + ")";

    private static final String AND_OR = "&&|\\|\\|";
    private static final String PIPE = "\\|(?!\\|)";

    // The two ways to begin a function: "name()", with an optional keyword, and "function name".
    private static final String FUNCTION_WITH_PARENTHESES = "(?:function +)?(?<name>[\\w-]+) *\\( *\\)";
    private static final String FUNCTION_WITH_KEYWORD = "function +(?<name>[\\w-]+)";

    private static final String START_OF_COMPOUND =
            WordParser.ARITHMETIC + "|\\(|" + keyword("\\{|if|while|until|for|case|\\[\\[");

    /** Matches the whitespace and operators between the operands of {@code [[ ... ]]}, but no process substitution. */
    private static final String TEST_OPERATORS = "(?:[\\s&|()]|[<>](?!\\())*+";

    private static final String START_OF_REDIRECTION = "\\d*[<>]|&>";

    /** Matches {@code <<END}, {@code <<-END} and {@code <<'END'}. */
    private static final String HERE_DOCUMENT = "<<-? *(?<quote>['\"]?)(?<delimiter>\\w+)\\k<quote>(?=\\s)";

    /** Matches {@code &>} and {@code &>>}. In Bash, {@code &> file} is short for {@code > file 2>&1}. */
    private static final String STDOUT_AND_STDERR = "&>>?";

    /** Matches {@code <<<}, and also {@code <} and {@code <&} with an optional descriptor 0. */
    private static final String INPUT_OPERATOR = "<<<|0?<&?";

    /** Matches {@code >}, {@code >>}, {@code >|} and {@code >&}, with an optional descriptor 1 or 2. */
    private static final String OUTPUT_OPERATOR = "[12]?>[>|&]?";

    private static final Command NOTHING = new Sequence(List.of());

    /** The command that does nothing. Words that are only expanded, and never run, become its arguments. */
    private static final Word NO_OP = Word.literal(":");

    private final ShellScanner in;
    private final WordParser words;

    ShellParser(ShellScanner in) {
        this.in = in;
        this.words = new WordParser(in);
    }

    boolean hasNext() {
        return !in.skipLineBreaks().lookingAt(ShellScanner.END_OF_TEXT);
    }

    /** Parses one command. Like a shell, it looks no further, because a jar may follow the script's last command. */
    Command next() {
        List<Command> commands = new ArrayList<>();
        commands.add(pipeline());
        while (in.skipBlanks().accept(AND_OR)) {
            commands.add(new Choice(List.of(pipeline(), NOTHING)));
        }
        in.expect(END_OF_COMMAND);
        return new Sequence(commands);
    }

    /** Parses a list of commands, and the token that must end it. */
    Command listUntil(String end) {
        Command list = list();
        in.expect(end);
        return list;
    }

    private Command list() {
        List<Command> commands = new ArrayList<>();
        while (!in.skipLineBreaks().lookingAt(END_OF_LIST)) {
            commands.add(next());
        }
        return new Sequence(commands);
    }

    private Command pipeline() {
        in.skipLineBreaks().accept(keyword("!")); // a negation only changes the exit status
        List<Command> stages = new ArrayList<>();
        do {
            stages.add(command());
        } while (in.skipBlanks().accept(PIPE));
        return stages.size() == 1 ? stages.getFirst() : new Pipeline(stages);
    }

    private Command command() {
        int line = in.skipLineBreaks().line();
        if (in.accept(FUNCTION_WITH_PARENTHESES) || in.accept(FUNCTION_WITH_KEYWORD)) {
            String name = in.group("name");
            return new FunctionDefinition(name, command());
        }

        if (in.accept(START_OF_COMPOUND)) {
            Command compound = compound(in.lastToken());
            return withRedirections(line, compound, redirections());
        }
        return simple(line);
    }

    /** Parses a simple command. Redirections may stand anywhere among its words, as in {@code 2> log java Main}. */
    private Command simple(int line) {
        List<Word> commandWords = new ArrayList<>();
        List<Redirection> redirections = new ArrayList<>(redirections());
        do {
            commandWords.add(words.next());
            redirections.addAll(redirections());
        } while (words.hasNext());
        return withRedirections(line, new Simple(line, commandWords), redirections);
    }

    /** Parses the redirections that come next. The list is empty if there are none. */
    private List<Redirection> redirections() {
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

    private static Command withRedirections(int line, Command command, List<Redirection> redirections) {
        return redirections.isEmpty() ? command : new Redirected(line, command, redirections);
    }

    /** Parses the rest of a compound command, whose opening token has been consumed. */
    private Command compound(String opening) {
        return switch (opening) {
            case "((" -> arithmeticCommand();
            case "(" -> new Subshell(listUntil("\\)"));
            case "{" -> listUntil("}");
            case "if" -> ifClause();
            case "for" -> forClause();
            case "case" -> caseClause();
            case "[[" -> operandsUntil("]]", TEST_OPERATORS);
            default -> whileOrUntilClause();
        };
    }

    private Command arithmeticCommand() {
        int line = in.line();
        return new Simple(line, List.of(NO_OP, Word.of(words.arithmetic())));
    }

    private Command ifClause() {
        Command condition = listUntil("then");
        Command thenBranch = list();
        Command elseBranch =
                switch (in.expect("elif|else|fi")) {
                    case "elif" -> ifClause();
                    case "else" -> listUntil("fi");
                    default -> NOTHING;
                };
        return sequence(condition, new Choice(List.of(thenBranch, elseBranch)));
    }

    /** Parses a while or until loop. The condition runs once at the start, and again after each iteration. */
    private Command whileOrUntilClause() {
        Command condition = listUntil(keyword("do"));
        Command body = listUntil("done");
        return sequence(condition, new Loop(sequence(body, condition)));
    }

    /**
     * Parses a for loop. The items are expanded once, and each iteration then assigns an unknown value to the loop's
     * variable.
     */
    private Command forClause() {
        String variable = in.skipBlanks().expect("\\w+");
        Word assignment = Word.assignment(new Text(variable + "="), Unknown.WITHOUT_INPUTS);
        Command assignVariable = new Simple(in.line(), List.of(assignment));

        Command items = operandsUntil(keyword("do"), "[\\s;]*");
        Command body = listUntil("done");
        return sequence(items, new Loop(sequence(assignVariable, body)));
    }

    /** Parses a case statement. The subject and all patterns are expanded, and then at most one branch runs. */
    private Command caseClause() {
        List<Command> commands = new ArrayList<>();
        commands.add(operandsUntil(keyword("in"), "\\s*"));

        List<Command> branches = new ArrayList<>(List.of(NOTHING));
        while (!in.skipLineBreaks().accept(keyword("esac"))) {
            commands.add(operandsUntil("\\)", "[ (|]*"));
            branches.add(list());
            in.accept(";;");
        }
        commands.add(new Choice(branches));
        return new Sequence(commands);
    }

    /**
     * Parses words that the shell expands but does not run, and returns them as arguments of {@link #NO_OP}. They still
     * matter, because a word may contain a command substitution.
     *
     * @param separators matches what is skipped between two words
     */
    private Command operandsUntil(String end, String separators) {
        int line = in.line();
        List<Word> commandWords = new ArrayList<>(List.of(NO_OP));
        in.skipBlanks().accept(separators);
        while (!in.skipBlanks().accept(end)) {
            commandWords.add(words.next());
            in.skipBlanks().accept(separators);
        }
        return new Simple(line, commandWords);
    }

    private static Command sequence(Command... commands) {
        return new Sequence(List.of(commands));
    }

    /** Returns a regular expression that matches these keywords only as whole words. */
    private static String keyword(String alternatives) {
        return "(?:" + alternatives + ")(?!" + WordParser.WORD_CHARACTER + ")";
    }
}

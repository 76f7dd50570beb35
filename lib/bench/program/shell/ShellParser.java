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

/** Parses the commands of a POSIX shell, and the few additions of Bash that start scripts use. */
final class ShellParser {

    private static final String END_OF_LIST = "\\z|\\)|;;|" + keyword("then|elif|else|fi|do|done|esac|}");
    private static final String REDIRECTION = "\\d*[<>]|&>";
    private static final Command NOTHING = new Sequence(List.of());

    private final ShellScanner in;
    private final WordParser words;

    ShellParser(ShellScanner in) {
        this.in = in;
        this.words = new WordParser(in);
    }

    boolean hasNext() {
        return !in.skipLineBreaks().sees("\\z");
    }

    /** Parses one command, and like a shell looks no further: a jar may follow the last one. */
    Command next() {
        List<Command> commands = new ArrayList<>(List.of(pipeline()));
        while (in.skipBlanks().accept("&&|\\|\\|")) {
            commands.add(new Choice(List.of(pipeline(), NOTHING)));
        }
        in.expect(";(?![;&])|(?=\\n|" + END_OF_LIST + ")");
        return new Sequence(commands);
    }

    Command listUntil(String end) {
        Command list = list();
        in.expect(end);
        return list;
    }

    private Command list() {
        List<Command> commands = new ArrayList<>();
        while (!in.skipLineBreaks().sees(END_OF_LIST)) {
            commands.add(next());
        }
        return new Sequence(commands);
    }

    private Command pipeline() {
        in.skipLineBreaks().accept(keyword("!"));
        List<Command> commands = new ArrayList<>();
        do {
            commands.add(command());
        } while (in.skipBlanks().accept("\\|(?!\\|)"));
        return commands.size() == 1 ? commands.getFirst() : new Pipeline(commands);
    }

    private Command command() {
        int line = in.skipLineBreaks().line();
        if (in.accept("(?:function +)?([\\w-]+) *\\( *\\)") || in.accept("function +([\\w-]+)")) {
            return new FunctionDefinition(in.group(1), command());
        }
        List<Redirection> redirections = new ArrayList<>();
        Command command =
                in.accept(WordParser.ARITHMETIC + "|\\(|" + keyword("\\{|if|while|until|for|case|\\[\\["))
                        ? compound(in.group(0))
                        : simple(redirections);
        addRedirections(redirections);
        return redirections.isEmpty() ? command : new Redirected(line, command, redirections);
    }

    private Command simple(List<Redirection> redirections) {
        int line = in.line();
        List<Word> all = new ArrayList<>();
        addRedirections(redirections);
        do {
            all.add(words.next());
            addRedirections(redirections);
        } while (words.hasNext());
        return new Simple(line, all);
    }

    private Command compound(String opening) {
        return switch (opening) {
            case "((" -> new Simple(in.line(), List.of(Word.of(new Text(":")), Word.of(words.arithmetic())));
            case "(" -> new Subshell(listUntil("\\)"));
            case "{" -> listUntil("}");
            case "if" -> ifClause();
            case "for" -> forClause();
            case "case" -> caseClause();
            case "[[" -> operandsUntil("]]", "(?:[\\s&|()]|[<>](?!\\())*+");
            default -> {
                Command condition = listUntil(keyword("do"));
                yield sequence(condition, new Loop(sequence(listUntil("done"), condition)));
            }
        };
    }

    private Command ifClause() {
        Command condition = listUntil("then");
        Command consequence = list();
        Command alternative =
                switch (in.expect("elif|else|fi")) {
                    case "elif" -> ifClause();
                    case "else" -> listUntil("fi");
                    default -> NOTHING;
                };
        return sequence(condition, new Choice(List.of(consequence, alternative)));
    }

    private Command forClause() {
        Text name = new Text(in.skipBlanks().expect("\\w+") + "=");
        Command next = new Simple(in.line(), List.of(new Word(List.of(name, new Unknown(Word.of())), true)));
        return sequence(operandsUntil(keyword("do"), "[\\s;]*"), new Loop(sequence(next, listUntil("done"))));
    }

    private Command caseClause() {
        List<Command> commands = new ArrayList<>(List.of(operandsUntil(keyword("in"), "\\s*")));
        List<Command> branches = new ArrayList<>(List.of(NOTHING));
        while (!in.skipLineBreaks().accept(keyword("esac"))) {
            commands.add(operandsUntil("\\)", "[ (|]*"));
            branches.add(list());
            in.accept(";;");
        }
        commands.add(new Choice(branches));
        return new Sequence(commands);
    }

    /** Words that are only expanded, as a call of the command that does nothing. */
    private Command operandsUntil(String end, String separators) {
        int line = in.line();
        List<Word> all = new ArrayList<>(List.of(Word.of(new Text(":"))));
        while (in.skipBlanks().accept(separators) && !in.skipBlanks().accept(end)) {
            all.add(words.next());
        }
        return new Simple(line, all);
    }

    private void addRedirections(List<Redirection> redirections) {
        while (in.skipBlanks().sees(REDIRECTION)) {
            if (in.accept("<<-? *(['\"]?)(\\w+)\\1(?=\\s)")) {
                boolean isLiteral = !in.group(1).isEmpty();
                WordParser body = new WordParser(in.hereDocument(in.group(2)));
                redirections.add(new Redirection(0, false, isLiteral ? Word.of() : body.quotedUntil("\\z")));
            } else if (in.accept("&>>?")) {
                redirections.add(new Redirection(1, false, words.next()));
                redirections.add(new Redirection(2, true, Word.of(new Text("1"))));
            } else {
                String operator = in.expect("<<<|0?<&?|[12]?>[>|&]?");
                int descriptor = operator.contains("<") ? 0 : operator.startsWith("2") ? 2 : 1;
                redirections.add(new Redirection(descriptor, operator.endsWith("&"), words.next()));
            }
        }
    }

    private static Command sequence(Command... commands) {
        return new Sequence(List.of(commands));
    }

    private static String keyword(String alternatives) {
        return "(?:" + alternatives + ")(?![^" + WordParser.DELIMITERS + "])";
    }
}

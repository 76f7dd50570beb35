package bench.program.shell;

import module java.base;
import bench.base.io.LenientText;
import bench.base.text.Printable;
import bench.program.java.GradleStartScript;
import bench.program.shell.ShellState.Jump;
import bench.program.shell.ShellState.Slot;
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
import bench.program.shell.ShellSyntax.Word;

/**
 * Decides from its text whether a shell script does nothing but find its folder, set variables, check and complain, and
 * start Java once, at its end. This must hold on every branch, and for all scripts that it calls or sources.
 */
public final class StartScriptReader {

    /** Several times the size of a generated start script. A jar may follow the text. */
    public static final int MAX_BYTES = 65_536;

    public static final String VARIES = "depends on the time or on a random number";

    /** Of calls of functions and scripts. Only recursion gets further. */
    private static final int MAX_DEPTH = 16;

    /** A line of text, which names a shell if it names an interpreter. A login shell would read further files. */
    private static final Pattern FIRST_LINE =
            Pattern.compile(
                    "(?!#!)[^\\x00]*" + "|#! *(\\S*/env +(-S +)?)?(\\S*/)?(ba|da|k|z)?sh( +(-[efouvx]*|pipefail))* *");

    private static final String ASSIGNMENT = "(?s)\\w+=.*";
    private static final Runnable NOTHING = () -> {};

    private final String diskVariable;
    private final ShellState state;
    private final ShellPaths paths;
    private final ShellStreams streams;
    private final WordExpander expander;
    private final Map<String, Set<Definition>> functions = new HashMap<>();

    /** The variables that depend on the time or on a random number. */
    private final Set<String> varying =
            new TreeSet<>(Set.of("EPOCHSECONDS", "EPOCHREALTIME", "SECONDS", "RANDOM", "SRANDOM"));

    private Place place;
    private int depth;

    /** What follows if the command or word at hand reads the time or a random number. Two starts may not show it. */
    private Runnable onVariation = () -> require(false, VARIES);

    private boolean mayRedirectStderr;

    public sealed interface Result {}

    /** The line starts Java, which must inherit none of the varying variables. */
    public record OnlyStartsJava(String line, boolean mayRedirectStderr, Set<String> varying) implements Result {}

    /** @param reason a sentence that names a line, without its full stop */
    public record Refused(String reason) implements Result {}

    private record Definition(Place place, Command body) {}

    /** @param line 0 in the command that the user has typed */
    private record Place(String file, String text, int line) {

        Place at(int other) {
            return new Place(file, text, other);
        }

        @Override
        public String toString() {
            return line == 0
                    ? "The command"
                    : Printable.text(
                            "%s:%d (%s)"
                                    .formatted(
                                            ShellPaths.basename(file),
                                            line,
                                            Printable.truncated(text.split("\n", -1)[line - 1].strip(), 70)));
        }
    }

    private static final class Refusal extends RuntimeException {

        Refusal(Object line, String what) {
            super(line + " " + what);
        }
    }

    private StartScriptReader(Map<String, String> environment, String diskVariable) {
        this.diskVariable = diskVariable;
        this.state = new ShellState(environment);
        this.paths = new ShellPaths(state);
        this.streams = new ShellStreams(state);
        this.expander =
                new WordExpander(
                        state,
                        command -> streams.capture(() -> follow(command)),
                        name -> {
                            use(name);
                            varyIf(varying.contains(name));
                        });
        this.place = new Place("", "", 0);
    }

    /** @param diskVariable names the node's disk. A script that uses it must run at each start of each node */
    public static Result read(List<String> command, Path folder, Map<String, String> environment, String diskVariable) {
        StartScriptReader reader = new StartScriptReader(environment, diskVariable);
        try {
            return reader.read(command, folder);
        } catch (InvalidPathException e) {
            return new Refused(reader.place + " names a file with letters that this locale lacks");
        } catch (ShellScanner.SyntaxException e) {
            return new Refused(reader.place.at(e.line) + " uses shell syntax that the bench does not read");
        } catch (Refusal refusal) {
            return new Refused(refusal.getMessage());
        }
    }

    private Result read(List<String> command, Path folder) {
        paths.changeFolder(Values.of(folder.toAbsolutePath().toString()));
        streams.connectToNode();
        call(command.stream().map(Values::of).toList(), this::callProgram);
        require(mayHaveStartedJava(), "never reaches a java command");
        return new OnlyStartsJava(state.get(Slot.JAVA_AT).all().last(), mayRedirectStderr, varying);
    }

    // ---- syntax ----

    private void follow(Command command) {
        if (!state.isReachable()) {
            return;
        }
        switch (command) {
            case Simple simple -> followSimple(simple);
            case Redirected redirected -> followRedirected(redirected);
            case Sequence(List<Command> commands) -> commands.forEach(this::follow);
            case Choice(List<Command> branches) -> state.branch(branches, this::follow);
            case Loop(Command body) -> state.repeat(() -> follow(body));
            case Subshell(Command body) -> state.inSubshell(() -> follow(body));
            case Pipeline(List<Command> commands) ->
                    commands.forEach(each ->
                            state.inSubshell(() -> {
                                streams.connectToPipe(each == commands.getLast() ? Slot.STDIN : Slot.STDOUT);
                                follow(each);
                            }));
            case FunctionDefinition(String name, Command body) -> {
                functions.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(new Definition(place, body));
                state.set(name + "()", Values.of("defined"));
            }
        }
    }

    private void followSimple(Simple simple) {
        place = place.at(simple.line());
        List<Word> assignments = simple.words().stream().takeWhile(Word::isAssignment).toList();
        List<Word> words = simple.words().subList(assignments.size(), simple.words().size());
        Runnable assignAll = () -> assignments.forEach(word -> assign(expandAssignment(word)));
        if (words.isEmpty()) {
            assignAll.run();
            return;
        }
        AllowedCommand named =
                words.getFirst().parts().stream().findFirst().orElse(null) instanceof Text(String name)
                        ? AllowedCommand.named(name).orElse(null)
                        : null;
        boolean isForLog = named == AllowedCommand.MKDIR || named == AllowedCommand.ECHO && !streams.isReadBack();
        List<Values> command =
                words.stream()
                        .map(word ->
                                named == AllowedCommand.DECLARE && word.isAssignment()
                                        ? expandAssignment(word)
                                        : expand(word, isForLog ? NOTHING : onVariation))
                        .toList();
        place = place.at(simple.line());
        if (assignments.isEmpty()) {
            call(command, this::callFunctionOrProgram);
        } else {
            state.withLocalVariables(() -> {
                assignAll.run();
                call(command, this::callFunctionOrProgram);
            });
        }
    }

    private void followRedirected(Redirected redirected) {
        place = place.at(redirected.line());
        boolean lasts =
                redirected.command() instanceof Simple(_, List<Word> words)
                        && words.equals(List.of(Word.of(new Text("exec"))));
        state.restoring(
                lasts ? List.of() : Slot.STREAMS,
                () -> {
                    for (Redirection redirection : redirected.redirections()) {
                        boolean isLog = redirection.descriptor() == 2;
                        Values target = expand(redirection.target(), isLog ? NOTHING : onVariation);
                        require(
                                !streams.redirect(redirection, target) || isLog && !mayHaveStartedJava(),
                                "writes to a file");
                    }
                    follow(redirected.command());
                });
    }

    private Values expandAssignment(Word word) {
        return expand(word, () -> varying.add(((Text) word.parts().getFirst()).text().replace("=", "")));
    }

    private Values expand(Word word, Runnable ifVarying) {
        Runnable outer = onVariation;
        onVariation = ifVarying;
        Values values = expander.expand(word);
        onVariation = outer;
        return values;
    }

    private void assign(Values assignments) {
        require(assignments.matches(ASSIGNMENT), "sets variables whose names the script does not show");
        state.branch(
                assignments.all(),
                assignment -> {
                    String[] parts = assignment.split("=", 2);
                    use(parts[0]);
                    state.set(parts[0], Values.of(parts[1]));
                });
    }

    private void use(String variable) {
        require(!variable.equals(diskVariable), "uses the node's disk");
    }

    private void varyIf(boolean condition) {
        if (condition) {
            onVariation.run();
        }
    }

    // ---- calls ----

    /** Passes on each name that the command may have, with its arguments. */
    private void call(List<Values> command, BiConsumer<String, List<Values>> callee) {
        if (command.isEmpty()) {
            return;
        }
        state.branch(
                command.getFirst().all(),
                first -> {
                    List<String> fields = Values.fields(first).toList();
                    List<Values> args =
                            Stream.concat(fields.stream().skip(1).map(Values::of), command.stream().skip(1)).toList();
                    if (fields.isEmpty()) {
                        call(args, callee);
                    } else if (!fields.getFirst()
                            .startsWith("-")) { // what is left of "$JAVA -jar" without $JAVA only fails
                        callee.accept(fields.getFirst(), args);
                    }
                });
    }

    private void callFunctionOrProgram(String name, List<Values> args) {
        List<Runnable> callees = new ArrayList<>();
        for (Definition function : functions.getOrDefault(name, Set.of())) {
            callees.add(() ->
                    enter(
                            function.place(),
                            () ->
                                    state.withLocalVariables(
                                            () -> state.until(Jump.RETURN, () -> follow(function.body())))));
        }
        if (callees.isEmpty() || state.get(name + "()").mayBe("") && !paths.onPath(name).isEmpty()) {
            callees.add(() -> callProgram(name, args));
        }
        state.branch(callees, Runnable::run);
    }

    private void callProgram(String name, List<Values> args) {
        AllowedCommand allowed = AllowedCommand.named(ShellPaths.basename(name)).orElse(null);
        if (!name.contains("/")) {
            List<Runnable> callees = new ArrayList<>();
            paths.onPath(name).stream()
                    .filter(file -> !paths.isInstalled(file))
                    .forEach(own -> callees.add(() -> callProgram(own, args)));
            require(
                    allowed != null,
                    "calls %s, which may do more than start Java"
                            .formatted(
                                    Values.isKnown(name) ? Printable.brief(name) : "a command that it does not name"));
            callees.add(() -> callAllowed(allowed, name, args));
            state.branch(callees, Runnable::run);
        } else if (allowed != null && paths.isInstalled(name) || allowed == AllowedCommand.JAVA && !mayBeScript(name)) {
            callAllowed(allowed, ShellPaths.basename(name), args);
        } else {
            callScript(name, Optional.empty());
        }
    }

    private boolean mayBeScript(String name) {
        return paths.absolute(Values.of(name)).all().stream()
                .filter(Values::isKnown)
                .anyMatch(file -> LenientText.headOrEmpty(Path.of(file), 2).equals("#!"));
    }

    private void callAllowed(AllowedCommand command, String name, List<Values> args) {
        if (name.equals("command") && !args.isEmpty() && args.getFirst().is("-v")) {
            callAllowed(AllowedCommand.WHICH, "which", args.subList(1, args.size()));
            return;
        } else if (command == AllowedCommand.JAVA && AllowedCommand.haveForm(args, "(-\\S* )*--?version .*")) {
            callAllowed(AllowedCommand.READER, name, args);
            return;
        }
        String otherUse = "calls %s in a way that may do more than start Java".formatted(name);
        require(command.allows(args), otherUse);
        require(command.mayFollowJava() || !mayHaveStartedJava(), "comes after the start of Java");
        List<Values> operands = command.operands(args);
        Values operand = operands.size() == 1 ? operands.getFirst() : Values.UNKNOWN;
        switch (command) {
            case SILENT -> {}
            case CD -> paths.changeFolder(operand);
            case PWD -> streams.printLine(state.get(Slot.FOLDER));
            case DIRNAME -> streams.printLine(operand.mapKnown(ShellPaths::dirname));
            case REALPATH ->
                    streams.printLine(
                            name.equals("realpath") || args.size() > 1 ? paths.normalized(operand) : Values.UNKNOWN);
            case WHICH -> streams.printLine(operand.map(each -> Values.ANY + "/" + ShellPaths.basename(each)));
            case READER, JAVA_CONFIG, FIND, SORT, SED, LIMIT -> streams.printLine(Values.UNKNOWN);
            case GIT ->
                    streams.printLine(
                            !args.getLast().is("--show-toplevel")
                                    ? Values.UNKNOWN
                                    : paths.normalized(args.getFirst().is("-C") ? args.get(1) : Values.of("."))
                                            .mapKnown(ShellPaths::workTree));
            case ECHO -> {
                varyIf(streams.isReadBack() && name.equals("printf") && AllowedCommand.haveForm(args, ".*%.*\\)T.*"));
                echo(name.equals("echo") && args.size() == 1 ? operand : Values.UNKNOWN);
            }
            case DATE -> {
                varyIf(streams.isReadBack());
                streams.printLine(Values.UNKNOWN);
            }
            case DECLARE -> operands.forEach(each -> assign(each.flatMap(this::declared)));
            case UNSET -> operands.forEach(each -> assign(each.concat(Values.of("="))));
            case EXIT -> state.jump(Jump.EXIT);
            case RETURN -> state.jump(Jump.RETURN);
            case CONTINUE -> state.jump(Jump.CONTINUE);
            case MKDIR -> require(args.stream().anyMatch(arg -> arg.is("-p")), otherUse);
            case SOURCE -> call(operands, (script, _) -> sourceHere(script));
            case SHELL -> {
                require(!operands.isEmpty(), otherUse);
                call(operands, (script, _) -> callScript(script, Optional.of(name)));
            }
            case EXEC ->
                    call(
                            operands,
                            (program, rest) -> {
                                callProgram(program, rest);
                                state.jump(Jump.EXIT);
                            });
            case PREFIX ->
                    state.withLocalVariables(() -> {
                        operands.stream().takeWhile(each -> each.matches(ASSIGNMENT)).forEach(this::assign);
                        call(operands.stream().dropWhile(each -> each.matches(ASSIGNMENT)).toList(), this::callProgram);
                    });
            case JAVA -> startJava();
        }
    }

    /** A name alone keeps its value after {@code export}, and loses it after {@code local}. */
    private Values declared(String operand) {
        return !operand.matches("\\w+")
                ? Values.of(operand)
                : Values.of(operand + "=").concat(state.get(operand).or(Values.EMPTY));
    }

    private void echo(Values text) {
        require(!mayHaveStartedJava() || streams.leadsToNodeStderr(Slot.STDOUT), "comes after the start of Java");
        streams.printLine(text);
        if (streams.printsToNodeStdout()) {
            state.set(Slot.PRINTED_AT, Values.of(place.toString()));
        }
    }

    private void startJava() {
        if (mayHaveStartedJava()) {
            throw new Refusal(state.get(Slot.JAVA_AT).all().last(), "starts Java, and another start can follow");
        } else if (!state.get(Slot.PRINTED_AT).mayBe("")) {
            throw new Refusal(state.get(Slot.PRINTED_AT).all().last(), "prints to stdout");
        }
        require(streams.carryOnlyMessages(), "changes the stdin or stdout of Java");
        mayRedirectStderr |= !streams.leadsToNodeStderr(Slot.STDERR);
        state.set(Slot.JAVA_AT, Values.of(place.toString()));
    }

    private boolean mayHaveStartedJava() {
        return !state.get(Slot.JAVA_AT).is("");
    }

    // ---- scripts ----

    /** @param shell empty if the script's first line chooses it */
    private void callScript(String name, Optional<String> shell) {
        state.inOtherShell(() -> {
            state.set("0", Values.of(name));
            source(
                    name,
                    firstLine -> {
                        require(
                                shell.isPresent() || FIRST_LINE.matcher(firstLine).matches(),
                                "runs something other than a plain shell script");
                        if (shell.orElse(firstLine).matches("bash|#!.*\\bbash\\b.*") && !state.get("BASH_ENV").is("")) {
                            state.branch(state.get("BASH_ENV").all(), this::sourceBashEnv);
                        }
                    });
        });
    }

    /** Before each script, Bash expands the value of {@code BASH_ENV}, and sources that file. */
    private void sourceBashEnv(String value) {
        Word word = new WordParser(new ShellScanner(value.replaceFirst("^~/", "\\$HOME/"), 0)).quotedUntil("\\z");
        state.branch(paths.absolute(expander.expand(word)).all(), this::sourceHere);
    }

    private void sourceHere(String name) {
        state.until(Jump.RETURN, () -> source(name, _ -> {}));
    }

    /** A file that is missing does nothing, and no allowed command can write it. */
    private void source(String name, Consumer<String> onFirstLine) {
        Set<String> files = new TreeSet<>(paths.absolute(Values.of(name)).all());
        files.addAll(name.contains("/") ? List.of() : paths.onPath(name));
        require(files.stream().allMatch(Values::isKnown), "runs a file whose name the script does not show");
        require(
                name.contains("/")
                        || state.get("PATH").all().stream().allMatch(Values::isKnown)
                        || files.stream().map(File::new).anyMatch(File::exists),
                "needs a PATH that the script does not show");
        state.branch(
                files,
                file -> {
                    if (Files.exists(Path.of(file))) {
                        require(
                                Files.isRegularFile(Path.of(file)) && Files.isReadable(Path.of(file)),
                                "runs something that is no readable file");
                        String text = LenientText.headOrEmpty(Path.of(file), MAX_BYTES);
                        onFirstLine.accept(text.split("\n", 2)[0]);
                        enter(new Place(file, text, 1), this::followFile);
                    }
                });
    }

    private void followFile() {
        ShellParser parser = new ShellParser(new ShellScanner(GradleStartScript.simplified(place.text()), 1));
        while (state.isReachable() && parser.hasNext()) {
            follow(parser.next());
        }
        require(!state.isReachable() || new File(place.file()).length() <= MAX_BYTES, "is followed by too much text");
    }

    private void enter(Place callee, Runnable commands) {
        require(depth < MAX_DEPTH, "calls itself");
        Place caller = place;
        place = callee;
        depth++;
        state.restoring(
                List.of("BASH_SOURCE"),
                () -> {
                    state.set("BASH_SOURCE", Values.of(callee.file()));
                    commands.run();
                });
        depth--;
        place = caller;
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new Refusal(place, otherwise);
        }
    }
}

package bench.program.shell;

import module java.base;
import bench.program.shell.ScriptCursor.Line;
import bench.program.shell.ShellSyntax.Command;

/** The functions that a shell script has defined so far, on any of the paths through the script. */
final class ShellFunctions {

    record Definition(Line line, Command body) {}

    private final ShellState state;

    /** A name can have several definitions, for example one in each branch of an {@code if}. */
    private final Map<String, Set<Definition>> definitionsByName = new HashMap<>();

    ShellFunctions(ShellState state) {
        this.state = state;
    }

    void define(String name, Definition definition) {
        definitionsByName.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(definition);
        state.set(markerVariable(name), Values.of("defined"));
    }

    Set<Definition> definitionsOf(String name) {
        return definitionsByName.getOrDefault(name, Set.of());
    }

    /** Whether some path reaches the current line without having defined this function. */
    boolean mayBeUndefined(String name) {
        return state.get(markerVariable(name)).mayBe("");
    }

    /**
     * Returns the name of a pseudo-variable that records whether a function is defined, so that {@link ShellState}
     * merges this fact across paths. After {@code if ...; then die() { ...; }; fi}, the variable {@code die()} has the
     * values "defined" and "". The parentheses keep the name apart from those of real variables.
     */
    private static String markerVariable(String function) {
        return function + "()";
    }
}

package bench.program.shell;

import module java.base;

/**
 * The possible values of a shell's variables at one point of a script, over all paths that lead to that point.
 *
 * <p>For example, after {@code a=1; if ...; then a=2; fi}, the variable has the values "1" and "2". The methods for
 * control flow take the commands as a callback, which updates this state, and then merge the states of all paths.
 *
 * <p>A <em>key</em> is either a String, which is the name of a variable, or a {@link Slot}.
 */
final class ShellState {

    /** Matches the variables that a shell sets by itself, whose values are unknown: {@code $1}, {@code $PPID} etc. */
    private static final Pattern SET_BY_SHELL =
            Pattern.compile(
                    "\\d+|[@*#?$!_-]|(ZSH|KSH|EPOCH|HOST|FUNC)\\w*"
                            + "|BASH(?!_ENV)\\w*|(OS|MACH)TYPE|OLDPWD|S?RANDOM|SECONDS|LINENO|E?UID|PPID|SHLVL");

    /** The parts of a shell's state that are not variables. Each starts as the empty string. */
    enum Slot {
        /** The working folder. */
        FOLDER,
        /** Where stdin comes from. {@link ShellStreams} defines the values of all three streams. */
        STDIN,
        STDOUT,
        STDERR,
        /** What the current command substitution has printed. */
        CAPTURED,
        /** The line that has printed to the node's stdout; empty if none has. */
        PRINTED_AT,
        /** The line that has started Java; empty if none has. */
        JAVA_AT;

        /** The standard streams, in the order of their file descriptors. */
        static final List<Slot> STREAMS = List.of(STDIN, STDOUT, STDERR);

        /** The slots whose changes remain after a subshell has ended. */
        static final List<Slot> EFFECTS = List.of(CAPTURED, PRINTED_AT, JAVA_AT);
    }

    /** A jump to the end of the current shell, function, or iteration of a loop. */
    enum Jump {
        EXIT,
        RETURN,
        CONTINUE
    }

    private final Map<String, String> environment;

    /** The values of the keys that the script has set. Any other key still has its {@link #initial} value. */
    private Map<Object, Values> current = new HashMap<>();

    /** False if every path to this point has jumped elsewhere, as after {@code exit}. */
    private boolean isReachable = true;

    /** For each jump that has a target here, the states that have jumped so far. They are merged at that target. */
    private Map<Jump, List<Map<Object, Values>>> jumpTargets = new EnumMap<>(Jump.class);

    ShellState(Map<String, String> environment) {
        this.environment = environment;
    }

    boolean isReachable() {
        return isReachable;
    }

    Values get(Object key) {
        return valueIn(current, key);
    }

    void set(Object key, Values values) {
        current.put(key, values);
    }

    /** Returns the value of a key before the script has run. An unset variable counts as empty. */
    Values initial(Object key) {
        if (!(key instanceof String name)) {
            return Values.EMPTY;
        }
        return SET_BY_SHELL.matcher(name).matches() ? Values.UNKNOWN : Values.of(environment.getOrDefault(name, ""));
    }

    /** Follows each alternative from the current state, and merges the resulting states. */
    <T> void followBranches(Collection<T> alternatives, Consumer<T> follow) {
        Map<Object, Values> start = current;
        List<Map<Object, Values>> ends = new ArrayList<>();
        for (T alternative : alternatives) {
            continueFrom(List.of(start));
            follow.accept(alternative);
            saveIfReachable(ends);
        }
        continueFrom(ends);
    }

    /** Follows the body of a loop again and again, until another iteration adds no values (a fixed point). */
    void repeatToFixedPoint(Runnable body) {
        Runnable iterate = () -> withJumpTarget(Jump.CONTINUE, body);
        Runnable skip = () -> {};
        Map<Object, Values> before;
        do {
            before = Map.copyOf(current);
            followBranches(List.of(iterate, skip), Runnable::run);
        } while (!current.equals(before));
    }

    /**
     * Ends the current path with a jump. If the jump has no target, like a {@code return} outside a function, the path
     * continues.
     */
    void jump(Jump jump) {
        if (jumpTargets.containsKey(jump)) {
            saveIfReachable(jumpTargets.get(jump));
            isReachable = false;
        }
    }

    /** Follows commands whose end is the target of this jump, and merges the paths that jump with those that do not. */
    void withJumpTarget(Jump jump, Runnable commands) {
        Map<Jump, List<Map<Object, Values>>> outerTargets = jumpTargets;
        boolean isNewShell = jump == Jump.EXIT; // no jump leaves a subshell
        jumpTargets = isNewShell ? new EnumMap<>(Jump.class) : new EnumMap<>(outerTargets);
        List<Map<Object, Values>> ends = new ArrayList<>();
        jumpTargets.put(jump, ends);

        commands.run();

        saveIfReachable(ends);
        continueFrom(ends);
        jumpTargets = outerTargets;
    }

    /** Follows commands in a subshell. All their changes are undone afterwards, except to {@link Slot#EFFECTS}. */
    void inSubshell(Runnable commands) {
        Map<Object, Values> outer = new HashMap<>(current);
        withJumpTarget(Jump.EXIT, commands);
        for (Slot effect : Slot.EFFECTS) {
            outer.put(effect, get(effect));
        }
        current = outer;
    }

    /**
     * Follows commands in a new shell process, which inherits only the exported variables. Exports are not tracked, so
     * each variable may have its current value or its initial one.
     */
    void inChildShell(Runnable commands) {
        inSubshell(() -> {
            addEarlierValues(Map.of());
            set("PWD", get(Slot.FOLDER));
            commands.run();
        });
    }

    /**
     * Follows commands whose assignments may end with them, as in a function. Which variables are local is not tracked,
     * so afterwards each variable may have its new value or its old one.
     */
    void withLocalVariables(Runnable commands) {
        Map<Object, Values> before = Map.copyOf(current);
        commands.run();
        addEarlierValues(before);
    }

    /** Follows commands, and then gives these keys their previous values again. */
    void runAndRestore(List<?> keys, Runnable commands) {
        Map<Object, Values> saved = new HashMap<>();
        keys.forEach(key -> saved.put(key, get(key)));
        commands.run();
        current.putAll(saved);
    }

    /** Lets each variable also have the values that it had in an earlier state. Slots stay as they are. */
    private void addEarlierValues(Map<Object, Values> earlier) {
        current.replaceAll((key, values) -> key instanceof Slot ? values : values.union(valueIn(earlier, key)));
    }

    private void saveIfReachable(List<Map<Object, Values>> states) {
        if (isReachable) {
            states.add(Map.copyOf(current));
        }
    }

    /** Replaces the current state with the union of these states. If there are none, this point is unreachable. */
    private void continueFrom(List<Map<Object, Values>> states) {
        isReachable = !states.isEmpty();
        current = new HashMap<>();
        states.forEach(current::putAll); // collects the keys that any of the states has set
        for (Map<Object, Values> state : states) {
            current.replaceAll((key, values) -> values.union(valueIn(state, key)));
        }
    }

    private Values valueIn(Map<Object, Values> state, Object key) {
        return state.getOrDefault(key, initial(key));
    }
}

package bench.program.shell;

import module java.base;

/** What is known of a shell at one point of a script, over all ways to get there. */
final class ShellState {

    /** The variables that a shell sets by itself. Any other one comes from the environment, or is empty. */
    private static final Pattern SET_BY_SHELL =
            Pattern.compile(
                    "\\d+|[@*#?$!_-]|(ZSH|KSH|EPOCH|HOST|FUNC)\\w*"
                            + "|BASH(?!_ENV)\\w*|(OS|MACH)TYPE|OLDPWD|S?RANDOM|SECONDS|LINENO|E?UID|PPID|SHLVL");

    private final Map<String, String> environment;

    /** By the name of a variable, or by a {@link Slot}. */
    private Map<Object, Values> known = new HashMap<>();

    private boolean isReachable = true;

    /** The states from which the script has jumped to the end of the current shell, function or iteration. */
    private Map<Jump, List<Map<Object, Values>>> jumps = new EnumMap<>(Jump.class);

    /** What is tracked besides variables. Each is empty at first. */
    enum Slot {
        FOLDER,
        STDIN,
        STDOUT,
        STDERR,
        /** What the current command substitution has printed. */
        CAPTURED,
        /** The line that has printed to the node's stdout. */
        PRINTED_AT,
        /** The line that has started Java. */
        JAVA_AT;

        static final List<Slot> STREAMS = List.of(STDIN, STDOUT, STDERR);

        /** These outlast a subshell. */
        static final List<Slot> EFFECTS = List.of(CAPTURED, PRINTED_AT, JAVA_AT);
    }

    enum Jump {
        EXIT,
        RETURN,
        CONTINUE
    }

    ShellState(Map<String, String> environment) {
        this.environment = environment;
    }

    boolean isReachable() {
        return isReachable;
    }

    Values get(Object key) {
        return known.getOrDefault(key, initial(key));
    }

    void set(Object key, Values values) {
        known.put(key, values);
    }

    Values initial(Object key) {
        if (!(key instanceof String name)) {
            return Values.EMPTY;
        }
        return SET_BY_SHELL.matcher(name).matches() ? Values.UNKNOWN : Values.of(environment.getOrDefault(name, ""));
    }

    /** Follows each alternative from the current state, and merges the results. */
    <T> void branch(Collection<T> alternatives, Consumer<T> follow) {
        Map<Object, Values> before = known;
        List<Map<Object, Values>> ends = new ArrayList<>();
        for (T alternative : alternatives) {
            merge(List.of(before));
            follow.accept(alternative);
            addTo(ends);
        }
        merge(ends);
    }

    /** Follows the body of a loop until another iteration adds no values. */
    void repeat(Runnable body) {
        Map<Object, Values> before;
        do {
            before = Map.copyOf(known);
            branch(List.<Runnable>of(() -> until(Jump.CONTINUE, body), () -> {}), Runnable::run);
        } while (!known.equals(before));
    }

    /** Without a target, as for {@code return} outside a function, a shell may go on. */
    void jump(Jump jump) {
        if (jumps.containsKey(jump)) {
            addTo(jumps.get(jump));
            isReachable = false;
        }
    }

    /** Follows commands whose end is the target of this jump. */
    void until(Jump jump, Runnable commands) {
        Map<Jump, List<Map<Object, Values>>> outer = jumps;
        List<Map<Object, Values>> ends = new ArrayList<>();
        jumps = jump == Jump.EXIT ? new EnumMap<>(Jump.class) : new EnumMap<>(outer);
        jumps.put(jump, ends);
        commands.run();
        addTo(ends);
        merge(ends);
        jumps = outer;
    }

    void inSubshell(Runnable commands) {
        Map<Object, Values> outer = new HashMap<>(known);
        until(Jump.EXIT, commands);
        Slot.EFFECTS.forEach(effect -> outer.put(effect, get(effect)));
        known = outer;
    }

    /** Another shell has only the variables that were exported, which may be any of them. */
    void inOtherShell(Runnable commands) {
        inSubshell(() -> {
            mayResetVariablesTo(Map.of());
            set("PWD", get(Slot.FOLDER));
            commands.run();
        });
    }

    /** Follows commands whose assignments may end with them, as those to a function's local variables do. */
    void withLocalVariables(Runnable commands) {
        Map<Object, Values> outer = Map.copyOf(known);
        commands.run();
        mayResetVariablesTo(outer);
    }

    /** Follows commands, and then puts these variables or slots back. */
    void restoring(List<?> keys, Runnable commands) {
        Map<Object, Values> saved = new HashMap<>();
        keys.forEach(key -> saved.put(key, get(key)));
        commands.run();
        known.putAll(saved);
    }

    private void mayResetVariablesTo(Map<Object, Values> earlier) {
        known.replaceAll((key, now) -> key instanceof Slot ? now : now.or(earlier.getOrDefault(key, initial(key))));
    }

    private void addTo(List<Map<Object, Values>> states) {
        if (isReachable) {
            states.add(Map.copyOf(known));
        }
    }

    private void merge(List<Map<Object, Values>> states) {
        isReachable = !states.isEmpty();
        known = new HashMap<>();
        states.forEach(known::putAll);
        for (Map<Object, Values> state : states) {
            known.replaceAll((key, values) -> values.or(state.getOrDefault(key, initial(key))));
        }
    }
}

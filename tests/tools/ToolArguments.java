import module java.base;

/** The command line of a tool. Take its options first, then its leading number, and then the rest. */
final class ToolArguments {

    private final List<String> rest;

    ToolArguments(String... args) {
        rest = new ArrayList<>(List.of(args));
    }

    int takeOption(String flag, int defaultValue) {
        int index = rest.indexOf(flag);
        if (index < 0) {
            return defaultValue;
        }
        rest.remove(index);
        return takeNumberAt(index).orElseThrow(() -> new IllegalArgumentException(flag + " needs a positive number"));
    }

    boolean takeSwitch(String flag) {
        return rest.remove(flag);
    }

    OptionalInt takeNumber() {
        return takeNumberAt(0);
    }

    List<String> restOr(List<String> defaults) {
        return rest.isEmpty() ? defaults : List.copyOf(rest);
    }

    private OptionalInt takeNumberAt(int index) {
        boolean isNumber = index < rest.size() && rest.get(index).matches("[1-9]\\d*");
        return isNumber ? OptionalInt.of(Integer.parseInt(rest.remove(index))) : OptionalInt.empty();
    }
}

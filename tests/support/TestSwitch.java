import module java.base;

/** The environment variables that turn a mode of the tests on. */
enum TestSwitch {

    /** Tests write their files of expected results instead of comparing with them. */
    REWRITE,

    /** A test that is skipped for a missing tool fails the run. */
    REQUIRE_TOOLS;

    boolean isOn() {
        return isOn(System.getenv());
    }

    /** Whether this JVM is a tool that has got the switch through {@link #keepFromTests}. */
    boolean isOnForTool() {
        return Boolean.getBoolean(name());
    }

    /** Turns the variable into a property of a tool's JVM, so that no test which the tool starts inherits it. */
    void keepFromTests(ProcessBuilder java) {
        java.command().add(1, "-D" + name() + "=" + isOn(java.environment()));
        java.environment().remove(name());
    }

    boolean isOn(Map<String, String> environment) {
        String value = environment.getOrDefault(name(), "");
        return switch (value) {
            case "1" -> true;
            case "0", "" -> false;
            default -> throw new IllegalArgumentException(name() + " must be 1 or 0, but is '" + value + "'");
        };
    }
}

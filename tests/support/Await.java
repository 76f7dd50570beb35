import module java.base;

/** The one way in which tests wait for something that happens in real time. */
final class Await {

    /** Generous, because the machine may be busy. Only a failing test waits this long. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The pause between two looks doubles up to the maximum, because some looks start a process. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

    private static final Duration MAX_PAUSE = Duration.ofMillis(200);

    private Await() {}

    /** Returns as soon as the condition holds, and fails the test if it never does. */
    static void until(String description, Callable<Boolean> condition) {
        until(() -> description, condition);
    }

    /** Like the other method, with a description that is only written after a failure. */
    static void until(Supplier<String> description, Callable<Boolean> condition) {
        long startNanos = System.nanoTime();
        Duration pause = FIRST_PAUSE;
        try {
            while (!condition.call()) {
                if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                    throw new AssertionError("Waited in vain until " + description.get());
                }
                Thread.sleep(pause);
                pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
            }
        } catch (Exception e) {
            throw new AssertionError("Could not wait until " + description.get(), e);
        }
    }
}

package bench.program;

import module java.base;

/**
 * Remembers build results in memory, so that the tests of one command can share them.
 *
 * <p>Even a build with nothing to do takes time. Go needs a fifth of a second to find that a binary is up to date, and
 * {@code maelstrom scorecard} would ask Go three times for each level.
 */
public interface BuildMemo {

    /** Remembers nothing. For commands during which the user may edit a source, as with {@code --watch}. */
    BuildMemo NONE =
            new BuildMemo() {
                @Override
                public <T> T get(List<?> inputs, Class<T> type, Supplier<T> build) {
                    return build.get();
                }
            };

    /**
     * Returns the remembered result of this type for these inputs, or else runs the build. A build that throws is not
     * remembered.
     */
    <T> T get(List<?> inputs, Class<T> type, Supplier<T> build);

    /** Returns a memo that assumes that no source changes. Threads that need the same build wait for the first. */
    static BuildMemo ofFixedSources() {
        // Each reference holds null until its build has succeeded, and also serves as the lock for that build.
        Map<List<?>, AtomicReference<Object>> results = new ConcurrentHashMap<>();
        return new BuildMemo() {
            @Override
            public <T> T get(List<?> inputs, Class<T> type, Supplier<T> build) {
                AtomicReference<Object> result =
                        results.computeIfAbsent(List.of(type, inputs), _ -> new AtomicReference<>());
                synchronized (result) {
                    if (result.get() == null) {
                        result.set(build.get());
                    }
                    return type.cast(result.get());
                }
            }
        };
    }
}

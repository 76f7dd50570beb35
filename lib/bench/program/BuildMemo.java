package bench.program;

import module java.base;

/**
 * Lets the tests of one command share their builds. Go takes a fifth of a second to find that a binary is up to date,
 * and a scorecard would ask it three times for each level.
 */
public interface BuildMemo {
    /** For commands during which a source may be edited, as with {@code --watch}. */
    BuildMemo NONE =
            new BuildMemo() {
                @Override
                public <T> T get(List<?> inputs, Class<T> type, Supplier<T> build) {
                    return build.get();
                }
            };

    /** Builds, unless a result of this type is remembered for the same inputs. A failure is not remembered. */
    <T> T get(List<?> inputs, Class<T> type, Supplier<T> build);

    /** A memo that assumes that no source changes. A thread waits if another one is making the same build. */
    static BuildMemo ofFixedSources() {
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

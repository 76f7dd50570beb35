package bench.workload;

import module java.base;

/** Maelstrom's grow-only set, {@code g-set}. Its final reads are not flagged as final. */
public final class GSet extends SetWorkload {

    public GSet(Settings settings) {
        super(settings, "add", "element", "value");
    }

    @Override
    public Generator finalGenerator() {
        return Generator.deal(settings.concurrency(), List.of(new Invocation("read", null)));
    }

    /** As in Maelstrom, even after a definite error the outcome of an operation counts as unknown. */
    @Override
    public boolean failsOn(String f, boolean definite) {
        return false;
    }
}

//JAVA 25+
//SOURCES ../../bench/spec/WorkloadSpec.java ../../bench/spec/LinearizableSpec.java

import module java.base;
import bench.spec.LinearizableSpec;

/** Each key is a lock. Its state is the name of its holder, or FREE. */
class LockWorkload implements LinearizableSpec<String> {
    record Acquire(long key, String owner) {}
    record AcquireOk(boolean granted) {}
    record Release(long key, String owner) {}
    record ReleaseOk() {}

    static final String FREE = "free";

    public Record request(Client client) {
        long key = client.key();
        return client.oneOf(List.of(new Acquire(key, client.name()), new Release(key, client.name())));
    }

    public String initial() {
        return FREE;
    }

    public Step<String> step(String holder, Record request) {
        return switch (request) {
            case Acquire(_, String owner) when holder.equals(FREE) -> new Step<>(owner, new AcquireOk(true));
            case Acquire _ -> new Step<>(holder, new AcquireOk(false));
            case Release(_, String owner) when holder.equals(owner) -> new Step<>(FREE, new ReleaseOk());
            default -> null; // a release by anybody else must get an error
        };
    }
}

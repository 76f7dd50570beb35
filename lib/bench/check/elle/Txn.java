package bench.check.elle;

import module java.base;
import bench.check.Phrases;
import bench.check.Violation.Clients;
import bench.history.History;
import bench.history.Op;

/**
 * One transaction of a history, numbered in the order in which they began. Its completion is the invocation if it never
 * ended, and its steps are those of the reply if it is OK, otherwise those that were asked.
 */
record Txn(int id, Op invocation, Op completion, List<Mop> asked, List<Mop> mops) {

    /** All transactions of a history, including failed ones and those whose outcome is unknown. */
    static List<Txn> of(History history) {
        List<Txn> txns = new ArrayList<>();
        history.invocations().forEach(invocation -> {
            Op completion = history.completionOf(invocation);
            List<Mop> asked = Mop.all(invocation.value());
            List<Mop> mops = completion.isOk() ? Mop.all(completion.value()) : asked;
            txns.add(new Txn(txns.size(), invocation, completion, asked, mops));
        });
        return txns;
    }

    boolean isOk() {
        return completion.isOk();
    }

    boolean isFail() {
        return completion.isFail();
    }

    /** Whether it happened or may have happened. */
    boolean isPossible() {
        return !isFail();
    }

    boolean precedes(Txn other) {
        return completion.index() < other.invocation.index();
    }

    /** Its writes or appends, in their order. */
    Stream<Mop> writes() {
        return mops.stream().filter(mop -> !mop.isRead());
    }

    /** What it saw of others: the first value read of each key, unless it wrote to that key before. */
    Map<Object, Object> externalReads() {
        Map<Object, Object> reads = new LinkedHashMap<>();
        Set<Object> touched = new HashSet<>();
        for (Mop mop : mops) {
            if (touched.add(mop.key()) && mop.isRead()) {
                reads.put(mop.key(), mop.value());
            }
        }
        return reads;
    }

    /** What others may see of it: the last value written to each key. */
    Map<Object, Object> externalWrites() {
        Map<Object, Object> writes = new LinkedHashMap<>();
        for (Mop mop : mops) {
            if (!mop.isRead()) {
                writes.put(mop.key(), mop.value());
            }
        }
        return writes;
    }

    /** Transactions of one history are equal if their numbers are; this is faster than comparing their steps. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Txn txn && txn.id == id;
    }

    @Override
    public int hashCode() {
        return id;
    }

    static String brief(List<Mop> steps) {
        return Phrases.brief(steps.stream().map(Mop::toList).toList());
    }

    /** One line for people, such as {@code n1's client at 1.2 s: [["r",5,null],["w",5,1]]}. */
    String describe(Clients clients) {
        String failure = isFail() ? ", which failed" : ", whose outcome is unknown";
        return clients.at(invocation) + ": " + brief(mops) + (isOk() ? "" : failure);
    }

    /** A value of a key. Each is written or appended at most once, so it names what was there from then on. */
    record Version(Object key, Object value) {
    }
}

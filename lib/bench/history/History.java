package bench.history;

import module java.base;
import bench.history.format.Edn;

/** All operations of one test in the order in which they happened, with each invocation paired with its completion. */
public final class History {

    private final List<Op> ops;
    private final List<Op> clientOps = new ArrayList<>();
    private final List<Op> invocations = new ArrayList<>();
    /** For each operation that has begun and ended, the position of the other of the two; otherwise its own. */
    private final int[] partner;

    /** Takes operations whose indices are their positions. Invocations without a completion are allowed. */
    public History(List<Op> ops) {
        this.ops = List.copyOf(ops);
        this.partner = new int[ops.size()];
        Map<Integer, Integer> open = new HashMap<>();
        for (int i = 0; i < partner.length; i++) {
            Op op = this.ops.get(i);
            partner[i] = i;
            if (op.index() != i) {
                throw new IllegalArgumentException("operation " + op.index() + " stands at position " + i);
            }
            if (op.isClient()) {
                clientOps.add(op);
            }
            if (op.isClient() && op.isInvoke()) {
                invocations.add(op);
                open.put(op.process(), i);
            } else if (op.isClient()) {
                Integer invocation = open.remove(op.process());
                if (invocation == null) {
                    throw new IllegalArgumentException("completed without an invocation: " + Edn.write(op));
                }
                partner[i] = invocation;
                partner[invocation] = i;
            }
        }
    }

    public List<Op> ops() {
        return ops;
    }

    /** The operations of clients, without those of the nemesis. */
    public Stream<Op> clientOps() {
        return clientOps.stream();
    }

    /** The faults that began, once for each beginning. */
    public Stream<FaultType> faults() {
        return ops.stream().filter(op -> !op.isClient()).flatMap(op -> op.fault().stream())
                .filter(Event.Fault::begins).map(Event.Fault::type);
    }

    public Stream<Op> invocations() {
        return invocations.stream();
    }

    /** How an operation ended; its invocation if the test ended first. */
    public Op completionOf(Op op) {
        return op.isInvoke() ? ops.get(partner[op.index()]) : op;
    }

    /** How an operation began. */
    public Op invocationOf(Op op) {
        return op.isInvoke() ? op : ops.get(partner[op.index()]);
    }

    /** Collects operations as they happen, and numbers them. */
    public static final class Recorder {

        private final List<Op> ops = new ArrayList<>();
        private History latest = new History(List.of());

        public Op get(int index) {
            return ops.get(index);
        }

        public Op last() {
            return ops.getLast();
        }

        /** Returns the latest operation that is not one of the nemesis. */
        public Op lastOfClient() {
            return ops.reversed().stream().filter(Op::isClient).findFirst().orElseThrow();
        }

        /** Appends an operation, and returns it with its index. */
        public Op add(long time, Op.Type type, int process, String f, Object value, OpError error,
                      List<String> flags) {
            Op op = new Op(ops.size(), time, type, process, f, value, error, flags);
            ops.add(op);
            return op;
        }

        public int size() {
            return ops.size();
        }

        public History history() {
            latest = latest.ops.size() == ops.size() ? latest : new History(ops);
            return latest;
        }
    }
}

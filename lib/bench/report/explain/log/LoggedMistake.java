package bench.report.explain.log;

import module java.base;
import bench.base.text.Nouns;
import bench.node.stack.Frame;

/** One mistake that nodes have logged, however often. The details are those of its first occurrence. */
public final class LoggedMistake {

    /** What Python, Java, Rust, Ruby and OCaml print when an exception ends a thread. */
    private static final Pattern THREAD_ENDS = Pattern.compile(
            "Exception in thread |thread '.*' .*panicked at |terminated with exception|killed on uncaught exception");

    public enum Kind {
        EXCEPTION,
        /** Java that does not fit the helper. The log says what to write instead. */
        MISUSE,
        /** A handler did not catch the timeout of its own request. During a fault, that can be correct. */
        UNCAUGHT_TIMEOUT,
        /** A message had no handler that fits, or its handler gave no reply. */
        UNHANDLED
    }

    private final Kind kind;
    private final long nanos;
    private final UnaryOperator<String> title;
    private final SequencedSet<String> nodes = new LinkedHashSet<>();
    private final StringBuilder trace = new StringBuilder();
    private final List<String> details = new ArrayList<>();
    private Duration timeout = Duration.ZERO;
    private int count;

    /** @param title makes the first line from the names of the nodes */
    LoggedMistake(Kind kind, long nanos, UnaryOperator<String> title) {
        this.kind = kind;
        this.nanos = nanos;
        this.title = title;
    }

    void occurredOn(String node) {
        nodes.add(node);
        count++;
    }

    void addToTrace(String line) {
        trace.append(line).append('\n');
    }

    void addDetail(String line) {
        details.add(line);
    }

    void timedOutAfter(Duration waited) {
        timeout = waited;
    }

    /** The lines that follow {@link #describe}. */
    public List<String> details() {
        return List.copyOf(details);
    }

    /** How long the request of an uncaught timeout waited; zero for other kinds. */
    public Duration timeout() {
        return timeout;
    }

    public Kind kind() {
        return kind;
    }

    public long nanos() {
        return nanos;
    }

    public String firstNode() {
        return nodes.getFirst();
    }

    public int count() {
        return count;
    }

    /** Such as {@code n0 and 4 more logged: KeyError: 'n3'}. */
    public String describe() {
        return title.apply(Nouns.list(List.copyOf(nodes), 1));
    }

    /** The lines that its stack trace names, innermost first. */
    public List<Frame> stack() {
        return SourceLocation.stackIn(trace.toString());
    }

    public boolean endedThread() {
        return THREAD_ENDS.matcher(trace).find();
    }
}

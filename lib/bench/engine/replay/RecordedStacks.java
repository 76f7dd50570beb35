package bench.engine.replay;

import module java.base;
import bench.finding.Frame;
import bench.finding.NodeError;
import bench.history.Cause;
import bench.history.Event;
import bench.net.StdoutLine;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Stall;
import bench.node.stack.ThreadState;

/**
 * Holds what a replay has recorded about its nodes: the stack trace of each message that they sent, their turns, the
 * stalls of their threads, and where their threads were at the end.
 *
 * <p>A node reports a stack when it writes to stdout, before the line has a message id. So stacks are stored by the
 * message's content, and {@link #takeWriteOf} matches them with the messages of the original run's journal.
 *
 * <p>Nodes report from their own threads, so this class is thread-safe.
 */
public final class RecordedStacks {

    // These fields are guarded by this object's lock.

    /** The writes of all messages with the same content, in the order in which they were made. */
    private final Map<Content, Deque<Write>> writes = new HashMap<>();

    /** By node and by the text of a node error, the stack of the node's first line that could cause that error. */
    private final Map<String, Map<String, List<Frame>>> stacksByError = new HashMap<>();

    /** The ids of the messages that the replay has repeated. The stacks of other messages may be wrong. */
    private final Set<Long> confirmedMessages = new HashSet<>();

    private final Map<String, List<ThreadState>> threadsAtEnd = new TreeMap<>();
    private final List<Turn> turns = new ArrayList<>();

    // These fields need no lock.

    /** By node, the recorder of its current turn. A node that is between turns has no entry. */
    private final Map<String, TurnRecorder> recorders = new ConcurrentHashMap<>();

    private final List<Stall> stalls = new CopyOnWriteArrayList<>();
    private volatile boolean readsStdinInOwnLoop;

    /** What a line on stdout and a message in the journal have in common. */
    private record Content(String src, String dest, String body) {}

    /**
     * Where in its code a node has written a message.
     *
     * @param stack  the stack of the writing thread, followed by that of the code which gave the thread its work
     * @param wokeAt where that thread last waited, or where its timer was set; empty if the node does not report it
     */
    public record Write(List<Frame> stack, List<Frame> wokeAt) {
        private static final Write UNKNOWN = new Write(List.of(), List.of());
    }

    /** Returns a listener for one start of a node. A node that restarts needs a new listener. */
    public StackListener listener(String node) {
        return new NodeListener(node);
    }

    private synchronized void addLine(String node, StdoutLine line, Write write) {
        // A well-formed line can still be refused, if its destination does not exist.
        boolean isWellFormed = line.mistake() == null;
        NodeError possibleError = isWellFormed ? NodeError.Type.UNKNOWN_DEST.with(line.dest()) : line.mistake();
        stacksByError.computeIfAbsent(node, _ -> new HashMap<>()).putIfAbsent(possibleError.toString(), write.stack);

        if (isWellFormed) {
            Content content = new Content(line.src(), line.dest(), line.body().text());
            writes.computeIfAbsent(content, _ -> new ArrayDeque<>()).add(write);
        }
    }

    /**
     * Removes and returns the stacks of a message. They are empty if the replay has not repeated the message. Messages
     * with equal content must be asked for in the order of the journal.
     */
    public synchronized Write takeWriteOf(Event.Send send) {
        Deque<Write> sameContent = writes.get(new Content(send.claimedSrc(), send.dest(), send.body().text()));
        if (sameContent == null || sameContent.isEmpty() || !confirmedMessages.contains(send.id())) {
            return Write.UNKNOWN;
        }
        return sameContent.remove();
    }

    /**
     * Returns the stack of the invalid line after which a node's output was no longer read, or an empty list.
     *
     * @param why the text of the node error, as the journal has it
     */
    public synchronized List<Frame> stackOfRefusedLine(String node, String why) {
        return stacksByError.getOrDefault(node, Map.of()).getOrDefault(why, List.of());
    }

    /**
     * Marks the messages with these ids as repeated by the replay, so that {@link #takeWriteOf} returns their stacks.
     */
    public synchronized void confirm(Set<Long> ids) {
        confirmedMessages.addAll(ids);
    }

    /** Returns, by node, where its threads were when the node was last killed. */
    public synchronized Map<String, List<ThreadState>> threads() {
        return new TreeMap<>(threadsAtEnd);
    }

    /** Drops the threads of a node whose replay does not show the end of the original run. */
    public synchronized void forgetThreads(String node) {
        threadsAtEnd.remove(node);
    }

    /** Sends the lines that a node executes to this recorder, until the turn ends. */
    void beginTurn(String node, TurnRecorder recorder) {
        recorders.put(node, recorder);
    }

    /** Returns the recorder of a node's current turn, or empty between its turns. */
    Optional<TurnRecorder> recorder(String node) {
        return Optional.ofNullable(recorders.get(node));
    }

    /**
     * Ends a node's current turn.
     *
     * @param turn the turn to keep; empty if there was none, or if the node has diverged from the original run
     */
    synchronized void endTurn(String node, Optional<Turn> turn) {
        recorders.remove(node);
        turn.ifPresent(turns::add);
    }

    /** Returns the turns of all nodes, in the order of time, and at equal times in that of the nodes' names. */
    public synchronized List<Turn> turns() {
        return turns.stream().sorted(Comparator.comparingLong(Turn::nanos).thenComparing(Turn::node)).toList();
    }

    /** Returns the stalls that the simulator has injected into the nodes' threads, in the order of time. */
    public List<Stall> stalls() {
        return stalls.stream().sorted(Comparator.comparingLong(Stall::beginNanos)).toList();
    }

    /** Drops the stalls of a node whose replay has diverged from the original run. */
    void forgetStalls(String node) {
        stalls.removeIf(stall -> stall.node().equals(node));
    }

    /** Whether an in-process node reads stdin in a loop of its own, instead of leaving that to the helper library. */
    public boolean readsStdinInOwnLoop() {
        return readsStdinInOwnLoop;
    }

    /** Receives the reports of one start of a node, and assembles its writes to stdout into lines. */
    private final class NodeListener implements StackListener {

        private final String node;
        private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
        private List<Frame> wokeAt = List.of();

        /** The write that began the partial line. A line that takes several writes gets the stack of the first. */
        private Write firstWrite = Write.UNKNOWN;

        NodeListener(String node) {
            this.node = node;
        }

        @Override
        public void wokeAt(List<Frame> stack) {
            wokeAt = stack;
        }

        @Override
        public void wrote(byte[] bytes, List<Frame> stack, List<Frame> origin) {
            for (byte next : bytes) {
                if (partialLine.size() == 0) {
                    firstWrite = new Write(Stream.concat(stack.stream(), origin.stream()).toList(), wokeAt);
                }
                if (next == '\n') {
                    addLine(node, StdoutLine.parse(partialLine.toString(StandardCharsets.UTF_8)), firstWrite);
                    partialLine.reset();
                } else {
                    partialLine.write(next);
                }
            }
        }

        @Override
        public void readsInOwnLoop() {
            readsStdinInOwnLoop = true;
        }

        @Override
        public LineListener lines() {
            TurnRecorder recorder = recorders.get(node);
            return recorder != null ? recorder : LineListener.NONE;
        }

        @Override
        public Cause cause() {
            return recorder(node).map(TurnRecorder::cause).orElse(Cause.UNKNOWN);
        }

        @Override
        public void stalled(Stall stall) {
            stalls.add(stall);
            recorder(node).ifPresent(recorder -> recorder.noteEndOf(stall));
        }

        @Override
        public void threadsAtEnd(List<ThreadState> states) {
            synchronized (RecordedStacks.this) {
                threadsAtEnd.put(node, states);
            }
        }
    }
}

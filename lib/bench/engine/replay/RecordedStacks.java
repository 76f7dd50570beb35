package bench.engine.replay;

import module java.base;
import bench.finding.Frame;
import bench.finding.NodeError.Type;
import bench.history.Cause;
import bench.history.Event;
import bench.net.StdoutLine;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Stall;
import bench.node.stack.ThreadState;

/** Collects the stacks and turns of the nodes of one run, and matches them with the messages of its journal. */
public final class RecordedStacks {

    private final Map<Content, Deque<Write>> stacks = new HashMap<>();
    private final Map<String, List<ThreadState>> threads = new TreeMap<>();

    /** By node, the stack of the first line for each reason for which the network may refuse a line. */
    private final Map<String, Map<String, List<Frame>>> firstLines = new HashMap<>();

    private final Set<Long> confirmed = new HashSet<>();
    private final List<Turn> turns = new ArrayList<>();
    private final Map<String, TurnRecorder> recorders = new ConcurrentHashMap<>();
    private final List<Stall> stalls = new CopyOnWriteArrayList<>();
    private volatile boolean hasOwnLoop;

    /** What a line on stdout and a message in the journal have in common. */
    private record Content(String src, String dest, String body) {}

    /**
     * What a node has reported with a message.
     *
     * @param stack  that of the write, followed by its origin
     * @param wokeAt see {@link StackListener#wokeAt}
     */
    public record Write(List<Frame> stack, List<Frame> wokeAt) {
        private static final Write UNKNOWN = new Write(List.of(), List.of());
    }

    /** The listener for one start of a node. */
    public StackListener listener(String node) {
        return new StackListener() {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream();
            private List<Frame> wokeAt = List.of();
            private Write first = Write.UNKNOWN;

            @Override
            public void wokeAt(List<Frame> stack) {
                wokeAt = stack;
            }

            @Override
            public void wrote(byte[] bytes, List<Frame> stack, List<Frame> origin) {
                for (byte next : bytes) {
                    if (line.size() == 0) {
                        first = new Write(Stream.concat(stack.stream(), origin.stream()).toList(), wokeAt);
                    }
                    if (next == '\n') {
                        add(node, StdoutLine.parse(line.toString(StandardCharsets.UTF_8)), first);
                        line.reset();
                    } else {
                        line.write(next);
                    }
                }
            }

            @Override
            public void readsInOwnLoop() {
                hasOwnLoop = true;
            }

            @Override
            public LineListener lines() {
                return recorders.get(node) instanceof LineListener recorder ? recorder : LineListener.NONE;
            }

            @Override
            public Cause cause() {
                return recorder(node).map(TurnRecorder::cause).orElse(Cause.UNKNOWN);
            }

            @Override
            public void stalled(Stall stall) {
                stalls.add(stall);
            }

            @Override
            public void threadsAtEnd(List<ThreadState> states) {
                synchronized (RecordedStacks.this) {
                    threads.put(node, states);
                }
            }
        };
    }

    private synchronized void add(String node, StdoutLine line, Write write) {
        firstLines
                .computeIfAbsent(node, _ -> new HashMap<>())
                .putIfAbsent(
                        (line.mistake() != null ? line.mistake() : Type.UNKNOWN_DEST.with(line.dest())).toString(),
                        write.stack);
        if (line.mistake() == null) {
            stacks.computeIfAbsent(new Content(line.src(), line.dest(), line.body().text()), _ -> new ArrayDeque<>())
                    .add(write);
        }
    }

    /** Removes and returns the stacks of a message. Equal messages must be asked for in the order of the journal. */
    public synchronized Write take(Event.Send send) {
        Deque<Write> equal = stacks.get(new Content(send.claimedSrc(), send.dest(), send.body()));
        return equal == null || equal.isEmpty() || !confirmed.contains(send.id()) ? Write.UNKNOWN : equal.remove();
    }

    /** The stack of the line that made a node deaf for this reason; empty if none was reported. */
    public synchronized List<Frame> ofRefusedLine(String node, String why) {
        return firstLines.getOrDefault(node, Map.of()).getOrDefault(why, List.of());
    }

    /** Lets the stacks of these messages count, because a replay has repeated them. */
    public synchronized void confirm(Set<Long> ids) {
        confirmed.addAll(ids);
    }

    /** Drops the threads of a node whose replay does not show the end of the run. */
    public synchronized void forgetThreads(String node) {
        threads.remove(node);
    }

    /** The threads of each node when it was last killed. */
    public synchronized Map<String, List<ThreadState>> threads() {
        return new TreeMap<>(threads);
    }

    /** Makes this the recorder of a node's lines. */
    void beginTurn(String node, TurnRecorder recorder) {
        recorders.put(node, recorder);
    }

    /** Empty between the turns of the node. */
    Optional<TurnRecorder> recorder(String node) {
        return Optional.ofNullable(recorders.get(node));
    }

    /** @param turn empty if it has differed from the original run */
    synchronized void endTurn(String node, Optional<Turn> turn) {
        recorders.remove(node);
        turn.ifPresent(turns::add);
    }

    /** In the order of time. */
    public synchronized List<Turn> turns() {
        return List.copyOf(turns);
    }

    /** Drops the stalls of a node whose replay has differed. */
    void forgetStalls(String node) {
        stalls.removeIf(stall -> stall.node().equals(node));
    }

    public boolean hasOwnLoop() {
        return hasOwnLoop;
    }

    public List<Stall> stalls() {
        return List.copyOf(stalls);
    }
}

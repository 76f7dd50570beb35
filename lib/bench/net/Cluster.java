package bench.net;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Node.Load;

/**
 * The nodes of a test. As in Maelstrom, a node that prints a line that is not a message, or sends a message to nobody,
 * goes deaf: its output is never read again, and the test goes on without it.
 */
public final class Cluster {

    private final EventLoop loop;
    private final Network network;
    private final Node.Launcher launcher;
    private final Journal journal;
    private final Consumer<Finding> warnings;
    private final BiConsumer<String, NodeError> overloads;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Set<String> deaf = new LinkedHashSet<>();
    private final Map<String, Long> upSince = new LinkedHashMap<>();
    private final Map<String, Long> lastSpoke = new HashMap<>();
    private final boolean trustsSrc;
    private final Overload overload = new Overload();

    /**
     * Warns at once when a node goes deaf. If more messages are in flight than fit in memory, it says whose fault that
     * is, and messages sent then are lost.
     *
     * @param trustsSrc whether a message belongs to the src that it names, as in Maelstrom. Otherwise it belongs to the
     *                  node that has printed it, so that partitions drop it and it is counted
     */
    public Cluster(EventLoop loop, Network network, Node.Launcher launcher, Journal journal,
                   Consumer<Finding> warnings, BiConsumer<String, NodeError> overloads, boolean trustsSrc) {
        this.loop = loop;
        this.network = network;
        this.launcher = launcher;
        this.journal = journal;
        this.warnings = warnings;
        this.overloads = overloads;
        this.trustsSrc = trustsSrc;
    }

    /** Starts a node, for the first time or after {@link #kill}. */
    public void start(String id) {
        deaf.remove(id);
        note(id, Event.State.STARTED, null);
        network.silence(id); // a node may speak before its launch returns
        Node[] self = new Node[1];
        self[0] = launcher.launch(id, line -> {
            if (!deaf.contains(id) && nodes.get(id) == self[0]) {
                hear(id, line);
            }
        });
        network.add(id, self[0]);
        nodes.put(id, self[0]);
        upSince.put(id, loop.now());
    }

    /** Kills a node without warning, if it runs. Messages to it are lost. */
    public void kill(String id) {
        if (nodes.containsKey(id)) {
            nodes.remove(id).kill();
            upSince.remove(id);
            note(id, Event.State.KILLED, null);
            network.silence(id);
        }
    }

    /** Pauses a node, if it runs. Messages to it wait. */
    public void pause(String id) {
        if (nodes.containsKey(id)) {
            nodes.get(id).pause();
            upSince.remove(id);
            note(id, Event.State.PAUSED, null);
        }
    }

    public void resume(String id) {
        if (nodes.containsKey(id)) {
            note(id, Event.State.RESUMED, null);
            nodes.get(id).resume();
            upSince.put(id, loop.now());
        }
    }

    /** Makes a node's clock leap ahead and run at another rate, if the node runs: see {@link Node#skew}. */
    public void skew(String id, long leapNanos, int percent) {
        if (nodes.containsKey(id)) {
            nodes.get(id).skew(leapNanos, percent);
        }
    }

    public boolean isDeaf(String id) {
        return deaf.contains(id);
    }

    /** Whether a node has run, and has not been deaf, ever since then. If so, its silence is its own fault. */
    public boolean hasBeenUpSince(String id, long nanos) {
        return !deaf.contains(id) && upSince.getOrDefault(id, Long.MAX_VALUE) <= nanos
                && nodes.get(id).exit().isEmpty();
    }

    /** The node that runs under this name now: a new one after each restart, or null while it is killed. */
    public Node node(String id) {
        return nodes.get(id);
    }

    /** Ends the input of all nodes, and waits until they end by themselves. Returns those that do not so in time. */
    public List<String> letEnd(Duration patience) {
        Map<String, CompletableFuture<?>> ends = new LinkedHashMap<>();
        nodes.forEach((id, node) -> ends.put(id, node.endInput()));
        CompletableFuture.allOf(ends.values().toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS).join();
        return ends.keySet().stream().filter(id -> !ends.get(id).isDone()).toList();
    }

    public void killAll() {
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }

    /** The nodes that ended by themselves, and how they ended. */
    public Map<String, NodeError> crashes() {
        Map<String, NodeError> crashes = new LinkedHashMap<>();
        nodes.forEach((id, node) -> node.exit().ifPresent(exit -> crashes.put(id, Type.EXITED.with(exit))));
        return crashes;
    }

    private void note(String node, Event.State state, String why) {
        journal.record(loop.now(), new Event.NodeChange(node, state, why));
    }

    private void hear(String id, StdoutLine line) {
        lastSpoke.put(id, loop.now());
        NodeError mistake = line.mistake() != null ? line.mistake() : send(id, line);
        if (mistake != null) {
            deaf.add(id);
            if (nodes.containsKey(id)) { // otherwise it printed before its launch returned
                nodes.get(id).ignore();
            }
            note(id, Event.State.DEAF, mistake.toString());
            boolean namesClient = line.mistake() == null
                    && Message.isClient(network.canonical(line.src()) == null ? line.src() : line.dest());
            warnings.accept(Finding.of(Code.DEAF_NODE).at(id, loop.now())
                    .with(new Detail.Deafness(mistake, namesClient)).with("mistake", mistake)
                    .with("line", abbreviate(line.text())));
        }
    }

    /** Sends a message; returns null, or the reason why it cannot be sent. */
    private NodeError send(String id, StdoutLine line) {
        String src = network.canonical(line.src());
        String dest = network.canonical(line.dest());
        if (src == null) {
            return Type.UNKNOWN_SRC.with(line.src());
        }
        if (dest == null) {
            return network.whyDeparted(line.dest(), line.body().json()).orElse(Type.UNKNOWN_DEST).with(line.dest());
        }
        if (!overload.isCausedBy(line)) {
            network.send(trustsSrc ? src : id, dest, line.body(), src,
                    nodes.get(id) instanceof Node node ? node.attribution() : Attribution.of(Cause.START));
        }
        return null;
    }

    private static String abbreviate(String line) {
        return line.length() <= 500 ? line : line.substring(0, 500) + "… (" + line.length() + " characters)";
    }

    /** Notices when the messages of a test no longer fit in memory, and finds the node that causes it. */
    private final class Overload {

        /** If a node leaves such a share of all messages unread, and has been silent for so long, it does not read. */
        private static final double MOST_OF_ALL = 0.9;
        private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

        private static final long MEGA = 1_000_000;

        /** Histories and services keep what nodes tell them. A list of numbers takes eight times as much there. */
        private static final long MOST_KEPT_CHARACTERS = Runtime.getRuntime().maxMemory() / 10;

        private long keptCharacters;

        /** Whether a node sends one more message than fits in memory; if so, tells whose fault that is. */
        boolean isCausedBy(StdoutLine line) {
            if (load().isTooMuch()) {
                tellCause();
                return true;
            }
            if (!nodes.containsKey(line.dest())) { // clients and services may keep it until the end of the test
                keptCharacters += line.text().length();
            }
            if (keptCharacters > MOST_KEPT_CHARACTERS) {
                overloads.accept(line.src(), Type.TOO_MUCH_KEPT.with(keptCharacters / MEGA));
            }
            return keptCharacters > MOST_KEPT_CHARACTERS;
        }

        private Load load() {
            Load load = network.load();
            for (Node node : nodes.values()) { // for each message, and a stream would take longer than the sum
                load = load.plus(node.backlog());
            }
            return load;
        }

        /** It is the node that has sent most of the messages in flight, or the node that does not read most of them. */
        private void tellCause() {
            String slowest = mostOf(nodes.keySet().stream(), id -> nodes.get(id).backlog().messages());
            long unread = nodes.get(slowest).backlog().messages();
            String busiest = mostOf(inFlight().map(this::sender).distinct(), this::sentBy);
            boolean isSilent = loop.now() - lastSpoke.getOrDefault(slowest, 0L) > SILENCE_NANOS;
            if (isSilent && unread > MOST_OF_ALL * load().messages() && !slowest.equals(busiest)) {
                overloads.accept(slowest, Type.UNREAD_MESSAGES.with(unread));
                return;
            }
            overloads.accept(busiest, load().areMany() ? Type.MANY_IN_FLIGHT.with(sentBy(busiest))
                    : Type.MUCH_IN_FLIGHT.with(load().characters() / MEGA));
        }

        private static String mostOf(Stream<String> ids, ToLongFunction<String> measure) {
            return ids.max(Comparator.comparingLong(measure)).orElseThrow();
        }

        private long sentBy(String id) {
            return inFlight().filter(message -> sender(message).equals(id)).count();
        }

        /** The sender; for a service, the node that has asked it. */
        private String sender(Message message) {
            boolean isOfService = !nodes.containsKey(message.src()) && !Message.isClient(message.src());
            return isOfService ? message.dest() : message.src();
        }

        private Stream<Message> inFlight() {
            return Stream.concat(network.waiting(), nodes.values().stream().flatMap(Node::unread));
        }
    }
}

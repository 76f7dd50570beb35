package bench.engine.jepsen;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.FaultType.Property;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.net.StdoutLine;
import bench.run.TestOptions;
import bench.scenario.Steps;
import bench.workload.Settings;
import org.fressian.FressianReader;
import org.fressian.handlers.ILookup;
import org.fressian.handlers.ReadHandler;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reconstructs the journal of a run of the real Maelstrom from its store: the history, Maelstrom's own journal of the
 * network, and the deaf nodes of its log. The journal of the network does not record losses, so a message that never
 * arrived counts as lost when it was sent: to a cut between the two nodes at that time, otherwise to a receiver that
 * had left. Node logs have no times there, so they are left out.
 */
public final class JepsenJournal {

    /** How long a message may be in flight after it was sent, and may therefore meet a cut. */
    private static final long UNDER_WAY_NANOS = 1_000_000_000;

    private final History history;
    private final List<NetJournal.Entry> network;
    private final Settings settings;
    private final ClientMatcher clients;
    private final long startNanos;
    /** When the history's clock began. */
    private final long historyNanos;
    private final Steps events = new Steps();
    /** From each moment on, the partition of the network, if it has one. */
    private final NavigableMap<Long, FaultTarget> partitions = new TreeMap<>(Map.of(Long.MIN_VALUE, FaultTarget.ALL));
    /** The faults that have begun and not ended, each with the nodes that it has stopped. */
    private final Map<FaultType, Set<String>> activeFaults = new EnumMap<>(FaultType.class);

    private JepsenJournal(History history, List<NetJournal.Entry> network, TestOptions options) {
        this.history = history;
        this.network = network;
        this.settings = options.settings();
        this.startNanos = network.isEmpty() ? 0 : network.getFirst().nanos();
        List<ClientMatcher.Request> requests = network.stream().filter(NetJournal.Entry::sent)
                .flatMap(entry -> ClientMatcher.Request.of(entry.nanos() - startNanos, entry.message()).stream())
                .toList();
        this.clients = new ClientMatcher(history, requests, settings, options.newWorkload());
        this.historyNanos = clients.historyNanos();
    }

    /**
     * Replays a run to a journal, in order, on the history's clock. The start of the run is before its 0.
     *
     * @return the deaf nodes, which Maelstrom itself reports only in stack traces
     */
    public static List<Finding> replay(Path store, TestOptions options, Journal journal) throws IOException {
        History history = JepsenHistory.read(store.resolve("history.edn"));
        List<NetJournal.Entry> network = NetJournal.read(store.resolve("net-journal"));
        return new JepsenJournal(history, network, options).tell(new Log(store.resolve("jepsen.log")), journal);
    }

    private List<Finding> tell(Log log, Journal journal) {
        settings.nodes().forEach(node -> events.record(0, new Event.NodeChange(node, Event.State.STARTED, null)));
        faults();
        operations(); // before the messages, because an operation begins before its request is sent
        messages();
        List<Finding> deafNodes = deafness(log);
        events.replay((nanos, event) -> journal.record(nanos - historyNanos, event));
        return deafNodes;
    }

    /**
     * Jepsen records each change twice: before it is made, and again afterwards. A node may send messages in between,
     * so its state changes with the second record of a kill, but with the first record of a start.
     */
    private void faults() {
        List<Op> nemesis = history.ops().stream().filter(op -> !op.isClient()).toList();
        for (int i = 0; i < nemesis.size(); i++) {
            Op op = nemesis.get(i);
            Op previous = nemesis.get(Math.max(i - 1, 0));
            Op next = nemesis.get(Math.min(i + 1, nemesis.size() - 1));
            op.fault().ifPresent(fault -> {
                if (fault.begins() && op.value() instanceof List) {
                    beginFault(fault.type(), op, next);
                } else if (!fault.begins() && activeFaults.containsKey(fault.type())) {
                    endFault(fault.type(), op, previous);
                }
            });
        }
    }

    private void beginFault(FaultType type, Op op, Op next) {
        FaultTarget target = FaultTarget.read(op.value());
        Set<String> stopped = activeFaults.computeIfAbsent(type, _ -> new TreeSet<>());
        if (!type.has(Property.STOPS_NODE)) {
            recordAt(op, Event.Fault.beginOf(type, target));
            return;
        }
        Event.State state = type.has(Property.LOSES_MEMORY) ? Event.State.KILLED : Event.State.PAUSED;
        for (String node : target.nodes()) {
            if (stopped.add(node)) {
                recordAt(op, Event.Fault.beginOf(type, FaultTarget.of(node)));
                recordAt(next, new Event.NodeChange(node, state, null));
            }
        }
    }

    private void endFault(FaultType type, Op op, Op previous) {
        Event.State state = type.has(Property.LOSES_MEMORY) ? Event.State.STARTED : Event.State.RESUMED;
        activeFaults.remove(type).forEach(node -> recordAt(previous, new Event.NodeChange(node, state, null)));
        recordAt(op, Event.Fault.endOf(type));
    }

    private void recordAt(Op op, Event event) {
        events.record(op.time() + historyNanos, event);
        if (event instanceof Event.Fault fault && fault.type() == FaultType.PARTITION) {
            partitions.put(op.time() + historyNanos, fault.target());
        }
    }

    private void messages() {
        Set<Long> received = network.stream().filter(entry -> !entry.sent()).map(entry -> entry.message().id())
                .collect(Collectors.toSet());
        for (NetJournal.Entry entry : network) {
            Event.Send message = entry.message();
            long nanos = entry.nanos() - startNanos;
            if (!entry.sent()) {
                events.record(nanos, new Event.Recv(message.id(), message.src(), message.dest()));
                continue;
            }
            events.record(nanos, message);
            if (!received.contains(message.id())) {
                boolean isCut = partitions.subMap(partitions.lowerKey(nanos), true, nanos + UNDER_WAY_NANOS, true)
                        .values().stream()
                        .anyMatch(each -> each instanceof Partition cut && cut.drops(message.src(), message.dest()));
                events.record(nanos, new Event.Lost(message.id(), message.src(), message.dest(),
                        isCut ? Event.Loss.CUT : Event.Loss.DEAD));
            }
        }
    }

    /** After the last operation, nodes are stopped one by one. Those that still talk to the others do nothing wrong. */
    private List<Finding> deafness(Log log) {
        List<Finding> findings = new ArrayList<>();
        long firstNanos = history.invocations().mapToLong(Op::time).findFirst().orElse(0);
        long lastNanos = history.clientOps().mapToLong(Op::time).max().orElse(0);
        for (Log.DeafNode deaf : log.deafNodes) {
            long nanos = firstNanos + Duration.between(log.firstInvocation, deaf.since()).toNanos();
            if (nanos <= lastNanos) {
                events.record(nanos + historyNanos,
                        new Event.NodeChange(deaf.node(), Event.State.DEAF, deaf.why().toString()));
                findings.add(Finding.of(Code.DEAF_NODE).at(deaf.node(), nanos)
                        .with(new Detail.Deafness(deaf.why(), false)).with("mistake", deaf.why()));
            }
        }
        return findings;
    }

    private void operations() {
        history.clientOps().forEach(op ->
                recordAt(op, new Event.Operation(op, settings.nodeOf(op.process()), clients.clientOf(op))));
    }

    /** Reads in {@code jepsen.log} which nodes Maelstrom stopped listening to, and why. */
    private static final class Log {

        /** Such as {@code 2026-11-26 14:35:52,252{GMT} WARN [n4 stdout] maelstrom.process: Error!}, with tabs. */
        private static final Pattern ENTRY = Pattern.compile(
                "(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d),(\\d{3})\\S*\\t\\w+\\t\\[([^\\]]+)] (.*)");
        private static final String LISTENER = " stdout";
        private static final String ERROR = "maelstrom.process: Error!";
        private static final String NOT_JSON = "not well-formed JSON";
        private static final Pattern UNKNOWN_DEST = Pattern.compile("(?:No such node in network: |:dest )\"([^\"]*)\"");

        private final List<DeafNode> deafNodes = new ArrayList<>();
        private LocalDateTime firstInvocation;

        /** A node whose output Maelstrom did not read any more. */
        record DeafNode(String node, LocalDateTime since, NodeError why) {
        }

        /** @param file without it, or without an operation in it, nothing is known */
        Log(Path file) throws IOException {
            if (Files.exists(file)) {
                try (var in = new BufferedReader(new InputStreamReader(Files.newInputStream(file)))) {
                    read(in);
                }
            }
            if (firstInvocation == null) {
                deafNodes.clear();
            }
        }

        private void read(BufferedReader in) throws IOException {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Matcher entry = ENTRY.matcher(line);
                if (!entry.matches()) {
                    continue;
                }
                String thread = entry.group(4);
                String text = entry.group(5);
                if (firstInvocation == null && thread.startsWith("jepsen worker") && text.contains("\t:invoke\t")) {
                    firstInvocation = time(entry);
                } else if (thread.endsWith(LISTENER) && text.equals(ERROR)) {
                    deafNodes.add(new DeafNode(thread.substring(0, thread.length() - LISTENER.length()), time(entry),
                            why(Objects.toString(in.readLine(), ""), in)));
                }
            }
        }

        private static LocalDateTime time(Matcher entry) {
            return LocalDateTime.parse(entry.group(1) + "T" + entry.group(2) + "." + entry.group(3));
        }

        private static NodeError why(String exception, BufferedReader in) throws IOException {
            Matcher unknown = UNKNOWN_DEST.matcher(exception);
            if (exception.endsWith(NOT_JSON + ":")) { // the next line is the node's
                NodeError mistake = StdoutLine.parse(Objects.toString(in.readLine(), "")).mistake();
                return mistake != null ? mistake : Type.NOT_JSON.with();
            }
            return unknown.find() ? Type.UPSTREAM_UNKNOWN_DEST.with(unknown.group(1))
                    : Type.UPSTREAM_NOT_A_MESSAGE.with();
        }
    }

    /**
     * Reads Maelstrom's own journal of the network: the files {@code net-journal/*.fressian}, one for each of its
     * threads. Source of the format: maelstrom.net.journal.
     */
    private static final class NetJournal {

        /** A message that was sent or received, with its number among all, and its time on a clock of its own. */
        record Entry(long number, long nanos, boolean sent, Event.Send message) {
        }

        private static final ILookup<Object, ReadHandler> HANDLERS = tag -> switch ((String) tag) {
            case "ev" -> (in, _, _) -> new Entry(in.readInt(), in.readInt(), in.readObject().equals("send"),
                    (Event.Send) in.readObject());
            case "msg" -> (in, _, _) -> new Event.Send(in.readInt(), (String) in.readObject(), (String) in.readObject(),
                    JsonMapper.shared().writeValueAsString(in.readObject()));
            case "key" -> (in, _, _) -> {
                in.readObject(); // its namespace
                return in.readObject();
            };
            case "map" -> (in, _, _) -> {
                Map<String, Object> map = new LinkedHashMap<>();
                List<?> pairs = (List<?>) in.readObject();
                for (int i = 0; i < pairs.size(); i += 2) {
                    map.put(String.valueOf(pairs.get(i)), pairs.get(i + 1));
                }
                return map;
            };
            default -> null;
        };

        private NetJournal() {
        }

        /** All events of a folder of such files, in order. */
        static List<Entry> read(Path folder) throws IOException {
            List<Entry> entries = new ArrayList<>();
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(file -> file.toString().endsWith(".fressian")).toList()) {
                    read(file, entries);
                }
            }
            entries.sort(Comparator.comparingLong(Entry::number));
            return entries;
        }

        private static void read(Path file, List<Entry> entries) throws IOException {
            try (var in = new BufferedInputStream(Files.newInputStream(file))) {
                FressianReader reader = new FressianReader(in, HANDLERS, false);
                while (true) {
                    entries.add((Entry) reader.readObject());
                }
            } catch (EOFException e) {
                // the end of a file, or of what Maelstrom could write before it was killed
            }
        }
    }
}

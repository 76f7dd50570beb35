import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Edn;

/**
 * A run that a test has written as lines of text. Its operations are in the notation of {@link Histories}; those of
 * process 1 go to n1. Lines that begin with a time in seconds say what else happened:
 *
 * <ul>
 * <li>{@code @1 n0 > n1 {...}}: a message that arrives at once. {@code @1 @9 n0 > n1 {...}}: one that arrives at 9 s.
 * <li>{@code @1 n0 x n1 {...}}: a message that a partition drops.
 * <li>{@code @1 begin partition [...]}, {@code @3 end partition}: a fault with its value in the history.
 * <li>{@code @1 n2 RESUMED}: a node's new state, and perhaps why. {@code @1 n2 logs text}: a line in its log.
 * </ul>
 */
final class WrittenRun {

    private static final Pattern MESSAGE = Pattern.compile("(?:@(\\S+) )?(\\S+) ([>x]) (\\S+) (\\{.*)");
    private static final double SECOND = 1e9; // in nanoseconds

    private final List<String> operations = new ArrayList<>();
    private final Set<String> nodes = new TreeSet<>(List.of("n0", "n1"));
    private final List<Timed> events = new ArrayList<>();

    private record Timed(long nanos, Event event) {}

    /** Ignores a line that is neither an operation nor an event. */
    void add(String line) {
        if (line.matches("(?:\\(.*\\) )?@.*")) {
            Histories.repeated(line).forEach(this::happens);
        } else if (line.matches("[(0-9].*")) {
            operations.add(line);
        }
    }

    History history() {
        return Histories.of(operations.toArray(String[]::new));
    }

    private void happens(String line) {
        String[] timeAndRest = line.substring(1).split(" ", 2);
        Matcher message = MESSAGE.matcher(timeAndRest[1]);
        String[] words = timeAndRest[1].split(" ", 3);
        if (!message.matches()) {
            events.add(
                    at(
                            timeAndRest[0],
                            switch (words[0]) {
                                case "begin" ->
                                        Event.Fault.named(
                                                        words[1],
                                                        true,
                                                        FaultTarget.read(words.length < 3 ? null : Edn.read(words[2])))
                                                .orElseThrow();
                                case "end" -> Event.Fault.named(words[1], false, FaultTarget.ALL).orElseThrow();
                                default ->
                                        words[1].equals("logs")
                                                ? new Event.Log(words[0], words[2])
                                                : new Event.NodeChange(
                                                        words[0],
                                                        Event.State.valueOf(words[1]),
                                                        words.length < 3 ? null : words[2]);
                            }));
            return;
        }
        long id = events.size();
        String src = message.group(2);
        String dest = message.group(4);
        events.add(at(timeAndRest[0], new Event.Send(id, src, dest, message.group(5))));
        events.add(
                at(
                        Objects.requireNonNullElse(message.group(1), timeAndRest[0]),
                        message.group(3).equals(">")
                                ? new Event.Recv(id, src, dest)
                                : new Event.Lost(id, src, dest, Event.Loss.CUT)));
    }

    private static Timed at(String seconds, Event event) {
        return new Timed((long) (Double.parseDouble(seconds) * SECOND), event);
    }

    /** All that happened, in the order of time. */
    void replay(Journal journal) {
        History history = history();
        List<Timed> all = new ArrayList<>();
        history.ops().stream().map(Op::process).forEach(process -> nodes.add("n" + process));
        nodes.forEach(node -> all.add(new Timed(0, new Event.NodeChange(node, Event.State.STARTED, null))));
        history.ops()
                .forEach(op ->
                        all.add(new Timed(op.time(), new Event.Operation(op, "n" + op.process(), "c" + op.process()))));
        all.addAll(events);
        all.stream()
                .sorted(Comparator.comparingLong(Timed::nanos))
                .forEach(each -> journal.record(each.nanos, each.event));
    }
}

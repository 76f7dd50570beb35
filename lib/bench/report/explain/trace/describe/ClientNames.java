package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.history.Op;
import bench.net.Message;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.workload.model.QuietRun;

/** Gives each client of a trace a letter that no node has. The transactions of a proof keep their checker's names. */
final class ClientNames {

    private static final int LETTERS = 26;

    private final List<String> nodes;
    private final Timeline timeline;
    private final Map<Op, String> names = new HashMap<>();

    ClientNames(List<String> nodes, Timeline timeline, List<Op> proof, List<Entry> shown) {
        this.nodes = nodes;
        this.timeline = timeline;
        proof.stream().filter(op -> op.f().equals("txn")).forEach(op -> names.put(op, own("T" + (names.size() + 1))));
        Iterator<String> letters =
                Stream.iterate(0, i -> i + 1)
                        .map(i -> Character.toString('A' + i % LETTERS) + (i < LETTERS ? "" : "." + i / LETTERS))
                        .filter(letter -> !nodes.contains(letter))
                        .iterator();
        Map<Integer, String> byProcess = new HashMap<>();
        Function<Op, String> letterOf = op -> byProcess.computeIfAbsent(op.process(), _ -> letters.next());
        Optional<Op> firstTry = QuietRun.firstTry(proof);
        shown.stream()
                .filter(Entry::isOfClient)
                .flatMap(entry -> entry.owner.operation().stream())
                .filter(op -> firstTry.isEmpty() || !op.equals(proof.getLast()))
                .forEach(op -> names.computeIfAbsent(op, letterOf));
        firstTry.ifPresent(first -> names.put(proof.getLast(), names.computeIfAbsent(first, letterOf)));
    }

    /** The name of a node cannot have a prime. */
    private String own(String name) {
        return nodes.contains(name) ? name + "'" : name;
    }

    /** The client whose request an event serves. */
    Optional<String> of(Entry entry) {
        return entry.owner.operation().map(names::get);
    }

    /** The sender or the receiver of an event. A client without an operation is the bench itself. */
    String party(String id, Entry entry) {
        Optional<MessageEntry> origin = timeline.originOf(entry);
        if (!Message.isClient(id) || origin.isPresent() && !origin.get().src.equals(id)) {
            return Printable.text(id);
        }
        return origin.isPresent() && entry.owner.operation().isEmpty() ? own("bench") : of(entry).orElse(id);
    }

    /** By the index of each invocation. */
    Map<Integer, String> byIndex() {
        Map<Integer, String> byIndex = new TreeMap<>();
        names.forEach((op, name) -> byIndex.put(op.index(), name));
        return byIndex;
    }
}

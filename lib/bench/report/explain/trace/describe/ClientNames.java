package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.history.Op;
import bench.net.Message;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.workload.model.QuietRun;

/**
 * Gives the clients in a trace short names: A, B, C and so on, in the order in which they appear.
 *
 * <p>The transactions of a proof, which the checker has named as evidence, are called T1, T2 and so on instead, as in
 * the checker's sentences. No client gets the name of a node.
 */
final class ClientNames {

    private static final int LETTERS = 26;

    private final List<String> nodes;
    private final Timeline timeline;

    /** By the invocation of an operation, the name of its client. */
    private final Map<Op, String> names = new HashMap<>();

    /** The letters handed out so far. All operations of one process share a letter. */
    private final Map<Integer, String> lettersByProcess = new HashMap<>();

    private int nextLetterIndex;

    /**
     * Names the clients of a proof, and of the events that a trace shows.
     *
     * @param proof the invocations of the proof's operations
     * @param shown the first event of each step, in order
     */
    ClientNames(List<String> nodes, Timeline timeline, List<Op> proof, List<Entry> shown) {
        this.nodes = nodes;
        this.timeline = timeline;
        numberTransactions(proof);
        assignLetters(proof, shown);
    }

    private void numberTransactions(List<Op> proof) {
        for (Op operation : proof) {
            if (operation.f().equals("txn")) {
                names.put(operation, distinctFromNodes("T" + (names.size() + 1)));
            }
        }
    }

    /** Gives a letter to each shown operation that has no name yet. */
    private void assignLetters(List<Op> proof, List<Entry> shown) {
        // If the bench has repeated a request, the proof ends with the last try, which is named like the first try.
        Optional<Op> firstTry = QuietRun.firstTryOfRepeatedRequest(proof);
        for (Op operation : operationsOfClients(shown)) {
            boolean isLastTry = firstTry.isPresent() && operation.equals(proof.getLast());
            if (!isLastTry) {
                names.computeIfAbsent(operation, this::letterOf);
            }
        }
        if (firstTry.isPresent()) {
            String nameOfFirstTry = names.computeIfAbsent(firstTry.get(), this::letterOf);
            names.put(proof.getLast(), nameOfFirstTry);
        }
    }

    private static List<Op> operationsOfClients(List<Entry> entries) {
        return entries.stream()
                .filter(Entry::involvesClient)
                .flatMap(entry -> entry.owner.operation().stream())
                .toList();
    }

    private String letterOf(Op operation) {
        return lettersByProcess.computeIfAbsent(operation.process(), _ -> takeNextLetter());
    }

    private String takeNextLetter() {
        while (nodes.contains(letterAt(nextLetterIndex))) {
            nextLetterIndex++;
        }
        return letterAt(nextLetterIndex++);
    }

    /** Returns A to Z, then A.1 to Z.1, then A.2, and so on. */
    private static String letterAt(int index) {
        String letter = Character.toString('A' + index % LETTERS);
        return index < LETTERS ? letter : letter + "." + index / LETTERS;
    }

    /** Appends an apostrophe to a name that a node has too. The name of a node cannot contain an apostrophe. */
    private String distinctFromNodes(String name) {
        return nodes.contains(name) ? name + "'" : name;
    }

    /** Returns the name of the client whose operation an event serves. */
    Optional<String> clientServedBy(Entry entry) {
        return entry.owner.operation().map(names::get);
    }

    /**
     * Returns a prefix such as {@code A:}, which names the client for which a server acts. It is empty if the client
     * takes part in the event itself, is not known for certain, or no longer waits.
     */
    String prefixFor(Entry entry) {
        Optional<MessageEntry> replyToClient = timeline.clientRequestOf(entry).flatMap(Entry::reply);
        boolean isAnswered = replyToClient.isPresent() && replyToClient.get().begin.position() < entry.begin.position();
        if (entry.involvesClient() || timeline.openCalls().hasDoubtfulOwner(entry) || isAnswered) {
            return "";
        }
        return clientServedBy(entry).map(name -> name + ": ").orElse("");
    }

    /**
     * Returns what the trace calls the sender or the receiver of an event. Servers keep their ids, and so do clients
     * whose request the event does not serve. A client that sends a request without an operation is the bench itself.
     *
     * @param id the event's {@code src} or {@code dest}
     */
    String nameOf(String id, Entry entry) {
        Optional<MessageEntry> request = timeline.clientRequestOf(entry);
        boolean servesAnotherClient = request.isPresent() && !request.get().src.equals(id);
        if (!Message.isClient(id) || servesAnotherClient) {
            return Printable.text(id);
        }

        boolean isBench = request.isPresent() && entry.owner.operation().isEmpty();
        return isBench ? distinctFromNodes("bench") : clientServedBy(entry).orElse(id);
    }

    /** Returns the name of each operation's client, by the index of the operation's invocation in the history. */
    Map<Integer, String> byIndex() {
        Map<Integer, String> byIndex = new TreeMap<>();
        names.forEach((op, name) -> byIndex.put(op.index(), name));
        return byIndex;
    }
}

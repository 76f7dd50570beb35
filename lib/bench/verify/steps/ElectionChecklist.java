package bench.verify.steps;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;

/**
 * The checklist that the author of an unfinished Raft sees: which properties of its elections hold, fail, or have not
 * been tested. {@link ElectionCheck} fills it in.
 */
final class ElectionChecklist {

    enum Item {
        MAJORITY("A candidate gets a majority"),
        HEARTBEATS("It sends heartbeats"),
        STABILITY("It stays the leader"),
        REPLACEMENT("It is replaced when it is isolated"),
        RULES("No rule is broken");

        private final String title;

        Item(String title) {
            this.title = title;
        }
    }

    /** The line to show for each item that has a result. */
    private final Map<Item, String> results = new EnumMap<>(Item.class);

    /** The node that has won an election but has sent no heartbeat, if there is one. */
    private Optional<String> silentWinner = Optional.empty();

    /** Names the message fields that are needed to count votes, but could not be read. Empty if there are none. */
    private String unreadFields = "";

    private boolean wasCutShort;

    /** Marks an item as passed, with the fact that shows it, such as "n1 in term 1, at 0.8 s". */
    void pass(Item item, String fact) {
        results.put(item, "✓ " + item.title + ": " + fact);
    }

    void fail(Item item) {
        results.put(item, "✗ " + item.title + ": fails");
    }

    /** Notes that the winner sends no heartbeats, and marks the items that need heartbeats as not written yet. */
    void noteMissingHeartbeats(String winner) {
        silentWinner = Optional.of(winner);
        for (Item item : EnumSet.range(Item.HEARTBEATS, Item.REPLACEMENT)) {
            results.put(item, "- " + item.title + ": not yet");
        }
    }

    /** Notes that the votes cannot be counted, because the checker cannot read these fields of the messages. */
    void noteUnreadableFields(List<String> fields) {
        unreadFields = String.join("; ", fields);
    }

    /** Notes that a run has used up its budget of work. */
    void noteCutShort() {
        wasCutShort = true;
    }

    /** Returns a heading, and one line for each item. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("While clients get error 10, the elections of three nodes are tested alone:");
        for (Item item : Item.values()) {
            lines.add(results.getOrDefault(item, "- " + item.title + ": not tested"));
        }
        if (wasCutShort) {
            lines.add("A run was cut short, because the nodes had used up its budget of work. Let them send less.");
        }
        return lines;
    }

    /**
     * Returns the finding that tells the author what to do next, for when no item has failed. Exactly one of its last
     * four values is set, and selects the sentences in {@code findings.txt}.
     */
    Finding nextStage() {
        boolean isComplete = results.size() == Item.values().length;
        return Finding.of(Code.RAFT_UNFINISHED)
                .with("checklist", String.join("\n", lines()))
                .with("unread", unreadFields)
                .with("incomplete", !isComplete && unreadFields.isEmpty())
                .with("winner", isComplete ? silentWinner.orElse("") : "")
                .with("leads", isComplete && silentWinner.isEmpty());
    }
}

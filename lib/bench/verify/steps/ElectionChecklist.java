package bench.verify.steps;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;

/** What an {@link ElectionCheck} has found so far, item by item. */
final class ElectionChecklist {

    private final Map<Item, String> lines = new EnumMap<>(Item.class);

    /** Present if a node has won an election, but has sent no heartbeat. */
    private Optional<String> silentWinner = Optional.empty();

    /** The fields without which the votes cannot be counted, if there are such. */
    private String unread = "";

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

    void pass(Item item, String fact) {
        lines.put(item, "✓ " + item.title + ": " + fact);
    }

    void fail(Item item) {
        lines.put(item, "✗ " + item.title + ": fails");
    }

    void awaitHeartbeatsOf(String winner) {
        silentWinner = Optional.of(winner);
        EnumSet.range(Item.HEARTBEATS, Item.REPLACEMENT)
                .forEach(item -> lines.put(item, "- " + item.title + ": not yet"));
    }

    void cannotRead(List<String> fields) {
        unread = String.join("; ", fields);
    }

    List<String> lines() {
        return Stream.concat(
                        Stream.of("While clients get error 10, the elections of three nodes are tested alone:"),
                        Stream.of(Item.values())
                                .map(item -> lines.getOrDefault(item, "- " + item.title + ": not tested")))
                .toList();
    }

    /** What to do if no item has failed. */
    Finding nextStage() {
        boolean isComplete = lines.size() == Item.values().length;
        return Finding.of(Code.RAFT_UNFINISHED)
                .with("unread", unread)
                .with("incomplete", !isComplete && unread.isEmpty())
                .with("winner", silentWinner.filter(_ -> isComplete).orElse(""))
                .with("leads", isComplete && silentWinner.isEmpty());
    }
}

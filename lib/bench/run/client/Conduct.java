package bench.run.client;

import module java.base;
import bench.base.text.Nouns;
import bench.net.EventLoop;
import bench.net.Node;

/**
 * Records how nodes mistreat clients and services. Maelstrom ignores replies that nobody can use, and a test may be
 * valid in spite of them. But they often point to a bug, so each kind is reported with its first example.
 */
public final class Conduct {

    private static final int LONGEST_EXAMPLE = 300;

    /** A node can make up any number of types. Those beyond these are counted together. */
    private static final int MOST_KINDS = 20;
    private static final String OTHERS = "other types: ";

    private final Map<String, Misconduct> kinds = new LinkedHashMap<>();

    public enum Offence {
        SILENCE("did not reply to a request in time", "Each request needs a reply before its client gives up."),
        IMPOSTOR("sent a message in the name of somebody else", "The src of a message is the node that sends it: an "
                + "answer swaps src and dest of its request."),
        GLUED("printed more than one message on a line", "Maelstrom reads only the first of them."),
        STRAY("sent a reply that answers no request",
                "in_reply_to must be the same number as the msg_id of the request."),
        NO_REPLY("sent a client a message that is not a reply", "Clients take only replies, with in_reply_to."),
        TWICE("replied to a request twice", "Clients take the first reply and drop the others."),
        LATE("replied to a request after its client had given up", "Reply sooner, or give up in time "
                + "with error 0, which leaves open what has happened."),
        MALFORMED("sent a reply that does not fit the protocol", "The client could not use it."),
        UNKNOWN_REQUEST("sent a service an unknown request", "No answer will come.");

        private final String words;
        private final String advice;

        Offence(String words, String advice) {
            this.words = words;
            this.advice = advice;
        }

        /** What a node has done, as the rest of a sentence. */
        public String words() {
            return words;
        }

        public String advice() {
            return advice;
        }
    }

    /** One offence with one type of message: who did it, how often, when first, and what the client got then. */
    public record Misconduct(Offence offence, List<String> nodes, int count, long nanos, String first) {

        private Misconduct again(String node) {
            Set<String> all = new LinkedHashSet<>(nodes);
            all.add(node);
            return new Misconduct(offence, List.copyOf(all), count + 1, nanos, first);
        }

        public String describe() {
            return "Node %s %s, %s, first at %.3f s: %s".formatted(Nouns.list(nodes, 1), offence.words,
                    Nouns.times(count), nanos / 1e9, first);
        }
    }

    /** Notes an offence of a node. Each type of message is reported separately. */
    public void note(String node, Offence offence, String type, long nanos, String example) {
        String first = example.length() <= LONGEST_EXAMPLE ? example : example.substring(0, LONGEST_EXAMPLE) + "…";
        String kind = offence + " " + type;
        boolean isNewAndOneTooMany = kinds.size() >= MOST_KINDS && !kinds.containsKey(kind);
        kinds.merge(isNewAndOneTooMany ? OTHERS + offence : kind,
                new Misconduct(offence, List.of(node), 1, nanos, first), (misconduct, _) -> misconduct.again(node));
    }

    /** Starts nodes, and notes the lines that Maelstrom accepts silently although they are not what the node meant. */
    public Node.Launcher overhear(Node.Launcher launcher, EventLoop loop) {
        return (id, output) -> launcher.launch(id, line -> {
            if (line.mistake() == null) {
                if (!line.src().equals(id)) {
                    note(id, Offence.IMPOSTOR, line.body().type(), loop.now(), line.text());
                }
                if (line.goesOn()) {
                    note(id, Offence.GLUED, line.body().type(), loop.now(), line.text());
                }
            }
            output.hear(line);
        });
    }

    /** Whether a node has sent anything that nobody could use. */
    public boolean isHeardOf(String node) {
        return kinds.values().stream()
                .anyMatch(kind -> kind.offence() != Offence.SILENCE && kind.nodes().contains(node));
    }

    /** All kinds of misconduct, each once, in the order in which they first occurred. */
    public List<Misconduct> kinds() {
        return List.copyOf(kinds.values());
    }
}

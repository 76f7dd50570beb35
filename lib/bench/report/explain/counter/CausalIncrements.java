package bench.report.explain.counter;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.trace.Carriers;
import bench.report.explain.trace.Delivery;
import tools.jackson.databind.JsonNode;

/** Follows which additions each node of a counter can know of, from message to message, and what it read by then. */
final class CausalIncrements implements Journal {

    private final List<String> nodes;
    /** By node, its additions in their order. */
    private final List<List<Addition>> additions = new ArrayList<>();
    /** By node, how many additions of each node it can know of. */
    private final Map<String, int[]> known = new HashMap<>();
    private final Map<String, Arrival> lastArrivals = new HashMap<>();
    private final Map<Long, News> underWay = new HashMap<>();
    final List<Loss> losses = new ArrayList<>();
    final List<Reading> readings = new ArrayList<>();
    /** By client: its last addition, and what a node knew when it answered. */
    private final Map<String, Addition> asked = new HashMap<>();
    private final Map<String, Knowledge> answered = new HashMap<>();

    static final class Addition {
        final String node;
        /** Its end, if there is one. */
        Op op;
        private boolean isBegun;

        private Addition(String node, Op op) {
            this.node = node;
            this.op = op;
        }

        long delta() {
            return WrongTotal.delta(op);
        }
    }

    /** What a node could know at a moment: additions of each node, and the last message that had told it a new one. */
    record Knowledge(int[] additions, Arrival last) {
    }

    /** A message that tells something: what its sender knew, and the numbers and texts in it. */
    record News(long id, long nanos, String src, String dest, String type, Knowledge known, Set<String> told) {

        /** Such as {@code n0 at 0.30 s (gossip)}. */
        String describe() {
            return "%s at %s (%s)".formatted(src, Times.seconds(nanos), Phrases.plain(type));
        }
    }

    /** News that told a node of a new addition, and what the node had known before. */
    record Arrival(long nanos, News news, Knowledge before) {
    }

    record Loss(News news, Event.Cause why, long nanos) {

        Delivery delivery() {
            return new Delivery(news.id, news.src, news.dest, news.type, news.nanos, null,
                    new Delivery.Loss(why, nanos));
        }
    }

    record Reading(String node, Op read, Knowledge known) {

        long value() {
            return ((Number) read.value()).longValue();
        }
    }

    CausalIncrements(List<String> nodes) {
        this.nodes = nodes;
        nodes.forEach(node -> {
            additions.add(new ArrayList<>());
            known.put(node, new int[nodes.size()]);
        });
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when known.containsKey(send.src()) -> send(nanos, send);
            case Event.Recv(long id, String src, String dest) -> {
                News news = underWay.remove(id);
                if (news != null) {
                    learn(nanos, news);
                } else if (known.containsKey(dest) && asked.containsKey(src)) {
                    begin(asked.get(src));
                }
            }
            case Event.Lost(long id, String _, String _, Event.Cause why) ->
                    Optional.ofNullable(underWay.remove(id))
                            .ifPresent(news -> losses.add(new Loss(news, why, nanos)));
            case Event.Operation(Op op, String node, String client) when known.containsKey(node) -> {
                if (op.f().equals("add")) {
                    add(op, node, client);
                } else if (op.isInvoke()) {
                    answered.remove(client);
                } else if (op.isOk() && op.value() instanceof Number) {
                    readings.add(new Reading(node, op, Objects.requireNonNullElseGet(answered.remove(client),
                            () -> knowledge(node))));
                }
            }
            default -> { }
        }
    }

    private void send(long nanos, Event.Send send) {
        if (Message.isClient(send.dest())) {
            answered.put(send.dest(), knowledge(send.src()));
        } else if (known.containsKey(send.dest())) {
            Set<String> told = new HashSet<>();
            JsonNode body = Json.tree(send.body());
            Carriers.walk("", body, (_, scalar) -> told.add(scalar));
            if (!told.isEmpty()) {
                underWay.put(send.id(), new News(send.id(), nanos, send.src(), send.dest(),
                        body.path("type").asString(""), knowledge(send.src()), told));
            }
        }
    }

    private Knowledge knowledge(String node) {
        return new Knowledge(known.get(node).clone(), lastArrivals.get(node));
    }

    private void add(Op op, String node, String client) {
        if (op.isInvoke()) {
            asked.put(client, new Addition(node, op));
        } else if (asked.containsKey(client)) {
            Addition addition = asked.remove(client);
            addition.op = op;
            if (op.isOk()) {
                begin(addition); // the journal may lack the request
            }
        }
    }

    private void begin(Addition addition) {
        if (!addition.isBegun) {
            int node = nodes.indexOf(addition.node);
            additions.get(node).add(addition);
            known.get(addition.node)[node]++;
            addition.isBegun = true;
        }
    }

    private void learn(long nanos, News news) {
        int[] own = known.get(news.dest);
        int[] theirs = news.known.additions;
        if (IntStream.range(0, own.length).anyMatch(i -> theirs[i] > own[i])) {
            lastArrivals.put(news.dest, new Arrival(nanos, news, knowledge(news.dest)));
            Arrays.setAll(own, i -> Math.max(own[i], theirs[i]));
        }
    }

    int[] none() {
        return new int[nodes.size()];
    }

    int[] all() {
        return additions.stream().mapToInt(List::size).toArray();
    }

    boolean isKnown(Addition addition, int[] to) {
        int node = nodes.indexOf(addition.node);
        return additions.get(node).indexOf(addition) < to[node];
    }

    /** The additions that are among these and not among those. */
    List<Addition> between(int[] those, int[] these) {
        return IntStream.range(0, nodes.size()).boxed().flatMap(i -> additions.get(i)
                .subList(Math.min(those[i], these[i]), these[i]).stream()).toList();
    }

    /** How much a number is above all that additions can make; below it, if negative. Some may have failed. */
    long gap(long value, int[] known) {
        List<Addition> all = between(none(), known);
        long low = all.stream().mapToLong(each -> each.op.isOk() ? each.delta() : Math.min(0, each.delta())).sum();
        long high = all.stream().mapToLong(each -> each.op.isOk() ? each.delta() : Math.max(0, each.delta())).sum();
        return value < low ? value - low : Math.max(0, value - high);
    }
}

package bench.report.explain.counter;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.trace.Carriers;
import bench.report.explain.trace.Delivery;
import tools.jackson.databind.JsonNode;

/**
 * Finds the addition that a node missed or counted twice, if nodes tell each other each addition by itself. They do if
 * what a node heard in some field, and its own additions, make the number that was read.
 */
final class OpBasedExplainer implements Journal {

    /** More messages than this are no news of single additions. */
    private static final int MAX_MESSAGES = 20_000;

    private final Run run;
    /** The acknowledged additions of each node, in their order. */
    private final Map<String, List<Op>> additions;
    private final long largest;
    private final Map<Long, Telling> byId = new LinkedHashMap<>();
    private final Map<List<String>, Telling> unanswered = new HashMap<>();
    private final Map<Long, Telling> answers = new HashMap<>();

    /** A message with numbers in it. */
    private static final class Telling {
        private final long id;
        private final long nanos;
        private final String src;
        private final String dest;
        private final String type;
        /** By the name of the field, the sum of the numbers in it. */
        private final Map<String, Long> numbers = new HashMap<>();
        private final List<Long> arrivals = new ArrayList<>();
        private Event.Cause loss;
        private Event.Cause lossOfAnswer;
        private long answered = Long.MAX_VALUE;

        private Telling(long nanos, Event.Send send, String type) {
            this.id = send.id();
            this.nanos = nanos;
            this.src = send.src();
            this.dest = send.dest();
            this.type = type;
        }

        private long number(String field) {
            return numbers.getOrDefault(field, 0L);
        }
    }

    /** Where additions stand: in this field of messages of this type to this node. */
    private record Channel(String dest, String type, String field) {
    }

    OpBasedExplainer(Run run, Map<String, List<Op>> additions) {
        this.run = run;
        this.additions = additions;
        this.largest = additions.values().stream().flatMap(List::stream).mapToLong(op -> Math.abs(WrongTotal.delta(op)))
                .max().orElse(0);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when byId.size() <= MAX_MESSAGES && additions.containsKey(send.src())
                    && additions.containsKey(send.dest()) -> note(nanos, send);
            case Event.Recv(long id, String _, String _) -> {
                if (byId.containsKey(id)) {
                    byId.get(id).arrivals.add(nanos);
                } else if (answers.containsKey(id)) {
                    answers.get(id).answered = nanos;
                }
            }
            case Event.Lost(long id, String _, String _, Event.Cause why) -> {
                if (byId.containsKey(id)) {
                    byId.get(id).loss = why;
                } else if (answers.containsKey(id)) {
                    answers.get(id).lossOfAnswer = why;
                }
            }
            default -> { }
        }
    }

    private void note(long nanos, Event.Send send) {
        JsonNode body = Json.tree(send.body());
        if (body.has("in_reply_to")) {
            Telling asked = unanswered.remove(List.of(send.dest(), send.src(), body.get("in_reply_to").toString()));
            if (asked != null) {
                answers.put(send.id(), asked);
            }
            return;
        }
        Telling telling = new Telling(nanos, send, body.path("type").asString(""));
        Carriers.walk("", body, (field, scalar) -> {
            if (scalar.matches("-?\\d{1,9}")) {
                telling.numbers.merge(field, Long.parseLong(scalar), Long::sum);
            }
        });
        byId.put(send.id(), telling);
        unanswered.put(List.of(send.src(), send.dest(), body.path("msg_id").toString()), telling);
    }

    /** Why this number was read; empty if nodes tell each other something else, such as their totals. */
    Optional<RootCause> cause(long total) {
        Map<Channel, Long> heard = new LinkedHashMap<>();
        byId.values().forEach(telling -> telling.numbers.forEach((field, number) ->
                heard.merge(new Channel(telling.dest, telling.type, field), number * telling.arrivals.size(),
                        Long::sum)));
        return byId.size() > MAX_MESSAGES ? Optional.empty() : heard.keySet().stream()
                .filter(channel -> WrongTotal.sum(additions.get(channel.dest)) + heard.get(channel) == total)
                .filter(this::hasSingleAdditions)
                .flatMap(channel -> additions.keySet().stream().filter(src -> !src.equals(channel.dest))
                        .flatMap(src -> cause(src, channel).stream()))
                .findFirst();
    }

    private boolean hasSingleAdditions(Channel channel) {
        return byId.values().stream().filter(telling -> telling.dest.equals(channel.dest)
                && telling.type.equals(channel.type)).allMatch(each -> Math.abs(each.number(channel.field)) <= largest);
    }

    /** What is wrong with the additions that one node told another; empty if each arrived once. */
    private Optional<RootCause> cause(String src, Channel channel) {
        List<Telling> told = byId.values().stream().filter(telling -> telling.src.equals(src)
                && telling.dest.equals(channel.dest) && telling.type.equals(channel.type)).toList();
        Map<Long, List<Op>> added = additions.get(src).stream().collect(Collectors.groupingBy(WrongTotal::delta));
        Map<Long, List<Telling>> arrived = new HashMap<>();
        for (Telling telling : told) {
            long delta = telling.number(channel.field);
            for (long arrival : telling.arrivals) {
                long begun = added.getOrDefault(delta, List.of()).stream()
                        .filter(op -> run.history.invocationOf(op).time() <= telling.nanos).count();
                List<Telling> alike = arrived.computeIfAbsent(delta, _ -> new ArrayList<>());
                if (!alike.isEmpty() && alike.size() >= begun) {
                    // One whose answer had not come was repeated.
                    return Optional.of(twice(alike.stream().filter(each -> each.answered > telling.nanos).findFirst()
                            .orElse(alike.getLast()), telling, arrival, delta));
                }
                alike.add(telling);
            }
        }
        return told.reversed().stream().filter(telling -> telling.arrivals.isEmpty() && telling.loss != null)
                .filter(telling -> arrived.getOrDefault(telling.number(channel.field), List.of()).size()
                        < added.getOrDefault(telling.number(channel.field), List.of()).size())
                .findFirst().map(telling -> lost(telling, telling.number(channel.field)));
    }

    private RootCause twice(Telling first, Telling second, long arrival, long delta) {
        String again = "At %s %s got the addition of %d from %s (%s) a second time, and counted it again.".formatted(
                Times.seconds(arrival), second.dest, delta, second.src, Phrases.plain(second.type));
        String why = first == second ? "The network had duplicated the message."
                : "%s had sent it at %s, and again at %s%s.".formatted(first.src, Times.seconds(first.nanos),
                        Times.seconds(second.nanos), first.lossOfAnswer == null ? ""
                                : "; the answer to the first was " + Delivery.lostBy(first.lossOfAnswer, first.src));
        return new RootCause(List.of(again, why), first == second ? List.of(first.id) : List.of(second.id, first.id),
                "counted-twice");
    }

    private static RootCause lost(Telling telling, long delta) {
        return new RootCause(
                List.of("%s told %s of an addition of %d at %s (%s). That message was %s, and was not repeated."
                .formatted(telling.src, telling.dest, delta, Times.seconds(telling.nanos), Phrases.plain(telling.type),
                        Delivery.lostBy(telling.loss, telling.dest))), List.of(telling.id), "told-once");
    }
}

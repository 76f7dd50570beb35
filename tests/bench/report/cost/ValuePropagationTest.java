import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.report.cost.Route;
import bench.report.cost.ValuePropagation;
import bench.report.index.RunIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value of a set is followed through the messages that carry it, whatever else they have. Times are in ms. */
@Tag("quick")
class ValuePropagationTest {
    private static final long MILLI = 1_000_000;

    private final List<Specimen.Timed> events = new ArrayList<>();

    ValuePropagationTest() {
        Stream.of("n0", "n1", "n2").forEach(node -> at(0, new Event.NodeChange(node, Event.State.STARTED, null)));
    }

    private void at(long millis, Event event) {
        events.add(new Specimen.Timed(millis * MILLI, event));
    }

    private long send(long millis, String src, String dest, String body, long arrival) {
        long id = events.size();
        at(millis, new Event.Send(id, src, dest, body.replace('\'', '"')));
        at(
                Math.abs(arrival),
                arrival < 0 ? new Event.Lost(id, src, dest, Event.Loss.CUT) : new Event.Recv(id, src, dest));
        return id;
    }

    private void broadcast(long millis, String node, long value) {
        send(millis, "c1", node, "{'type':'broadcast','message':" + value + "}", millis);
    }

    private void emptyRead(long millis, String node) {
        Op read = new Op(0, millis * MILLI, Op.Type.OK, 0, "read", List.of(), null, List.of());
        at(millis, new Event.Operation(read, node, "c2"));
    }

    private ValuePropagation propagation() {
        events.sort(Comparator.comparingLong(Specimen.Timed::nanos));
        Consumer<Journal> replay = journal -> events.forEach(each -> journal.record(each.nanos(), each.event()));
        return new ValuePropagation(new RunIndex(replay, Journal.NOBODY), /* isStopped= */ false);
    }

    private static List<String> hops(Route route) {
        return route.hops().stream()
                .map(hop ->
                        "%s %s waited %d travelled %d"
                                .formatted(
                                        hop.src(), hop.dest(), hop.waitedNanos() / MILLI, hop.travelledNanos() / MILLI))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'value':7",
                "'values':[7]",
                "'seen':{'7':true}",
                "'log':[['n0',1,[7]]]",
                "'entries':[{'count':1,'value':7}]",
                "'by_node':{'n0':[7]}",
                "'by_id':{'n0-1':7,'n0-2':7}"
            })
    void eachHopHasItsWaitAndItsTravel(String field) {
        broadcast(10, "n0", 7);
        send(40, "n0", "n1", "{'type':'news'," + field + "}", 140);
        send(140, "n1", "n0", "{'type':'news'," + field + "}", 150);
        send(640, "n1", "n2", "{" + field + ",'type':'news'}", 740);
        send(700, "n0", "n2", "{'type':'news'," + field + "}", 800);

        Route route = propagation().slowestCompleteRoute().orElseThrow();
        assertEquals(List.of("n0 n1 waited 30 travelled 100", "n1 n2 waited 500 travelled 100"), hops(route));
        assertEquals(730 * MILLI, route.tookNanos());
    }

    /** The first size looks like the value 1. Only the second one is a number that n2 cannot have heard of. */
    @Test
    void aCountThatEqualsAValueDoesNotCarryIt() {
        broadcast(10, "n0", 1);
        send(20, "n0", "n2", "{'type':'digest','size':1}", 120);
        send(30, "n2", "n0", "{'type':'digest','size':1}", 130);
        send(200, "n0", "n1", "{'type':'news','values':[1]}", 300);
        send(400, "n1", "n2", "{'type':'news','values':[1]}", 500);

        assertEquals(
                List.of("n0 n1 waited 190 travelled 100", "n1 n2 waited 100 travelled 100"),
                hops(propagation().slowestCompleteRoute().orElseThrow()));
    }

    /** n0 does know the value 1, and no read shows that n2 lacks it. Only the repeated 1 gives the counts away. */
    @Test
    void aVersionVectorDoesNotCarryAValue() {
        broadcast(10, "n0", 1);
        send(20, "n0", "n2", "{'type':'digest','counts':{'n0':1,'n1':1}}", 120);
        send(200, "n0", "n1", "{'type':'gossip','values':[1]}", 300);
        send(400, "n1", "n2", "{'type':'gossip','values':[1]}", 500);

        assertEquals(
                List.of("n0 n1 waited 190 travelled 100", "n1 n2 waited 100 travelled 100"),
                hops(propagation().slowestCompleteRoute().orElseThrow()));
    }

    @Test
    void aListWithDuplicatesCarriesItsValues() {
        broadcast(10, "n0", 7);
        send(20, "n0", "n1", "{'type':'gossip','values':[7,7]}", 30);
        send(40, "n1", "n2", "{'type':'gossip','values':[7,7]}", 50);
        send(60, "n0", "n2", "{'type':'retry','value':7}", 70);

        assertEquals(40 * MILLI, propagation().slowestCompleteRoute().orElseThrow().tookNanos());
    }

    @Test
    void aMadeUpValueInAMessageToItselfRefutesNothing() {
        broadcast(10, "n0", 7);
        send(15, "n2", "n2", "{'type':'gossip','values':[0]}", 16);
        send(20, "n0", "n1", "{'type':'gossip','values':[7]}", 30);
        send(40, "n1", "n2", "{'type':'gossip','values':[7]}", 50);

        assertEquals(40 * MILLI, propagation().slowestCompleteRoute().orElseThrow().tookNanos());
    }

    @Test
    void aMessageThatCameAfterAReadHadTheValueIsNoHop() {
        broadcast(10, "n0", 7);
        send(20, "n0", "n1", "{'type':'news','values':[7]}", 30);
        send(20, "n0", "n2", "{'type':'bits','base64':'gA=='}", 30);
        at(
                50,
                new Event.Operation(
                        new Op(0, 50 * MILLI, Op.Type.OK, 0, "read", List.of(7L), null, List.of()), "n2", "c2"));
        send(60, "n1", "n2", "{'type':'news','values':[7]}", 70);

        assertEquals(Optional.empty(), propagation().slowestCompleteRoute());
    }

    @Test
    void aFieldThatOnlyMentionsAValueDoesNotCarryIt() {
        broadcast(10, "n0", 7);
        send(20, "n0", "n1", "{'type':'news','values':[7]}", 30);
        send(20, "n0", "n2", "{'type':'pull','have':[7]}", 30);
        emptyRead(50, "n2");
        send(60, "n1", "n2", "{'type':'news','values':[7]}", 70);

        assertEquals(
                List.of("n0 n1 waited 10 travelled 10", "n1 n2 waited 30 travelled 10"),
                hops(propagation().slowestCompleteRoute().orElseThrow()));
    }

    /** n2 discards a part of a log that follows a gap. The repair has 7 at another position of the same list. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"[[1,[7]]] | [[0,[6,7]]]", "[[7]] | [[6,7]]", "[[{'value':7}]] | [[{'value':6},{'value':7}]]"})
    void aDiscardedMessageDoesNotRefuteItsField(String afterGap, String repair) {
        broadcast(5, "n0", 6);
        broadcast(10, "n0", 7);
        send(20, "n0", "n1", "{'type':'gossip','log':" + repair + "}", 30);
        send(20, "n0", "n2", "{'type':'gossip','log':" + afterGap + "}", 30);
        emptyRead(50, "n2");
        send(60, "n1", "n2", "{'type':'gossip','log':" + repair + "}", 70);

        Route route = propagation().slowestCompleteRoute().orElseThrow();
        assertEquals("6", route.value());
        assertEquals(List.of("n0 n1 waited 15 travelled 10", "n1 n2 waited 30 travelled 10"), hops(route));
    }

    @Test
    void theMedianValueIsNotTheSlowest() {
        for (long value = 1; value <= 5; value++) {
            broadcast(value, "n0", value);
            for (String peer : List.of("n1", "n2")) {
                send(100 * value, "n0", peer, "{'type':'news','value':" + value + "}", 100 * value + 10);
            }
        }
        assertEquals("3", propagation().medianRoute().orElseThrow().value());
        assertEquals("5", propagation().slowestCompleteRoute().orElseThrow().value());
    }
}

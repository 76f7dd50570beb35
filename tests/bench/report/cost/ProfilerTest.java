import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Body;
import bench.history.Event;
import bench.history.Header;
import bench.history.format.Json;
import bench.net.Message;
import bench.net.ReplyLinker;
import bench.report.cost.Profile;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.report.cost.Sample;
import bench.report.explain.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Counts each figure of a profile again from the journal, in the simplest way. */
class ProfilerTest {
    private static final int SEEDS = 3;

    /** A message, with the position of its event in the journal. */
    private record Sent(int at, long nanos, long id, String src, String dest, String text, JsonNode body) {

        String type() {
            return body.path("type").asString();
        }

        boolean answers(Sent request) {
            return src.equals(request.dest)
                    && dest.equals(request.src)
                    && request.body.has("msg_id")
                    && body.path("in_reply_to").equals(request.body.get("msg_id"));
        }

        boolean repeats(Sent earlier) {
            return at > earlier.at
                    && src.equals(earlier.src)
                    && dest.equals(earlier.dest)
                    && !body.has("in_reply_to")
                    && Message.withoutIds(text).equals(Message.withoutIds(earlier.text));
        }
    }

    private List<Specimen.Timed> journal;
    private List<Sent> all;

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
lib/examples/retry       | -w broadcast --node-count 3 --rate 10 --latency 700 --nemesis partition,loss
broadcast                | -w broadcast --node-count 4 --rate 20 --latency 20 --nemesis kill,duplicate
lib/examples/stored_logs | -w kafka --node-count 2 --concurrency 2n --rate 40 --latency 20 --key-count 2
lib/examples/leader_log  | -w kafka --node-count 2 --concurrency 2n --rate 60 --latency 50
counter                  | -w g-counter --node-count 3 --rate 30 --latency 10 --nemesis pause
""")
    void eachFigureIsWhatTheJournalHas(String script, String options, @TempDir Path classes) throws IOException {
        Scripts scripts = Scripts.compile(List.of(Shell.home().resolve(script + ".java")), classes);
        for (int seed = 1; seed <= SEEDS; seed++) {
            List<Specimen.Timed> events = new ArrayList<>();
            Scripts.Run played =
                    scripts.run(
                            script.replaceFirst(".*/", ""),
                            Scripts.parse(
                                    List.of((options + " --time-limit 2 --nemesis-interval 0.4").split(" ")), seed),
                            new ReplyLinker((nanos, event) -> events.add(new Specimen.Timed(nanos, event))));
            Profile profile =
                    new Run(
                                    played.outcome().history(),
                                    listener -> events.forEach(each -> listener.record(each.nanos(), each.event())))
                            .profiler()
                            .profile(Sample.NONE);
            read(events);

            long operations = played.outcome().history().invocations().count();
            assertEquals(operations, profile.operations());
            assertEquals(
                    played.outcome().stats().serverMessagesPerOp(operations), profile.messagesPerOperation(), 1e-6);
            assertTrue(profile.messageCount() > 0);
            profile.messages().forEach(row -> check(row, operations));
            assertEquals(
                    requests().map(Sent::type).distinct().sorted().map(this::latency).toList(), profile.requests());
            assertEquals(pollLag(), profile.pollLag());
        }
    }

    private void read(List<Specimen.Timed> events) {
        journal = new ArrayList<>(events);
        while (!(journal.getLast().event() instanceof Event.Operation)) {
            journal.removeLast();
        }
        all = new ArrayList<>();
        for (int at = 0; at < journal.size(); at++) {
            if (journal.get(at).event() instanceof Event.Send(long id, String src, String dest, Body body, _, _, _)) {
                JsonNode json = JsonMapper.shared().readTree(body.text());
                all.add(new Sent(at, journal.get(at).nanos(), id, src, dest, body.text(), json));
            }
        }
    }

    private void check(Row row, long operations) {
        List<Sent> own =
                all.stream()
                        .filter(each ->
                                Message.isBetweenServers(each.src, each.dest)
                                        && each.type().equals(row.type())
                                        && each.body.has("in_reply_to") == row.isReply()
                                        && row.service()
                                                .equals(
                                                        each.src.contains("-")
                                                                ? each.src
                                                                : each.dest.contains("-") ? each.dest : ""))
                        .toList();
        assertEquals(own.size(), row.count());
        assertEquals((double) own.size() / operations, row.perOperation());
        assertEquals(
                (double) own.stream().mapToInt(each -> each.text.length()).sum() / operations, row.bytesPerOperation());
        assertEquals(own.stream().filter(this::isLost).count(), row.lost());
        assertEquals(own.stream().filter(each -> own.stream().anyMatch(each::repeats)).count(), row.repeated());
        assertEquals(own.stream().filter(this::followsLostCopy).count(), row.afterLoss());
        assertEquals(
                own.stream()
                        .flatMap(each -> reply(each).stream())
                        .filter(reply -> reply.type().equals("error"))
                        .collect(
                                Collectors.groupingBy(
                                        reply -> reply.body.get("code").asString(), Collectors.counting())),
                row.refused());
        assertEquals(own.stream().filter(this::cameAfterRetry).count(), row.afterRetry());
    }

    private boolean isLost(Sent message) {
        return arrival(message).isEmpty()
                && journal.stream()
                        .anyMatch(each -> each.event() instanceof Event.Lost lost && lost.id() == message.id);
    }

    private boolean followsLostCopy(Sent message) {
        return all.reversed().stream().filter(message::repeats).findFirst().filter(this::isLost).isPresent();
    }

    private Optional<Sent> reply(Sent request) {
        return all.stream().filter(each -> each.at > request.at && each.answers(request)).findFirst();
    }

    private Optional<Integer> arrival(Sent message) {
        return IntStream.range(message.at, journal.size())
                .boxed()
                .filter(at -> journal.get(at).event() instanceof Event.Recv recv && recv.id() == message.id)
                .findFirst();
    }

    private boolean cameAfterRetry(Sent reply) {
        return all.stream()
                .filter(reply::answers)
                .filter(request -> reply(request).equals(Optional.of(reply)))
                .anyMatch(request ->
                        all.stream()
                                .anyMatch(retry ->
                                        retry.nanos > request.nanos
                                                && retry.repeats(request)
                                                && retry.at < arrival(reply).orElse(0)
                                                && isOfTimer(retry)));
    }

    private boolean isOfTimer(Sent message) {
        return journal.subList(0, message.at).stream()
                .noneMatch(each ->
                        each.nanos() == message.nanos
                                && each.event() instanceof Event.Recv recv
                                && recv.dest().equals(message.src));
    }

    /** Those whose client has just begun an operation that is not final. */
    private Stream<Sent> requests() {
        int finalPolls =
                (int)
                        journal.stream()
                                .takeWhile(each ->
                                        !(each.event() instanceof Event.Operation operation
                                                && operation.op().seeksToBeginning()))
                                .count();
        return all.stream()
                .filter(each -> each.at < finalPolls)
                .filter(each ->
                        journal.subList(0, each.at).reversed().stream()
                                .map(Specimen.Timed::event)
                                .filter(event ->
                                        event instanceof Event.Operation operation
                                                && operation.client().equals(each.src))
                                .limit(1)
                                .map(event -> ((Event.Operation) event).op())
                                .anyMatch(op -> op.isInvoke() && !op.isFinal()));
    }

    private Latency latency(String type) {
        List<Sent> own = requests().filter(each -> each.type().equals(type)).toList();
        return summary(
                type,
                own.size(),
                own.stream()
                        .flatMap(request ->
                                reply(request).stream()
                                        .filter(reply -> !reply.type().equals("error"))
                                        .flatMap(reply -> arrival(reply).stream())
                                        .map(at -> journal.get(at).nanos() - request.nanos)));
    }

    private static Latency summary(String type, int count, Stream<Long> nanos) {
        List<Long> sorted = nanos.sorted().toList();
        return new Latency(
                type, count, count - sorted.size(), sorted.get(sorted.size() / 2) / 1e6, sorted.getLast() / 1e6);
    }

    private Stream<Sent> answered(String type) {
        return requests().filter(each -> reply(each).filter(reply -> reply.type().equals(type + "_ok")).isPresent());
    }

    private Optional<Latency> pollLag() {
        List<Sent> sends = answered("send").toList();
        List<Long> lags =
                answered("poll")
                        .map(poll ->
                                poll.body.get("offsets").propertyNames().stream()
                                        .mapToLong(key -> lag(poll, key, sends))
                                        .max()
                                        .orElse(0))
                        .toList();
        return lags.isEmpty() ? Optional.empty() : Optional.of(summary("poll", lags.size(), lags.stream()));
    }

    private long lag(Sent poll, String key, List<Sent> sends) {
        Sent polled = reply(poll).orElseThrow();
        long next =
                polled.body
                        .path("msgs")
                        .path(key)
                        .valueStream()
                        .mapToLong(pair -> pair.get(0).asLong() + 1)
                        .max()
                        .orElse(poll.body.get("offsets").get(key).asLong());
        return sends.stream()
                .filter(send -> send.body.get("key").asString().equals(key))
                .map(send -> reply(send).orElseThrow())
                .filter(ok -> ok.at < polled.at && ok.body.get("offset").asLong() >= next)
                .min(Comparator.comparingLong(ok -> ok.body.get("offset").asLong()))
                .map(ok -> Math.max(0, poll.nanos - ok.nanos))
                .orElse(0L);
    }

    @Test
    void aHeaderIsWhatAParserReads() {
        Random random = new Random(1);
        List<String> texts = List.of("\"", "\\", "}", ",\"type\":\"inner\"", ":[", "é\n", "", "null");
        for (int i = 0; i < 500; i++) {
            ObjectNode body = JsonMapper.shared().createObjectNode();
            List<String> names = new ArrayList<>(List.of("type", "msg_id", "key", "a", "b", "\"", "in_reply_to"));
            Collections.shuffle(names, random);
            for (String name : names.subList(0, random.nextInt(names.size()))) {
                String text = texts.get(random.nextInt(texts.size())) + texts.get(random.nextInt(texts.size()));
                switch (random.nextInt(name.length() == 1 ? 4 : 2)) {
                    case 0 -> body.put(name, text);
                    case 1 -> body.put(name, random.nextInt());
                    case 2 -> body.putArray(name).add(text).addObject().put("type", text);
                    default -> body.putObject(name).put("msg_id", 1).putNull(text);
                }
            }
            assertEquals(
                    new Header(
                            body.path("type").asString(""),
                            body.path("msg_id").asString(""),
                            body.path("in_reply_to").asString(""),
                            "",
                            body.path("key").asString(""),
                            !Header.NAMES.containsAll(body.propertyNames())),
                    Body.of(Json.text(body)).header());
        }
    }
}

package bench.history.format;

import module java.base;
import bench.history.Attribution;
import bench.history.Body;
import bench.history.Cause;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.Journal;
import bench.history.KillPoint;
import bench.history.Op;
import bench.history.OpError;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file format of the journal: one JSON object a line. Each has {@code t}, nanoseconds since the first launch, and
 * {@code event}, which determines the other fields. {@code maelstrom help journal} lists them.
 */
public final class JournalFile {

    /** Reads the value of one field, and leaves the rest of the line to the parser. */
    private static final ObjectReader FIELD_READER =
            Json.TREE_READER.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private JournalFile() {
    }

    /** Each method throws an {@link UncheckedIOException} if the stream fails. */
    public static final class Writer implements Journal, Closeable {

        private final JsonGenerator out;

        /** Closes the stream when it is closed itself. */
        public Writer(OutputStream stream) {
            out = Json.MAPPER.writer().withRootValueSeparator("")
                    .with(JsonWriteFeature.ESCAPE_NON_ASCII) // UTF-8 cannot store the lone surrogates that nodes log
                    .createGenerator(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        }

        public void flush() {
            writing(out::flush);
        }

        @Override
        public void close() {
            writing(out::close);
        }

        @Override
        public void record(long nanos, Event event) {
            writing(() -> line(nanos, event));
        }

        private static void writing(Runnable action) {
            try {
                action.run();
            } catch (JacksonIOException e) {
                throw new UncheckedIOException(e.getCause());
            }
        }

        private void line(long nanos, Event event) {
            out.writeStartObject().writeNumberProperty("t", nanos);
            switch (event) {
                case Event.Send send -> {
                    message("send", send.id(), send.src(), send.dest())
                            .ifAny("as", send.claimedSrc().equals(send.src()) ? null : send.claimedSrc());
                    attribution(send.attribution());
                    send.request().ifPresent(answered -> out.writeNumberProperty("request", answered));
                    out.writeName("body").writeRawValue(send.body().text());
                }
                case Event.Recv(long id, String src, String dest) -> message("recv", id, src, dest);
                case Event.Lost(long id, String src, String dest, Event.Loss why) ->
                        message("lost", id, src, dest).field("why", lowerCase(why));
                case Event.Late(long id, String src, String dest, long untilNanos) ->
                        message("late", id, src, dest).field("until", untilNanos);
                case Event.NodeChange(String node, Event.State state, String why) ->
                        field("event", "node").field("node", node).field("state", lowerCase(state)).ifAny("why", why);
                case Event.PowerLoss(String node, String file, long lost, long kept, OptionalLong synced) -> {
                    field("event", "power-loss").field("node", node).field("file", file).field("lost", lost)
                            .field("kept", kept);
                    synced.ifPresent(time -> field("synced", time));
                }
                case Event.Log(String node, String text, Attribution by, _) ->
                        field("event", "log").field("node", node).field("line", text).attribution(by);
                case Event.Fault(_, String fault, boolean begins, FaultTarget target) -> field("event", "fault")
                        .field("fault", fault).field("state", begins ? "begin" : "end").field("value", target.value())
                        .ifAny("point", target instanceof KillPoint point ? point.write() : null);
                case Event.Operation(Op op, String node, String client) -> operation(op, node, client);
            }
            out.writeEndObject().writeRaw('\n');
        }

        private Writer message(String event, long id, String src, String dest) {
            out.writeStringProperty("event", event).writeNumberProperty("id", id)
                    .writeStringProperty("src", src).writeStringProperty("dest", dest);
            return this;
        }

        private void attribution(Attribution by) {
            if (by.cause() != Cause.Plain.UNRECORDED) {
                cause("cause", by.cause());
            }
            if (by.task() != Cause.UNKNOWN) {
                cause("task", by.task());
            }
        }

        private void cause(String name, Cause cause) {
            switch (cause) {
                case Cause.Arrival(long message) -> out.writeNumberProperty(name, message);
                case Cause.Plain plain -> out.writeStringProperty(name, lowerCase(plain));
            }
        }

        private void operation(Op op, String node, String client) {
            out.writeStringProperty("event", "op").writeNumberProperty("index", op.index())
                    .writeStringProperty("type", op.type().label()).writeNumberProperty("process", op.process());
            field("node", node).field("client", client).field("f", op.f()).field("value", op.value())
                    .ifAny("error", op.error());
            op.flags().forEach(flag -> field(flag, true));
        }

        private void ifAny(String name, Object value) {
            if (value != null) {
                field(name, value);
            }
        }

        private Writer field(String name, Object value) {
            Json.write(value, out.writeName(name));
            return this;
        }
    }

    /** Replays all events of a file, in order. A last line that a full disk has cut off does not count. */
    public static void read(Path file, Journal journal) {
        try (var in = new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            Body lastBody = Body.of("{}");
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                Line line;
                try {
                    line = Line.parse(text);
                } catch (StreamReadException e) {
                    if (in.readLine() == null) {
                        return;
                    }
                    throw e;
                }
                if (line.body != null && !line.body.equals(lastBody.text())) {
                    lastBody = Body.of(line.body); // as in a run, consecutive messages share a body if they can
                }
                journal.record(line.fields.path("t").asLong(), event(line.fields, lastBody));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A line of a journal. A report reads each line several times, and few bodies, so a body gets no tree yet.
     *
     * @param body the text of the field {@code body}, or null if the line has none
     */
    private record Line(ObjectNode fields, String body) {

        static Line parse(String text) {
            ObjectNode fields = JsonNodeFactory.instance.objectNode();
            String body = null;
            try (JsonParser parser = FIELD_READER.createParser(text)) {
                parser.nextToken();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    parser.nextToken();
                    if (name.equals("body")) {
                        int start = (int) parser.currentTokenLocation().getCharOffset();
                        parser.skipChildren();
                        body = text.substring(start, (int) parser.currentLocation().getCharOffset());
                    } else {
                        fields.set(name, FIELD_READER.readValue(parser));
                    }
                }
            }
            return new Line(fields, body);
        }
    }

    /** @param body is used only if the event is a sent message */
    private static Event event(JsonNode json, Body body) {
        long id = json.path("id").asLong();
        String src = json.path("src").asString();
        String dest = json.path("dest").asString();
        String node = json.path("node").asString();
        return switch (json.path("event").asString()) {
            case "send" -> new Event.Send(id, src, dest, body,
                    json.path("as").asString(src), attribution(json), json.path("request").longValueOpt());
            case "recv" -> new Event.Recv(id, src, dest);
            case "lost" -> new Event.Lost(id, src, dest, constant(Event.Loss.class, json.path("why")));
            case "late" -> new Event.Late(id, src, dest, json.path("until").asLong());
            case "node" -> new Event.NodeChange(node, constant(Event.State.class, json.path("state")),
                    json.path("why").asString(null));
            case "power-loss" -> new Event.PowerLoss(node, json.path("file").asString(), json.path("lost").asLong(),
                    json.path("kept").asLong(), json.path("synced").longValueOpt());
            case "log" -> new Event.Log(node, json.path("line").asString(), attribution(json));
            case "fault" -> Event.Fault.named(json.path("fault").asString(),
                    json.path("state").asString().equals("begin"), target(json))
                    .orElseThrow(() -> new IllegalArgumentException("there is no fault " + json.path("fault")));
            case "op" -> new Event.Operation(op(json), node, json.path("client").asString());
            default -> throw new IllegalArgumentException("not a line of a journal: " + json);
        };
    }

    private static FaultTarget target(JsonNode json) {
        return json.has("point") ? KillPoint.parse(json.path("point").asString())
                : FaultTarget.read(Json.read(json.path("value")));
    }

    private static Attribution attribution(JsonNode json) {
        return !json.has("cause") ? Attribution.UNRECORDED
                : new Attribution(cause(json.get("cause")), json.has("task") ? cause(json.get("task")) : Cause.UNKNOWN);
    }

    private static Cause cause(JsonNode json) {
        return json.isNumber() ? new Cause.Arrival(json.asLong()) : constant(Cause.Plain.class, json);
    }

    private static Op op(JsonNode json) {
        List<String> flags = json.propertyNames().stream().filter(name -> name.endsWith("?")).toList();
        return new Op(json.path("index").asInt(), json.path("t").asLong(), constant(Op.Type.class, json.path("type")),
                json.path("process").asInt(), json.path("f").asString(), Json.read(json.path("value")),
                OpError.of(Json.read(json.path("error"))), flags);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, JsonNode name) {
        return Enum.valueOf(type, name.asString().toUpperCase(Locale.ROOT));
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}

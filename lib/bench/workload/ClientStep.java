package bench.workload;

import module java.base;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What a client does next: it asks its node something, or its operation ends. */
public sealed interface ClientStep {

    /** The operation succeeded, with this value. */
    record Done(Object value) implements ClientStep {}

    /** The client crashes on purpose. Its next process gets a new client. */
    record Crash() implements ClientStep {}

    /**
     * Sends a request, and goes on with the reply, which has only this field besides those of the protocol, or none.
     * After an error or a time-out there is no reply, and the operation ends as {@link OperationType} says.
     */
    record Ask(ObjectNode request, String field, Function<Reply, ClientStep> next) implements ClientStep {

        /** Stands for any fields of a reply. */
        private static final String ANY = "*";

        private static final Set<String> OF_PROTOCOL = Set.of("type", "msg_id", "in_reply_to");

        /** Asks for no more than a confirmation. */
        Ask(ObjectNode request, ClientStep next) {
            this(request, null, _ -> next);
        }

        /** Takes whatever is answered. */
        static Ask freely(ObjectNode request, Function<ObjectNode, ClientStep> next) {
            return new Ask(request, ANY, reply -> next.apply(reply.body));
        }

        /** Goes on with a reply. Like Maelstrom, allows neither a missing nor an additional field. */
        public ClientStep take(ObjectNode body) {
            Reply reply = new Reply(body, field);
            if (ANY.equals(field)) {
                return next.apply(reply);
            }
            String type = request.get("type").asString() + "_ok";
            if (!type.equals(body.path("type").asString(""))) {
                throw reply.malformed("the type must be \"%s\"".formatted(type));
            }
            if (field != null && !body.has(field)) {
                throw reply.malformed("the field \"%s\" is missing in the %s".formatted(field, type));
            }
            for (String name : body.propertyNames()) {
                if (!name.equals(field) && !OF_PROTOCOL.contains(name)) {
                    throw reply.malformed("the field \"%s\" does not belong in the %s".formatted(name, type));
                }
            }
            if (body.has("msg_id") && !body.get("msg_id").isIntegralNumber()) {
                throw reply.malformed("the field \"msg_id\" must be an integer");
            }
            return next.apply(reply);
        }
    }

    /** The body of a request of this type, which has no other fields yet. */
    static ObjectNode request(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    /** A reply with the type and the fields of the protocol. Its field is returned as a value for a history. */
    record Reply(ObjectNode body, String field) {

        Object any() {
            return Json.read(body.get(field));
        }

        /** The field, which must hold an array. As in Maelstrom, null counts as an empty array. */
        public List<?> list() {
            JsonNode value = body.get(field);
            if (!value.isArray() && !value.isNull()) {
                throw malformed("the field \"%s\" must be an array".formatted(field));
            }
            return value.isNull() ? List.of() : (List<?>) Json.read(value);
        }

        /** The field, which must hold an integer of at most 64 bits. */
        public long integer() {
            JsonNode value = body.get(field);
            if (!value.isIntegralNumber() || !value.canConvertToLong()) {
                throw malformed("the field \"%s\" must be an integer of at most 64 bits".formatted(field));
            }
            return value.longValue();
        }

        MalformedReply malformed(String reason) {
            return new MalformedReply(reason + ", but the reply is " + body);
        }
    }

    /** Says how the body of a reply breaks the workload's protocol. */
    final class MalformedReply extends RuntimeException {

        public MalformedReply(String reason) {
            super(reason);
        }
    }
}

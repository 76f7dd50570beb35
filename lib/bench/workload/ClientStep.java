package bench.workload;

import module java.base;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a client does next in an operation: it sends a request to its node, finishes, or crashes.
 *
 * <p>An operation is a chain of such steps. For example, Kafka's poll is an {@link Ask} for messages, whose reply leads
 * to an {@code Ask} that commits their offsets, whose reply leads to {@link Done}.
 */
public sealed interface ClientStep {

    /** The operation has succeeded. The history records this value as its result. */
    record Done(Object value) implements ClientStep {}

    /** The client crashes on purpose. Its thread goes on as a new process, with a new client. */
    record Crash() implements ClientStep {}

    /**
     * The client sends a request, and waits for the reply. After an error or a timeout there is no next step, and the
     * operation ends as its {@link OperationType} says.
     *
     * @param field the one field that the reply must have besides those of the protocol; null if it must have none
     * @param next  turns the reply into the next step
     */
    record Ask(ObjectNode request, String field, Function<Reply, ClientStep> next) implements ClientStep {

        /** The value of {@link #field} that turns off all checks of the reply. */
        private static final String ANY_FIELDS = "*";

        private static final Set<String> PROTOCOL_FIELDS = Set.of("type", "msg_id", "in_reply_to");

        /** Sends a request whose reply is only an acknowledgement. */
        Ask(ObjectNode request, ClientStep next) {
            this(request, null, _ -> next);
        }

        /** Returns a step that accepts a reply of any form, and gives its whole body to {@code next}. */
        public static Ask acceptingAnyReply(ObjectNode request, Function<ObjectNode, ClientStep> next) {
            return new Ask(request, ANY_FIELDS, reply -> next.apply(reply.body));
        }

        /**
         * Checks the body of a reply, and returns the next step.
         *
         * @throws MalformedReply if the reply breaks the workload's protocol
         */
        public ClientStep take(ObjectNode body) {
            Reply reply = new Reply(body, field);
            if (!ANY_FIELDS.equals(field)) {
                checkForm(reply);
            }
            return next.apply(reply);
        }

        /** Checks the type and the fields. Like Maelstrom, it allows neither a missing nor an additional field. */
        private void checkForm(Reply reply) {
            ObjectNode body = reply.body;
            String expectedType = request.get("type").asString() + "_ok";
            if (!expectedType.equals(body.path("type").asString(""))) {
                throw reply.malformed("the type must be \"%s\"".formatted(expectedType));
            }
            if (field != null && !body.has(field)) {
                throw reply.malformed("the field \"%s\" is missing in the %s".formatted(field, expectedType));
            }
            for (String name : body.propertyNames()) {
                if (!name.equals(field) && !PROTOCOL_FIELDS.contains(name)) {
                    throw reply.malformed("the field \"%s\" does not belong in the %s".formatted(name, expectedType));
                }
            }
            if (body.has("msg_id") && !body.get("msg_id").isIntegralNumber()) {
                throw reply.malformed("the field \"msg_id\" must be an integer");
            }
        }
    }

    /** Returns the body of a request of this type, which has no other fields yet. */
    static ObjectNode request(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    /**
     * A node's reply. Its methods return the value of the one field that was asked for, in the form that a history
     * stores, and throw {@link MalformedReply} if that value has the wrong type.
     */
    record Reply(ObjectNode body, String field) {

        /** Returns the field's value, whatever its type. */
        Object any() {
            return Json.read(body.get(field));
        }

        /** Returns the field's value, which must be an array. As in Maelstrom, null counts as an empty array. */
        public List<?> list() {
            JsonNode value = body.get(field);
            if (value.isNull()) {
                return List.of();
            }
            if (!value.isArray()) {
                throw malformed("the field \"%s\" must be an array".formatted(field));
            }
            return (List<?>) Json.read(value);
        }

        /** Returns the field's value, which must be an integer of at most 64 bits. */
        public long integer() {
            JsonNode value = body.get(field);
            if (!value.isIntegralNumber() || !value.canConvertToLong()) {
                throw malformed("the field \"%s\" must be an integer of at most 64 bits".formatted(field));
            }
            return value.longValue();
        }

        /** Returns an exception whose message has this reason, followed by the whole reply. */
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

package bench.run.client;

import module java.base;
import bench.check.Phrases;
import bench.finding.Code;
import bench.finding.NodeError;
import bench.history.Header;
import bench.history.OpError;
import bench.net.Cluster;
import bench.net.EventLoop;
import bench.net.Message;
import bench.net.Network;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A client in the network. It sends one request at a time, and accepts only a reply to its latest request. */
public final class RpcClient {

    private static final long LOOK_NANOS = 1_000_000_000;

    private final EventLoop loop;
    private final Network network;
    private final Cluster cluster;
    private final String id;
    private final Conduct conduct;
    private final boolean isPatient;
    private final BitSet sent = new BitSet();
    private final BitSet abandoned = new BitSet();
    /** By the id of a request, the node whose reply was accepted. */
    private final Map<Integer, String> answeredBy = new HashMap<>();
    private IntSupplier msgIds = MessageIds.counting();
    private int lastMsgId;
    private Consumer<Answer> waiting;
    private boolean heardSinceRequest;

    public sealed interface Answer {
    }

    /** @param body is shared with all other readers of the message, so it must not be changed */
    public record Reply(ObjectNode body) implements Answer {
    }

    public record Failure(int code, String text, ObjectNode body) implements Answer {

        /** Such as {@code error 20: no such key}. Without a numeric code, it quotes the whole reply. */
        public String describe(UnaryOperator<String> quote) {
            return body.path("code").isIntegralNumber() ? "error " + body.get("code") + ": " + quote.apply(text)
                    : Phrases.plain(body.toString()) + ", an error without a whole number in \"code\"";
        }
    }

    /** No answer in time. A node that was killed, paused or deaf is excused; a total one has sent nothing at all. */
    public record Silence(boolean isExcused, boolean isTotal) implements Answer {
    }

    /** @param isPatient whether it waits for an answer without end */
    public RpcClient(EventLoop loop, Network network, Cluster cluster, String id, Conduct conduct, boolean isPatient) {
        this.loop = loop;
        this.network = network;
        this.cluster = cluster;
        this.id = id;
        this.conduct = conduct;
        this.isPatient = isPatient;
        network.add(id, this::receive);
    }

    /** The client's name in the network, such as {@code c7}. */
    public String id() {
        return id;
    }

    /** Takes the ids of its requests from here. They must grow. */
    void numberWith(IntSupplier ids) {
        msgIds = ids;
    }

    /** Leaves the network. A late reply then has no receiver. */
    public void close() {
        network.remove(id, this::afterwards);
    }

    /** Sends a request, and runs the event loop until the answer has come or the timeout is over. */
    public Answer call(String node, ObjectNode request, long timeoutMillis) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        send(node, request, timeoutMillis, answer::complete);
        return loop.await(answer);
    }

    /** Sends a request, and returns at once. A later event calls {@code onAnswer}. */
    public void send(String node, ObjectNode request, long timeoutMillis, Consumer<Answer> onAnswer) {
        if (waiting != null) {
            throw new IllegalStateException(id + " already waits for an answer");
        }
        lastMsgId = msgIds.getAsInt();
        sent.set(lastMsgId);
        network.send(id, node, request.put("msg_id", lastMsgId));
        heardSinceRequest = false;
        await(node, timeoutMillis, onAnswer);
    }

    /** Waits for the answer to the latest request, after a silence once more. */
    public void await(String node, long timeoutMillis, Consumer<Answer> onAnswer) {
        int msgId = lastMsgId;
        long sinceNanos = loop.now();
        waiting = onAnswer;
        if (isPatient) {
            return;
        }
        loop.timeout(TimeUnit.MILLISECONDS.toNanos(timeoutMillis), () -> {
            if (lastMsgId == msgId && waiting != null) {
                answer(new Silence(!cluster.hasBeenUpSince(node, sinceNanos), !heardSinceRequest));
            }
        });
    }

    /** Stops waiting for the answer to the latest request. If it still comes, that is not the node's fault. */
    void stopWaiting() {
        abandoned.set(lastMsgId);
        waiting = null;
    }

    /** Stops waiting a second or two after the node has gone deaf: what it said before has arrived by then. */
    public void giveUpOnceDeaf(String node, boolean wasDeaf) {
        loop.after(LOOK_NANOS, () -> {
            if (waiting != null && wasDeaf) {
                answer(new Silence(true, !heardSinceRequest));
            } else if (waiting != null) {
                giveUpOnceDeaf(node, cluster.isDeaf(node));
            }
        });
    }

    private void receive(Message message) {
        ObjectNode body = message.body().json();
        Code offence = offence(body);
        if (offence == null) {
            answeredBy.put(lastMsgId, message.src());
            answer(type(body).equals("error")
                    ? new Failure(code(body.path("code")), body.path("text").asString(""), body) : new Reply(body));
            return;
        }
        heardSinceRequest = true;
        if (offence == Code.LATE_REPLY && abandoned.get(body.get("in_reply_to").intValue())) {
            return;
        }
        if (offence == Code.SECOND_REPLY) {
            String firstNode = answeredBy.get(body.get("in_reply_to").intValue());
            conduct.noteSecondReply(message.src(), firstNode, type(body), loop.now(), body.toString());
        } else {
            conduct.note(message.src(), offence, type(body), loop.now(), body.toString());
        }
    }

    /** What is wrong with this message as a reply, or null if it is the expected one. */
    private Code offence(ObjectNode body) {
        JsonNode inReplyTo = body.path("in_reply_to");
        int msgId = inReplyTo.isIntegralNumber() ? inReplyTo.intValue(0) : 0; // 1.0 is not 1
        if (msgId < 1 || !sent.get(msgId)) {
            return Header.of(body).isReply() ? Code.STRAY_REPLY : Code.NOT_A_REPLY;
        } else if (answeredBy.containsKey(msgId)) {
            return Code.SECOND_REPLY;
        }
        return msgId < lastMsgId || waiting == null ? Code.LATE_REPLY : null;
    }

    /** Why this client had left when a message for it came. */
    private NodeError.Type afterwards(ObjectNode body) {
        return switch (offence(body)) {
            case SECOND_REPLY -> NodeError.Type.CLIENT_HAD_REPLY;
            case LATE_REPLY -> NodeError.Type.CLIENT_GAVE_UP;
            case null, default -> NodeError.Type.CLIENT_LEFT;
        };
    }

    private static String type(ObjectNode body) {
        return body.path("type").asString("");
    }

    /** The error code. One that is not an integer is unknown to Maelstrom, so the error is indefinite. */
    private static int code(JsonNode code) {
        return code.isIntegralNumber() ? code.intValue(OpError.UNKNOWN_CODE) : OpError.UNKNOWN_CODE;
    }

    private void answer(Answer answer) {
        if (waiting != null) {
            Consumer<Answer> onAnswer = waiting;
            waiting = null;
            onAnswer.accept(answer);
        }
    }
}

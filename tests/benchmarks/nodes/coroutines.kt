// Level 3c in Kotlin: a coroutine for each request, and one for each peer, which takes new values from a channel and
// repeats them until the peer acknowledges. save/KotlinCompiler.java names the libraries, and builds it.

import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.atomic.AtomicLong
import kotlinx.coroutines.*
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.serialization.json.*

// With the bug, a node takes a timeout for an acknowledgement, and so a partition loses values.
const val HAS_BUG = false

const val RPC_TIMEOUT_MILLIS = 500L

class Message(val src: String, val body: JsonObject) {
    val type = body.getValue("type").jsonPrimitive.content
}

fun parse(line: String): Message {
    val envelope = Json.parseToJsonElement(line).jsonObject
    return Message(envelope.getValue("src").jsonPrimitive.content, envelope.getValue("body").jsonObject)
}

class Node(private val id: String, peers: List<String>) {
    private val lastMessageId = AtomicLong()
    private val awaitedReplies = ConcurrentHashMap<Long, CompletableDeferred<Message>>()
    private val outboxes = peers.associateWith { Channel<Long>(Channel.UNLIMITED) }

    private val valuesLock = Mutex()
    private val values = sortedSetOf<Long>()

    fun startGossip(scope: CoroutineScope) {
        for ((peer, outbox) in outboxes) {
            scope.launch { gossip(peer, outbox) }
        }
    }

    suspend fun handle(message: Message) {
        val inReplyTo = message.body["in_reply_to"]
        if (inReplyTo != null) {
            awaitedReplies[inReplyTo.jsonPrimitive.long]?.complete(message)
            return
        }
        when (message.type) {
            "topology" -> reply(message)
            "broadcast" -> {
                val value = message.body.getValue("message").jsonPrimitive.long
                valuesLock.withLock { values.add(value) }
                outboxes.values.forEach { it.send(value) }
                reply(message)
            }
            "gossip" -> {
                val received = message.body.getValue("values").jsonArray.map { it.jsonPrimitive.long }
                valuesLock.withLock { values.addAll(received) }
                reply(message)
            }
            "read" -> {
                val known = valuesLock.withLock { values.toList() }
                reply(message) { put("messages", JsonArray(known.map(::JsonPrimitive))) }
            }
        }
    }

    private suspend fun gossip(peer: String, outbox: Channel<Long>) {
        val unacknowledged = mutableListOf<Long>()
        while (true) {
            if (unacknowledged.isEmpty()) {
                unacknowledged.add(outbox.receive())
            }
            unacknowledged.addAll(generateSequence { outbox.tryReceive().getOrNull() })
            val reply = rpc(peer, "gossip") { put("values", JsonArray(unacknowledged.map(::JsonPrimitive))) }
            if (reply != null || HAS_BUG) {
                unacknowledged.clear()
            }
        }
    }

    /** Returns the reply, or null after a timeout. */
    private suspend fun rpc(dest: String, type: String, fields: JsonObjectBuilder.() -> Unit): Message? {
        val messageId = lastMessageId.incrementAndGet()
        val reply = CompletableDeferred<Message>()
        awaitedReplies[messageId] = reply
        send(dest, type) {
            put("msg_id", messageId)
            fields()
        }
        try {
            return withTimeoutOrNull(RPC_TIMEOUT_MILLIS) { reply.await() }
        } finally {
            awaitedReplies.remove(messageId)
        }
    }

    fun reply(request: Message, fields: JsonObjectBuilder.() -> Unit = {}) {
        send(request.src, request.type + "_ok") {
            put("in_reply_to", request.body.getValue("msg_id"))
            fields()
        }
    }

    private fun send(dest: String, type: String, fields: JsonObjectBuilder.() -> Unit) {
        val envelope = buildJsonObject {
            put("src", id)
            put("dest", dest)
            putJsonObject("body") {
                put("type", type)
                fields()
            }
        }
        println(envelope)
    }
}

fun main() = runBlocking {
    val init = parse(readln())
    val id = init.body.getValue("node_id").jsonPrimitive.content
    val node = Node(id, init.body.getValue("node_ids").jsonArray.map { it.jsonPrimitive.content } - id)
    node.reply(init)

    val workers = CoroutineScope(Dispatchers.Default)
    node.startGossip(workers)
    for (line in generateSequence(::readlnOrNull)) {
        workers.launch { node.handle(parse(line)) }
    }
}

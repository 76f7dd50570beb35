//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

// Level 5c in plain Java, without the helper: records that Jackson binds, a loop over stdin, a thread for each request,
// and futures for the calls of lin-kv. Each log is a row of segments in lin-kv, and a send appends to the last segment
// with a compare-and-set.

// With the bug, a node that finds no segment creates it with a plain write, and may overwrite another node's message.
static final boolean HAS_BUG = false;

static final int SEGMENT_SIZE = 32;
static final long RPC_TIMEOUT_MILLIS = 1_000;

static final int TIMEOUT = 0;
static final int CRASH = 13;
static final int KEY_DOES_NOT_EXIST = 20;
static final int PRECONDITION_FAILED = 22;

static final JsonMapper JSON = JsonMapper.builder()
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
        .build();
static final TypeReference<List<Long>> SEGMENT = new TypeReference<>() {};

record Message(String src, String dest, Body body) {}

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Init.class, name = "init"),
    @JsonSubTypes.Type(value = InitOk.class, name = "init_ok"),
    @JsonSubTypes.Type(value = Send.class, name = "send"),
    @JsonSubTypes.Type(value = SendOk.class, name = "send_ok"),
    @JsonSubTypes.Type(value = Poll.class, name = "poll"),
    @JsonSubTypes.Type(value = PollOk.class, name = "poll_ok"),
    @JsonSubTypes.Type(value = CommitOffsets.class, name = "commit_offsets"),
    @JsonSubTypes.Type(value = CommitOffsetsOk.class, name = "commit_offsets_ok"),
    @JsonSubTypes.Type(value = ListCommittedOffsets.class, name = "list_committed_offsets"),
    @JsonSubTypes.Type(value = ListCommittedOffsetsOk.class, name = "list_committed_offsets_ok"),
    @JsonSubTypes.Type(value = Read.class, name = "read"),
    @JsonSubTypes.Type(value = ReadOk.class, name = "read_ok"),
    @JsonSubTypes.Type(value = Write.class, name = "write"),
    @JsonSubTypes.Type(value = WriteOk.class, name = "write_ok"),
    @JsonSubTypes.Type(value = Cas.class, name = "cas"),
    @JsonSubTypes.Type(value = CasOk.class, name = "cas_ok"),
    @JsonSubTypes.Type(value = Failure.class, name = "error")
})
sealed interface Body {}

sealed interface Request extends Body {
    long msgId();
}

sealed interface Reply extends Body {
    long inReplyTo();
}

record Init(long msgId, String nodeId) implements Request {}
record InitOk(long inReplyTo) implements Reply {}
record Send(long msgId, String key, long msg) implements Request {}
record SendOk(long inReplyTo, long offset) implements Reply {}
record Poll(long msgId, Map<String, Long> offsets) implements Request {}
record PollOk(long inReplyTo, Map<String, List<List<Long>>> msgs) implements Reply {}
record CommitOffsets(long msgId, Map<String, Long> offsets) implements Request {}
record CommitOffsetsOk(long inReplyTo) implements Reply {}
record ListCommittedOffsets(long msgId, List<String> keys) implements Request {}
record ListCommittedOffsetsOk(long inReplyTo, Map<String, Long> offsets) implements Reply {}

record Read(long msgId, String key) implements Body {}
record ReadOk(long inReplyTo, JsonNode value) implements Reply {}
record Write(long msgId, String key, Object value) implements Body {}
record WriteOk(long inReplyTo) implements Reply {}
record Cas(long msgId, String key, Object from, Object to, @JsonProperty("create_if_not_exists") boolean creates)
        implements Body {}
record CasOk(long inReplyTo) implements Reply {}
record Failure(long inReplyTo, int code, String text) implements Reply {}

static class RpcException extends RuntimeException {
    final int code;

    RpcException(int code, String text) {
        super(text);
        this.code = code;
    }
}

final ExecutorService executor = Executors.newCachedThreadPool();
final Map<Long, CompletableFuture<Reply>> pendingCalls = new ConcurrentHashMap<>();
final AtomicLong lastMsgId = new AtomicLong();
final Map<String, Long> firstOpenSegments = new ConcurrentHashMap<>(); // by key; all earlier segments are full
final Map<String, List<Long>> fullSegments = new ConcurrentHashMap<>(); // by name; they never change again
volatile String nodeId;

void main() throws IOException {
    BufferedReader stdin = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = stdin.readLine(); line != null; line = stdin.readLine()) {
        Message message = JSON.readValue(line, Message.class);
        switch (message.body()) {
            case Reply reply -> complete(reply);
            case Request request -> executor.execute(() -> serve(message.src(), request));
            default -> System.err.println("Unexpected message: " + line);
        }
    }
    executor.shutdown();
}

void serve(String client, Request request) {
    Reply reply;
    try {
        reply = switch (request) {
            case Init init -> init(init);
            case Send send -> new SendOk(send.msgId(), append(send.key(), send.msg()));
            case Poll poll -> poll(poll);
            case CommitOffsets commit -> commit(commit);
            case ListCommittedOffsets list -> listCommitted(list);
        };
    } catch (CompletionException e) {
        int code = e.getCause() instanceof TimeoutException ? TIMEOUT : CRASH;
        reply = new Failure(request.msgId(), code, e.getCause().toString());
    }
    send(client, reply);
}

InitOk init(Init request) {
    nodeId = request.nodeId();
    return new InitOk(request.msgId());
}

/** Appends a message to a log, and returns its offset. */
long append(String key, long msg) {
    while (true) {
        long index = firstOpenSegments.getOrDefault(key, 0L);
        List<Long> segment = readSegment(key, index).join();
        if (segment.size() == SEGMENT_SIZE) {
            firstOpenSegments.merge(key, index + 1, Math::max);
            continue;
        }
        List<Long> longer = new ArrayList<>(segment);
        longer.add(msg);
        long offset = index * SEGMENT_SIZE + segment.size();
        if (HAS_BUG && segment.isEmpty()) {
            call(id -> new Write(id, segmentName(key, index), longer)).join();
            return offset;
        }
        if (compareAndSet(segmentName(key, index), segment, longer).join()) {
            return offset;
        }
    }
}

PollOk poll(Poll request) {
    Map<String, CompletableFuture<List<Long>>> reads = new TreeMap<>();
    request.offsets().forEach((key, from) -> reads.put(key, readSegment(key, from / SEGMENT_SIZE)));

    Map<String, List<List<Long>>> msgs = new TreeMap<>();
    reads.forEach((key, read) -> {
        List<Long> segment = read.join();
        long from = request.offsets().get(key);
        long start = from - from % SEGMENT_SIZE;
        List<List<Long>> pairs = LongStream.range(from, start + segment.size())
                .mapToObj(offset -> List.of(offset, segment.get((int) (offset - start))))
                .toList();
        if (!pairs.isEmpty()) {
            msgs.put(key, pairs);
        }
    });
    return new PollOk(request.msgId(), msgs);
}

CommitOffsetsOk commit(CommitOffsets request) {
    CompletableFuture<?>[] commits = request.offsets().entrySet().stream()
            .map(entry -> raiseCommitted(entry.getKey(), entry.getValue()))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(commits).join();
    return new CommitOffsetsOk(request.msgId());
}

CompletableFuture<Void> raiseCommitted(String key, long offset) {
    return read(committedName(key)).thenCompose(stored -> {
        long committed = stored.map(JsonNode::asLong).orElse(-1L);
        if (committed >= offset) {
            return CompletableFuture.completedFuture(null);
        }
        return compareAndSet(committedName(key), committed, offset)
                .thenCompose(isSet -> isSet ? CompletableFuture.completedFuture(null) : raiseCommitted(key, offset));
    });
}

ListCommittedOffsetsOk listCommitted(ListCommittedOffsets request) {
    Map<String, CompletableFuture<Optional<JsonNode>>> reads = new TreeMap<>();
    request.keys().forEach(key -> reads.put(key, read(committedName(key))));

    Map<String, Long> offsets = new TreeMap<>();
    reads.forEach((key, read) -> read.join().ifPresent(offset -> offsets.put(key, offset.asLong())));
    return new ListCommittedOffsetsOk(request.msgId(), offsets);
}

CompletableFuture<List<Long>> readSegment(String key, long index) {
    String name = segmentName(key, index);
    List<Long> cached = fullSegments.get(name);
    if (cached != null) {
        return CompletableFuture.completedFuture(cached);
    }
    return read(name).thenApply(stored -> {
        List<Long> segment = stored.map(value -> JSON.treeToValue(value, SEGMENT)).orElse(List.of());
        if (segment.size() == SEGMENT_SIZE) {
            fullSegments.put(name, segment);
        }
        return segment;
    });
}

static String segmentName(String key, long index) {
    return "log/" + key + "/" + index;
}

static String committedName(String key) {
    return "committed/" + key;
}

CompletableFuture<Optional<JsonNode>> read(String key) {
    return call(id -> new Read(id, key))
            .thenApply(reply -> Optional.of(((ReadOk) reply).value()))
            .exceptionally(error -> recover(error, KEY_DOES_NOT_EXIST, Optional.empty()));
}

CompletableFuture<Boolean> compareAndSet(String key, Object from, Object to) {
    return call(id -> new Cas(id, key, from, to, true))
            .thenApply(_ -> true)
            .exceptionally(error -> recover(error, PRECONDITION_FAILED, false));
}

/** Returns the result if lin-kv has answered with the expected error, and passes on any other error. */
static <T> T recover(Throwable error, int expectedCode, T result) {
    if (error.getCause() instanceof RpcException e && e.code == expectedCode) {
        return result;
    }
    throw new CompletionException(error.getCause());
}

CompletableFuture<Reply> call(LongFunction<Body> request) {
    long msgId = lastMsgId.incrementAndGet();
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    pendingCalls.put(msgId, reply);
    send("lin-kv", request.apply(msgId));
    return reply.orTimeout(RPC_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
            .whenComplete((_, _) -> pendingCalls.remove(msgId));
}

void complete(Reply reply) {
    CompletableFuture<Reply> call = pendingCalls.get(reply.inReplyTo());
    if (call == null) {
        return; // it has timed out
    }
    if (reply instanceof Failure failure) {
        call.completeExceptionally(new RpcException(failure.code(), failure.text()));
    } else {
        call.complete(reply);
    }
}

void send(String dest, Body body) {
    String line = JSON.writeValueAsString(new Message(nodeId, dest, body));
    synchronized (System.out) {
        System.out.println(line);
        System.out.flush();
    }
}

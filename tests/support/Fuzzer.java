import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.net.Service;
import bench.net.nemesis.Fates.Dice;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a script made-up lines, and judges all that it says. A client gets one answer to each request, and nothing else
 * gets any. A request that is in order succeeds. What a node refuses must leave no trace: so its twin, which does not
 * get these lines, always says the same.
 */
final class Fuzzer {

    /** Requests that are in order, and messages that nodes send each other. */
    static final Map<String, List<String>> MESSAGES = Map.of(
            "echo", List.of("{'type':'echo','echo':'Please echo 35'}"),
            "unique_ids", List.of("{'type':'generate'}"),
            "broadcast", List.of("{'type':'topology','topology':{'n0':['n1'],'n1':['n0','n2'],'n2':['n1']}}",
                    "{'type':'broadcast','message':7}", "{'type':'broadcast','message':1000}", "{'type':'read'}",
                    "{'type':'gossip','segments':[['n1-5',0,[4,7]]]}", "{'type':'digest','lengths':{'n1-5':1}}"),
            "counter", List.of("{'type':'add','delta':3}", "{'type':'add','delta':-1}", "{'type':'read'}"),
            "kafka", List.of("{'type':'send','key':'k1','msg':123}", "{'type':'send','key':'2','msg':'x'}",
                    "{'type':'poll','offsets':{'k1':0,'2':4,'k3':0}}",
                    "{'type':'commit_offsets','offsets':{'k1':1,'k3':2}}",
                    "{'type':'list_committed_offsets','keys':['k1','2','k3']}"),
            "txn", List.of("{'type':'txn','txn':[['r',1,null],['w',1,6],['w',2,9]]}",
                    "{'type':'txn','txn':[['r',1,null],['r',2,null],['r',3,null]]}",
                    "{'type':'digest','incarnation':'n1-5','timestamps':{'n1-5':1}}",
                    "{'type':'delta','receiver':'n0-3','writes':[{'key':1,'value':2,'timestamp':1,'origin':'n1-5'}]}"));

    /** What nodes tell each other, and refuse if a client says it. */
    private static final Set<String> NEWS = Set.of("gossip", "digest", "delta", "batch");
    private static final Set<String> PEERS = Set.of("n1", "n2");

    /** Values that are rare, large, or too deep. */
    private static final List<String> VALUES = List.of("0", "-1", "-0", "1.0", "1.5", "1e3", "1e30",
            "9223372036854775807", "9223372036854775808", "9".repeat(900), "9".repeat(1_100), "\"\"", "\"\\u0000\"",
            "\"\\ud800\"", "\"\\n\\t\"", "\"😀ü\"", "\"n0\"", "\"1\"", '"' + "x".repeat(3_000) + '"', "null", "true",
            "[]", "{}", "[null]", "{\"\":null}", "{\"a\":{\"b\":[1,{\"c\":null}]}}", "[".repeat(400) + "]".repeat(400),
            "[".repeat(2_000) + "]".repeat(2_000)); // too deep for a process, and for the JVM of the bench

    /** What is no value in JSON. */
    private static final List<String> BROKEN = List.of("", "  ", "01", "+1", ".5", "1.", "NaN", "\"\\x\"",
            "\"tab\tinside\"", "'single'", "\"open", "tru", "[1,]", "{a:1}", "/* no */ 1", "\u0000", "\r", "\uFFFD",
            "[".repeat(50_000));

    private static final Pattern SCALAR = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[-+.\\w]+");
    private static final Pattern TOKEN = Pattern.compile(SCALAR + "|\\S");

    /** Null, and the blank texts that Jackson takes for null: a script may crash on them. */
    private static final Pattern NULL = Pattern.compile("null|\"(\\\\[nt]|\\\\u0000)*\"");
    private static final Pattern REFUSAL = Pattern.compile(
            "(?s)Not a message: .*|\\[error-reply .*] A message of .* ends with error 1[02]: .*");
    /** A lone surrogate as the name of a field, which JSON allows, but Jackson does not read. */
    private static final Pattern SURROGATE_NAME = Pattern.compile("(?i)\"\\\\ud[89a-f][0-9a-f]{2}\":");
    static final int LINES_A_LIFE = 500;
    /** How long a node may collect requests before it handles them, as kafka.java does. */
    private static final int BATCH_MILLIS = 3;
    private static final int LONGEST_LOG_LINE = 2_000;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final HandHeldNode.Main main;
    private final List<String> messages;
    private final List<JsonNode> requests;
    private final Set<String> types;
    private final Map<String, Integer> replies = new TreeMap<>();
    /** Gets what others refuse, for as long as there are lines, and shows whether that fills its memory. */
    private final Life survivor;

    Fuzzer(Scripts scripts, String name) {
        main = scripts.script(name)::run;
        messages = MESSAGES.get(name).stream().map(message -> message.replace('\'', '"')).toList();
        requests = messages.stream().map(JSON::readTree).filter(body -> !NEWS.contains(type(body))).toList();
        types = requests.stream().map(Fuzzer::type).collect(Collectors.toSet());
        survivor = new Life();
    }

    /** A node, and the services that it asks. */
    private final class Life {

        private final HandHeldNode node = HandHeldNode.running(main).initialized();
        private final Map<String, Service> services = Service.all(new Dice(1), false);

        /** Lets it handle a line, and returns what it says until it has nothing more to do. */
        private List<String> take(String line) {
            node.receiveBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
            return hear();
        }

        private List<String> pass(long millis) {
            node.pass(millis);
            return hear();
        }

        private List<String> hear() {
            List<String> all = new ArrayList<>();
            for (List<String> said = node.sentLines(); !said.isEmpty(); said = node.sentLines()) {
                all.addAll(said);
                said.stream().map(Fuzzer::readSentLine).filter(message -> services.containsKey(to(message)))
                        .forEach(this::serve);
            }
            return all;
        }

        private void serve(JsonNode request) {
            ObjectNode reply = services.get(to(request)).handle("n0", (ObjectNode) request.get("body"));
            reply.set("in_reply_to", request.at("/body/msg_id"));
            node.receiveBytes("{\"src\":\"%s\",\"dest\":\"n0\",\"body\":%s}%n".formatted(to(request), reply)
                    .getBytes(StandardCharsets.UTF_8));
        }

        private static String to(JsonNode message) {
            return message.path("dest").asString("");
        }
    }

    /** How many replies there were, by {@code ok} or the code of the error. */
    Map<String, Integer> replies() {
        return replies;
    }

    /** Each life has a seed of its own. */
    void run(int lines, long firstSeed) {
        for (long seed = firstSeed; seed < firstSeed + Math.ceilDiv(lines, LINES_A_LIFE); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Life node = new Life();
            Life twin = new Life();
            for (int i = 0; i < LINES_A_LIFE; i++) {
                String line = line(random, i);
                String where = "seed " + seed + ", line " + i + ": " + line.substring(0, Math.min(line.length(), 500));
                List<String> said = node.take(line);
                List<String> log = node.node.takeLog();
                if (log.stream().anyMatch(text -> REFUSAL.matcher(text).matches())) {
                    survivor.take(line);
                    survivor.node.takeLog();
                } else {
                    assertEquals(twin.take(line), said, where);
                    if (said.isEmpty()) {
                        said = node.pass(BATCH_MILLIS);
                        assertEquals(twin.pass(BATCH_MILLIS), said, where);
                    }
                }
                judge(line, said, log, where);
                if (random.nextInt(25) == 0) {
                    long millis = random.nextInt(600);
                    List<String> saidMeanwhile = node.pass(millis);
                    assertEquals(twin.pass(millis), saidMeanwhile, where);
                    saidMeanwhile.forEach(text -> judgeUnasked(readSentLine(text), where));
                }
            }
        }
    }

    /** A message in which up to three names, values or signs are changed. Most of them are still JSON. */
    String line(SplittableRandom random, int id) {
        String body = oneOf(messages, random).replaceFirst("}$", ",\"msg_id\":" + id + "}");
        String sender = random.nextInt(8) == 0 ? "n1" : "c" + random.nextInt(3);
        String line = "{\"src\":\"%s\",\"dest\":\"n0\",\"body\":%s}".formatted(sender, body);
        for (int changes = random.nextInt(4); changes > 0; changes--) {
            boolean breaks = random.nextInt(6) == 0;
            List<MatchResult> tokens = (breaks ? TOKEN : SCALAR).matcher(line).results().toList();
            if (!tokens.isEmpty()) {
                MatchResult token = oneOf(tokens, random);
                String other = breaks ? oneOf(BROKEN, random)
                        : random.nextBoolean() ? oneOf(tokens, random).group() : oneOf(VALUES, random);
                line = line.substring(0, token.start()) + other + line.substring(token.end());
            }
        }
        return line;
    }

    private static <T> T oneOf(List<T> things, SplittableRandom random) {
        return things.get(random.nextInt(things.size()));
    }

    private void judge(String line, List<String> said, List<String> log, String where) {
        JsonNode asked = tree(line);
        JsonNode msgId = asked.at("/body/msg_id");
        Map<Boolean, List<JsonNode>> byIsAnswer = said.stream().map(Fuzzer::readSentLine)
                .collect(Collectors.partitioningBy(message -> message.path("body").has("in_reply_to")));
        byIsAnswer.get(false).stream().filter(message -> !isRepairFor(asked, message))
                .forEach(message -> judgeUnasked(message, where));
        List<JsonNode> answers = byIsAnswer.get(true);
        int longest = LONGEST_LOG_LINE + asked.path("src").toString().length(); // a sender is named in full
        log.forEach(text -> assertTrue(text.length() <= longest || text.contains("\n\tat "), where));
        boolean isOfClient = asked.path("src").asString("").startsWith("c") && asked.path("dest").isString()
                && asked.path("body").isObject() && !asked.path("body").hasNonNull("in_reply_to");
        if (answers.isEmpty()) {
            boolean isIgnored = log.toString().contains("Not a message");
            assertTrue(isIgnored || !asked.isMissingNode(), where);
            assertTrue(isIgnored || !isOfClient || msgId.isMissingNode() || msgId.isNull(), where);
            return;
        }
        assertEquals(1, answers.size(), where);
        assertEquals("n0", answers.getFirst().path("src").asString(), where);
        assertTrue(!asked.path("src").isString() || asked.path("src").equals(answers.getFirst().path("dest")), where);
        assertEquals(msgId, answers.getFirst().at("/body/in_reply_to"), where);
        String code = answers.getFirst().at("/body/code").asString("ok");
        replies.merge(code, 1, Integer::sum);
        ObjectNode body = (ObjectNode) asked.path("body");
        String type = type(body);
        if (isOfClient && !NEWS.contains(type)) {
            assertEquals(!types.contains(type), code.equals("10"), where + said);
            assertTrue(!code.equals("13") || NULL.matcher(body.toString()).find(), where + said);
        }
        body.remove("msg_id");
        if (requests.contains(body)) {
            assertEquals(type + "_ok", type(answers.getFirst().path("body")), where + said);
        }
    }

    /** Whether a message answers a digest, or is the digest that answers gossip. The sender may be n0 itself. */
    private static boolean isRepairFor(JsonNode asked, JsonNode message) {
        String askedType = type(asked.path("body"));
        boolean isDigestForGossip = askedType.equals("gossip") && type(message.path("body")).equals("digest");
        return message.path("dest").equals(asked.path("src")) && (askedType.equals("digest") || isDigestForGossip);
    }

    /** What a node says by itself is for its peers, or for the services. */
    private static void judgeUnasked(JsonNode message, String where) {
        Collection<String> known = NEWS.contains(type(message.path("body"))) ? PEERS : Service.NAMES;
        assertTrue(known.contains(message.path("dest").asString()), where + message);
        assertEquals("n0", message.path("src").asString(), where);
    }

    private static String type(JsonNode body) {
        return body.path("type").asString("");
    }

    /** Empty if the line is no JSON. */
    static Optional<String> sender(String line) {
        return Optional.of(tree(line)).filter(message -> !message.isMissingNode())
                .map(message -> message.path("src").asString(""));
    }

    /**
     * Parses a line that a node has sent, and throws if it is not JSON. A node may use a string from a peer as the name
     * of a field, so a name that is a lone surrogate is read as a question mark.
     */
    private static JsonNode readSentLine(String line) {
        return JSON.readTree(SURROGATE_NAME.matcher(line).replaceAll("\"?\":"));
    }

    /** The message in a line; missing if it is no JSON. */
    private static JsonNode tree(String line) {
        try {
            return JSON.readTree(line);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }
}

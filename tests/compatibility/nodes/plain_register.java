//JAVA 25+
//SOURCES Request.java

// test: -w lin-kv --node-count 1 --concurrency 2n --time-limit 2 --rate 100
//
// Registers without the helper. With the argument "buggy", a read returns a value that nobody has written.

static final String UNWRITTEN = "99";
static final int KEY_DOES_NOT_EXIST = 20;
static final int PRECONDITION_FAILED = 22;

void main(String... args) {
    boolean isBuggy = List.of(args).contains("buggy");
    Map<String, String> registers = new HashMap<>();
    new Request(IO.readln()).reply("init_ok");
    while (IO.readln() instanceof String line) {
        Request request = new Request(line);
        String key = request.field("key");
        if (request.is("write")) {
            registers.put(key, request.field("value"));
            request.reply("write_ok");
        } else if (!registers.containsKey(key)) {
            request.reply("error", "code", KEY_DOES_NOT_EXIST);
        } else if (request.is("read")) {
            request.reply("read_ok", "value", isBuggy ? UNWRITTEN : registers.get(key));
        } else if (registers.replace(key, request.field("from"), request.field("to"))) {
            request.reply("cas_ok");
        } else {
            request.reply("error", "code", PRECONDITION_FAILED);
        }
    }
}

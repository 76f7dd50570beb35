//JAVA 25+
//SOURCES Request.java

// test: -w echo --node-count 2 --time-limit 2 --rate 10
//
// Each node needs its own run of a static block. With the argument "buggy", it skips that, and closes stdin too early.

static class Settings {
    static {
        System.setProperty("reply.type", "echo_ok");
    }

    static String replyType() {
        return System.getProperty("reply.type");
    }
}

void main(String... args) throws IOException {
    boolean isBuggy = List.of(args).contains("buggy");
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Request init = new Request(input.readLine());
    if (isBuggy) {
        System.in.close();
    }
    init.reply("init_ok");
    while (input.readLine() instanceof String line) {
        Request request = new Request(line);
        request.reply(isBuggy ? "echo_ok" : Settings.replyType(), "echo", request.field("echo"));
    }
}

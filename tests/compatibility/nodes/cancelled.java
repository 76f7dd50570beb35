//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w echo --node-count 1 --time-limit 2 --rate 20
//
// Throws an exception whose text sounds like a timeout. With the argument "buggy", it has not waited for anything.

static final int FAILING_REQUEST = 5;
static final int WAIT_MILLIS = 10;

record Echo(Object echo) {}
record EchoOk(Object echo) {}

int requests;

void main(String... args) {
    boolean isBuggy = List.of(args).contains("buggy");
    Maelstrom.serve(node -> node.on(Echo.class, request -> {
        if (++requests != FAILING_REQUEST) {
            return new EchoOk(request.echo());
        }
        if (!isBuggy) {
            node.sleep(WAIT_MILLIS);
        }
        throw new IllegalStateException("the request was cancelled");
    }));
}

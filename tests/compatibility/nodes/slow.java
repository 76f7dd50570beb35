//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w echo --node-count 1 --time-limit 2 --rate 20
//
// Gives up on one request after a wait, which --allow-slow excuses. With the argument "buggy", it throws at once.

static final int FAILING_REQUEST = 5;
static final int WAIT_MILLIS = 500;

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
        throw new IllegalStateException("no room");
    }));
}

//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w echo --node-count 1 --time-limit 1 --rate 20
//
// With the argument "buggy", every reply is wrong. So even a run in real time has a certain verdict.

record Echo(Object echo) {}
record EchoOk(Object echo) {}

void main(String... args) {
    boolean isBuggy = List.of(args).contains("buggy");
    Maelstrom.serve(node -> node.on(Echo.class, request -> new EchoOk(isBuggy ? "wrong" : request.echo())));
}

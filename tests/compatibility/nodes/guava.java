//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//DEPS com.google.guava:guava:33.4.0-jre
//SOURCES lib/Maelstrom.java

// test: -w echo --node-count 2 --time-limit 2 --rate 10
//
// A script on the helper with one call of a library that has threads. With the argument "buggy", every reply is wrong.

import com.google.common.collect.ImmutableSet;

record Echo(Object echo) {}
record EchoOk(Object echo) {}

void main(String... args) {
    boolean isBuggy = ImmutableSet.copyOf(args).contains("buggy");
    Maelstrom.serve(node -> node.on(Echo.class, request -> new EchoOk(isBuggy ? "wrong" : request.echo())));
}

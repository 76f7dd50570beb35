///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Logs.java

// level: 5a
//
// Correct, but slow: a poll returns at most three messages of a key, so a log of 1,100 messages takes 367 polls.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        List<List<Long>> poll(String key, long offset) {
            return LongStream.range(offset, end(key)).limit(3)
                    .mapToObj(each -> List.of(each, log(key).get(each))).toList();
        }
    });
}

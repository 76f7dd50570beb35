///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java

// level: 5a
//
// The bug: while one commit is being saved, another one may add a key, but not raise an offset. The next commit of that
// key covers up the loss.

boolean isSaving;

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        void commit(Map<String, Long> offsets) {
            if (isSaving) {
                offsets.forEach(committed::putIfAbsent);
                return;
            }
            committed.putAll(offsets);
            isSaving = true;
            node.linKv().write("latest commit", offsets);
            isSaving = false;
        }
    });
}

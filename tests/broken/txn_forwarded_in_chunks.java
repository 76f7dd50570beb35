///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedLists.java

// level: 9
// twin: txn_forwarded_whole
// needs: 2 operations
//
// The bug: a node forwards at most eight steps in a message, and the leader performs each message by itself. Another
// transaction can come between the chunks of a long one.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        @Override
        TxnOk answer(Txn request) {
            List<List<Object>> done = new ArrayList<>();
            for (List<List<Object>> chunk : request.txn().stream().gather(Gatherers.windowFixed(8)).toList()) {
                done.addAll(super.answer(new Txn(chunk)).txn());
            }
            return new TxnOk(done);
        }
    });
}

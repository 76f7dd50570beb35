///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedLists.java

// The bug: a list keeps only its first 1,024 elements.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        @Override
        TxnOk answer(Txn request) {
            lists.replaceAll((_, list) -> list.size() > 1_024 ? list.subList(0, 1_024) : list);
            return super.answer(request);
        }
    });
}

///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedStore.java

// The bug: a compare-and-set compares the value with the text of the expected one, so it always fails.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        CasOk cas(Cas request) {
            return super.cas(new Cas(request.key(), request.from().toString(), request.to()));
        }
    });
}

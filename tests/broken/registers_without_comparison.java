///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7a
//
// The bug: a compare-and-set changes the value, whatever it is, as long as there is one.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        CasOk cas(Cas request) {
            read(new Read(request.key()));
            set(request.key(), request.to());
            return new CasOk();
        }
    });
}

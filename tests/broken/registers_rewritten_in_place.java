///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7d
//
// The bug: the leader writes over its only file. A kill in the middle of that leaves the file empty.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        final Path file = node.disk().resolve(node.id());

        {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                values.put(Integer.valueOf(line.split("=")[0]), Integer.valueOf(line.split("=")[1]));
            }
        }

        @Override
        void set(Object key, Object value) {
            super.set(key, value);
            List<String> lines = values.entrySet().stream().map(Object::toString).toList();
            try {
                Files.write(file, lines);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    });
}

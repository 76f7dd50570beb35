///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/LedStore.java

// level: 7d
//
// The leader writes a new file, and then moves it over the old one. A kill leaves one of them whole.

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
                Files.move(Files.write(file.resolveSibling("draft"), lines), file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    });
}

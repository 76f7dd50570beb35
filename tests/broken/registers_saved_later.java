///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7d
//
// The bug: the leader saves its values ten times a second, and answers before that.

import tools.jackson.databind.json.JsonMapper;

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        final Path file = node.disk().resolve(node.id());

        {
            if (Files.exists(file)) {
                JsonMapper.shared().readValue(file, Map.class).forEach((key, value) ->
                        values.put(Integer.valueOf((String) key), value));
            }
            node.every(100, () -> Files.move(Files.write(file.resolveSibling("draft"),
                    JsonMapper.shared().writeValueAsBytes(values)), file, StandardCopyOption.ATOMIC_MOVE));
        }
    });
}

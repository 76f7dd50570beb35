///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The command maelstrom, for `jbang app install`
//JAVA 25+
//COMPILE_OPTIONS -J-XX:TieredStopAtLevel=1
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//FILES home/=../../README.md
//FILES home/=../../devbox.json
//FILES home/=../../echo.java
//FILES home/=../../unique_ids.java
//FILES home/=../../broadcast.java
//FILES home/=../../counter.java
//FILES home/=../../kafka.java
//FILES home/=../../txn.java
//FILES home/lib/=../**

import module java.base;

// JBang installs this script as the command `maelstrom`. Its jar holds the clone, or the unpacked package, that the
// script comes from. The first start unpacks that into the cache folder; each start runs lib/bin/maelstrom there.

/** Comes after the text of common.sh. $0 is the jar. If two first starts unpack it at once, one copy is thrown away. */
final String start = """
        find_cache || exit 255
        home=$cache/installed-$(cksum <"$0" | cut -d ' ' -f 1)
        if [ ! -d "$home" ]; then
          has_room 20 || exit 255
          new=$home.$$
          mkdir "$new" && (cd "$new" && "$JAVA_HOME/bin/jar" -xf "$0" home && chmod +x home/lib/bin/*) || exit 255
          [ -d "$home" ] || mv "$new/home" "$home"
          rm -rf "$new"
        fi
        exec "$home/lib/bin/maelstrom" "$@"
        """;

void main(String... words) throws IOException, InterruptedException {
    InputStream common = ClassLoader.getSystemResourceAsStream("home/lib/bin/common.sh");
    if (common == null) {
        System.err.println("maelstrom: from a URL, JBang brings only one script. Install a release instead: jbang app "
                + "install --force --name maelstrom "
                + "https://github.com/OWNER/gossip-glomers/releases/latest/download/maelstrom.jar");
        System.exit(255);
    }
    List<String> command = new ArrayList<>(List.of("sh", "-c", new String(common.readAllBytes()) + start));
    command.add(Path.of(System.getProperty("java.class.path")).toAbsolutePath().toString());
    command.addAll(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process maelstrom = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> { // Ctrl-C reaches both processes, other signals only this
        maelstrom.destroy();
        maelstrom.onExit().join();
    }));
    System.exit(maelstrom.waitFor());
}

import module java.base;

/** Variants of {@code plain_raft.java} that can stand in any folder. */
final class PlainRaft {

    static final String RESET_BY_HEARTBEAT = "leaderId = request.leaderId();\n    resetElectionTimer();";

    private PlainRaft() {}

    /** @param changes pairs of a text that the script has, and its replacement */
    static String edited(String... changes) throws IOException {
        String source =
                Files.readString(Shell.home().resolve("lib/examples/plain_raft.java"))
                        .replace("../Maelstrom", Shell.home() + "/lib/Maelstrom");
        for (int i = 0; i < changes.length; i += 2) {
            if (!source.contains(changes[i])) {
                throw new IllegalStateException("plain_raft.java no longer has: " + changes[i]);
            }
            source = source.replace(changes[i], changes[i + 1]);
        }
        return source;
    }
}

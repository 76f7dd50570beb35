import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;

/** Nodes in Python, if it is installed. */
final class Python {

    /** A node that answers all requests with their own fields; it ends with its input. */
    static final String ECHO = """
            import json, sys
            for line in sys.stdin:
                request = json.loads(line)
                body = request["body"]
                body["in_reply_to"] = body.pop("msg_id")
                body["type"] += "_ok"
                print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
            """;

    private static final boolean INSTALLED = isInstalled();

    private Python() {
    }

    private static boolean isInstalled() {
        try {
            return new ProcessBuilder("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 10))")
                    .redirectErrorStream(true).start().waitFor() == 0;
        } catch (IOException | InterruptedException e) {
            return false;
        }
    }

    /** The command that runs a program in {@code tests/}. */
    static List<String> command(String program) {
        return List.of("python3", Shell.home().resolve("tests").resolve(program).toString());
    }

    static void assumeInstalled() {
        MissingTool.skipUnless(INSTALLED, "python3 (3.10 or newer)");
    }

    /** Skips a test unless Python can run in virtual time, for which the bench compiles a library. */
    static void assumeSimulated() {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "programs are simulated on Linux only");
        assumeInstalled();
        Shell.assumeThereIs("cc");
    }
}

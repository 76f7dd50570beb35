package bench.node.preload.hook;

import module java.base;
import bench.base.io.Resource;
import bench.finding.Frame;
import bench.history.format.Json;
import bench.node.LaunchSpec;

/**
 * Records the stacks of a program on Node.js. {@code stack_hook.cjs} is the other side. The replay gets other random
 * numbers than the run did, so it gives no more lines once the node depends on one.
 */
final class JavaScriptHook extends StackHook {

    private static final String MODULE = "stack_hook.cjs";
    private static final Pattern RUNTIME = Pattern.compile("(?:.*/)?node(?:js)?");

    /** A frame as V8 prints it, with or without the name of its function. The file of an ES module is a URL. */
    private static final Pattern FRAME = Pattern.compile("[ (](file://)?(/.*):(\\d{1,9}):\\d+\\)?$");

    JavaScriptHook() throws IOException {
        Files.writeString(folder().resolve(MODULE), Resource.text("bench/node/preload/hook/" + MODULE));
    }

    /** Compiled programs are often called {@code node}, too, but they have no script among their arguments. */
    static boolean suits(LaunchSpec launch) {
        return RUNTIME.matcher(launch.words().getFirst()).matches()
                && launch.words().stream().anyMatch(word -> word.matches(".*\\.[cm]?[jt]s"));
    }

    @Override
    void install(Map<String, String> environment) {
        environment.merge(
                "NODE_OPTIONS",
                "--require " + Json.write(folder().resolve(MODULE).toString()),
                (given, ours) -> given + " " + ours);
    }

    @Override
    public void report() throws IOException {
        report(lines -> lines.stream().map(FRAME::matcher).filter(Matcher::find).map(JavaScriptHook::frame).toList());
    }

    private static Frame frame(MatchResult match) {
        String file =
                match.group(1) == null
                        ? match.group(2)
                        : URLDecoder.decode(match.group(2).replace("+", "%2B"), StandardCharsets.UTF_8);
        return new Frame(file, Integer.parseInt(match.group(3)));
    }
}

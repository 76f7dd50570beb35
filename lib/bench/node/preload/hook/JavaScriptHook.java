package bench.node.preload.hook;

import module java.base;
import bench.base.io.Resource;
import bench.finding.Frame;
import bench.history.format.Json;
import bench.node.LaunchSpec;

/**
 * Records the stacks from which a Node.js program sends its messages, by making Node.js load {@code stack_hook.cjs}
 * before the program. If the program was compiled with a source map, as from TypeScript, Node.js translates the stacks
 * to the original source.
 *
 * <p>With that module loaded, the program gets other random numbers than in the original run. So once the node's
 * behaviour depends on a random number, the replay differs from that run, and yields no more source lines.
 */
final class JavaScriptHook extends StackHook {

    private static final String MODULE = "stack_hook.cjs";

    /** Matches the commands {@code node} and {@code nodejs}, in any folder. */
    private static final Pattern NODE_COMMAND = Pattern.compile("(?:.*/)?node(?:js)?");

    /** Matches a JavaScript or TypeScript file, such as {@code main.js}, {@code main.cjs} or {@code main.mts}. */
    private static final Pattern SCRIPT_FILE = Pattern.compile(".*\\.[cm]?[jt]s");

    /**
     * Matches the location in a frame as V8 prints it, with or without the name of the function. The file of an ES
     * module is a URL. Examples: {@code at reply (/src/main.js:12:5)} and {@code at file:///src/main.mjs:12:5}.
     */
    private static final Pattern FRAME =
            Pattern.compile("[ (](?<scheme>file://)?(?<path>/.*):(?<line>\\d{1,9}):\\d+\\)?$");

    JavaScriptHook() throws IOException {
        Files.writeString(folder().resolve(MODULE), Resource.text("bench/node/preload/hook/" + MODULE));
    }

    /**
     * Whether the command runs a script on Node.js. Its name alone does not show that, because compiled programs are
     * often called {@code node}, too.
     */
    static boolean supports(LaunchSpec launch) {
        List<String> command = launch.commandLine();
        return NODE_COMMAND.matcher(command.getFirst()).matches()
                && command.stream().anyMatch(SCRIPT_FILE.asMatchPredicate());
    }

    @Override
    void install(Map<String, String> environment) {
        String quotedModule = Json.write(folder().resolve(MODULE).toString());
        String options = "--enable-source-maps --require " + quotedModule;
        environment.merge("NODE_OPTIONS", options, (existing, added) -> existing + " " + added);
    }

    @Override
    public void report() throws IOException {
        reportWrites(JavaScriptHook::parseStack);
    }

    /** Returns the frames that name a file. That leaves out the built-in modules of Node.js. */
    private static List<Frame> parseStack(List<String> lines) {
        return lines.stream().map(FRAME::matcher).filter(Matcher::find).map(JavaScriptHook::toFrame).toList();
    }

    private static Frame toFrame(MatchResult location) {
        boolean isUrl = location.group("scheme") != null;
        String file = isUrl ? decodeUrlPath(location.group("path")) : location.group("path");
        return new Frame(file, Integer.parseInt(location.group("line")));
    }

    /** Decodes escapes such as {@code %20}. A plus sign is escaped first, or URLDecoder would turn it into a space. */
    private static String decodeUrlPath(String path) {
        return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}

package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;

/**
 * Runs the {@code go} command in the context's folder. The folder matters, because a {@code go.mod} there can select
 * another toolchain.
 *
 * @param go          the executable
 * @param environment variables in addition to the context's
 */
public record GoCommand(Context context, Path go, Map<String, String> environment) {

    /** Matches the lines of stderr that are not errors: the heading of a package, download progress, blank lines. */
    private static final Pattern NOT_AN_ERROR = Pattern.compile("# .*|go: downloading .*|\\s*");

    /** The value for GOGC, whose default is 100. Go's tools end soon, so they need to collect garbage less often. */
    private static final String GC_TARGET_PERCENT = "400";

    /** How the command ended, with its stdout and its stderr. */
    public record Result(boolean isSuccess, String out, String errors) {

        public String firstError() {
            return firstErrorIn(errors);
        }
    }

    /** Returns the command for the {@code go} on the PATH, or empty if there is none. */
    public static Optional<GoCommand> onPath(Context context) {
        return context.onPath("go").map(go -> new GoCommand(context, go, Map.of()));
    }

    /** Returns the first line of a command's stderr that reports an error. */
    public static String firstErrorIn(String stderr) {
        return stderr.lines()
                .filter(NOT_AN_ERROR.asMatchPredicate().negate())
                .findFirst()
                .orElse("go failed without a message")
                .strip();
    }

    /** Returns a copy of this command that runs in another folder. */
    public GoCommand in(Path folder) {
        return new GoCommand(context.in(folder), go, environment);
    }

    /** Returns a copy of this command that also sets an environment variable. */
    public GoCommand with(String variable, String value) {
        Map<String, String> extended = new HashMap<>(environment);
        extended.put(variable, value);
        return new GoCommand(context, go, extended);
    }

    /** Returns the command line that runs {@code go} with these arguments. */
    public List<String> commandLine(List<String> arguments) {
        return Stream.concat(Stream.of(go.toAbsolutePath().toString()), arguments.stream()).toList();
    }

    /** Prepares a process with the folder and the environment of this command. */
    public ProcessBuilder processBuilder(List<String> command) {
        ProcessBuilder builder = context.process(command);
        builder.environment().putAll(environment);
        builder.environment().putIfAbsent("GOGC", GC_TARGET_PERCENT);

        // Go takes its working folder's name from $PWD, if that leads to the same folder. An inherited $PWD may go
        // through a symbolic link, and then the paths in an -overlay file would not match.
        builder.environment().put("PWD", context.absoluteFolder().toString());
        return builder;
    }

    /** Runs {@code go} to its end. If it cannot be started, the result is a failure with the reason as its stderr. */
    public Result run(List<String> arguments) throws IOException {
        try {
            Children.Output output = Children.capture(processBuilder(commandLine(arguments)));
            return new Result(output.isSuccess(), output.out(), output.err());
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            return new Result(false, "", e.getMessage());
        }
    }
}

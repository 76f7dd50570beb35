package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.base.os.Children;

/**
 * Runs the {@code go} command in the context's folder. That matters, because its {@code go.mod} can select another
 * toolchain.
 *
 * @param environment variables in addition to the context's
 */
public record GoCommand(Context context, Path go, Map<String, String> environment) {

    /** Lines that report progress, or name the package whose errors follow. */
    private static final Pattern NO_ERROR = Pattern.compile("# .*|go: downloading .*|\\s*");

    /** How the command ended, with its stdout and its stderr. */
    public record Result(boolean isSuccess, String out, String errors) {

        public String firstError() {
            return errors.lines()
                    .filter(NO_ERROR.asMatchPredicate().negate())
                    .findFirst()
                    .orElse("go failed without a message")
                    .strip();
        }
    }

    public GoCommand with(String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return new GoCommand(context, go, more);
    }

    /** The command line with these arguments. */
    public List<String> words(List<String> arguments) {
        return Stream.concat(Stream.of(go.toAbsolutePath().toString()), arguments.stream()).toList();
    }

    /** Prepares a process with the folder and the environment of this command. */
    public ProcessBuilder process(List<String> command) {
        ProcessBuilder builder = context.process(command);
        builder.environment().putAll(environment);
        builder.environment().putIfAbsent("GOGC", "400"); // Go's tools end soon, and need not collect garbage often
        // Go prefers $PWD if it leads to the same folder. Through a link, paths in an overlay would then not match.
        builder.environment().put("PWD", context.absoluteFolder().toString());
        return builder;
    }

    public Result run(List<String> arguments) throws IOException {
        Process process;
        try {
            process = Children.start(process(words(arguments)));
        } catch (IOException e) {
            return new Result(false, "", e.getMessage());
        }
        BackgroundTask<byte[]> errors = BackgroundTask.start(process.getErrorStream()::readAllBytes);
        try {
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(Children.await(process) == 0, out, new String(errors.await(), StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}

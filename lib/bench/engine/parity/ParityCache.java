package bench.engine.parity;

import module java.base;
import bench.base.io.AtomicFile;
import bench.engine.BuiltProgram;
import bench.engine.ProcessDifference;
import bench.engine.sim.StartScript.OnlyJava;
import bench.program.Builder;
import bench.program.Cache;
import bench.program.java.JavaCommand;
import bench.run.TestOptions;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores on disk whether a Java program behaves differently in-process and as a process, so that later tests of the
 * unchanged program can skip the {@link ParityCheck}.
 *
 * <p>Each result is a file, named by a hash of the program and of the trial's options. The file holds the difference as
 * JSON, or is empty if the check has found none.
 */
final class ParityCache {

    private final Cache cache;

    /** A hash of the bench's build, and of the program's files, arguments and environment. */
    private final String programKey;

    /**
     * The result of a finished check.
     *
     * @param difference empty if the program behaves alike in both places
     */
    record Result(Optional<ProcessDifference> difference) {}

    /** @param script the start script through which the process starts, if any */
    ParityCache(BuiltProgram program, JavaCommand command, Optional<OnlyJava> script) throws IOException {
        Builder builder = program.builder();
        List<Object> parts = new ArrayList<>();
        parts.add(builder.context().installation().build());
        parts.add(command.classpath());
        parts.add(command.mainClass());
        parts.add(command.options());
        parts.add(command.args());
        parts.add(command.folder());
        if (script.isPresent()) {
            parts.add(List.of(script.get().java().orElseThrow().toRealPath(), script.get().redirectsLog()));
        }
        parts.add(variablesAddedBy(command, builder.context().environment()));

        // The jar of a JBang script gets a new name with each change. For other programs, the content must be hashed.
        if (program.build().isEmpty()) {
            parts.add(program.file());
            for (Path file : command.files()) {
                parts.add(Cache.sha256Of(file));
            }
        }
        this.cache = builder.cache();
        this.programKey = Cache.key(parts);
    }

    /** Returns the variables that a command adds to the bench's own environment or changes in it, sorted by name. */
    private static Map<String, String> variablesAddedBy(JavaCommand command, Map<String, String> benchEnvironment) {
        Map<String, String> variables = new TreeMap<>(command.environment());
        variables.entrySet().removeAll(benchEnvironment.entrySet());
        return variables;
    }

    /** Returns the stored result for trials with these options, or empty if there is none or it is unreadable. */
    Optional<Result> read(TestOptions trialOptions) {
        try {
            String json = Files.readString(fileFor(trialOptions));
            if (json.isEmpty()) {
                return Optional.of(new Result(Optional.empty()));
            }
            ProcessDifference difference = JsonMapper.shared().readValue(json, ProcessDifference.class);
            return Optional.of(new Result(Optional.of(difference)));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** Stores the result for trials with these options: a difference, or that there is none. */
    void write(TestOptions trialOptions, Optional<ProcessDifference> difference) {
        try {
            String json = difference.map(JsonMapper.shared()::writeValueAsString).orElse("");
            AtomicFile.write(fileFor(trialOptions), json);
        } catch (IOException e) {
            // No harm is done: the next test repeats the check.
        }
    }

    private Path fileFor(TestOptions trialOptions) throws IOException {
        Set<String> omittedRequests = new TreeSet<>(trialOptions.without());
        Object workload = trialOptions.build().isPresent() ? trialOptions.build().get() : trialOptions.workload();
        List<?> parts = List.of(programKey, workload, trialOptions.settings().nodes(), omittedRequests);
        return cache.place("parity", Cache.key(parts));
    }
}

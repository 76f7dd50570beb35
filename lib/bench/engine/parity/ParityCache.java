package bench.engine.parity;

import module java.base;
import bench.base.io.AtomicFile;
import bench.engine.Engine.Request;
import bench.engine.ProcessDifference;
import bench.program.Builder;
import bench.program.Cache;
import bench.program.java.JavaCommand;
import bench.run.TestOptions;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the results of a program's {@link ParityCheck}, by its files and arguments, and the options of the trial. */
final class ParityCache {

    private final Cache cache;
    private final String program;

    record Result(Optional<ProcessDifference> difference) {}

    /** @param launchDetails what else decides how the process starts */
    ParityCache(Builder builder, Request request, JavaCommand command, List<?> launchDetails) throws IOException {
        List<Object> parts =
                new ArrayList<>(
                        List.of(
                                builder.context().installation().build(),
                                command.classpath(),
                                command.mainClass(),
                                command.options(),
                                command.args(),
                                command.folder(),
                                launchDetails));
        Map<String, String> ownVariables = new TreeMap<>(command.environment());
        ownVariables.entrySet().removeAll(builder.context().environment().entrySet());
        parts.add(ownVariables);
        if (request.build().isEmpty()) { // the jar of a script has another name after each change
            parts.add(request.file());
            for (Path file : command.files()) {
                parts.add(Cache.sha256().digest(Files.readAllBytes(file)));
            }
        }
        this.cache = builder.cache();
        this.program = Cache.key(parts);
    }

    Optional<Result> read(TestOptions trial) {
        try {
            String json = Files.readString(file(trial));
            return Optional.of(
                    new Result(
                            json.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(JsonMapper.shared().readValue(json, ProcessDifference.class))));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    void write(TestOptions trial, Optional<ProcessDifference> difference) {
        try {
            AtomicFile.write(file(trial), difference.map(JsonMapper.shared()::writeValueAsString).orElse(""));
        } catch (IOException e) {
            // The next test makes the check again.
        }
    }

    private Path file(TestOptions trial) throws IOException {
        return cache.place(
                "parity",
                Cache.key(
                        List.of(program, trial.workload(), trial.settings().nodes(), new TreeSet<>(trial.without()))));
    }
}

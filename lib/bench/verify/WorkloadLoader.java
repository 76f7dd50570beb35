package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.program.Builder;
import bench.program.java.CachedScript;
import bench.program.java.Sources;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.workload.file.WorkloadBuild;

/**
 * Compiles the workload file that {@code -w} names. This is the only way in which options get a workload's code, so
 * options that were merely read from a scenario or a stored run cannot execute anything.
 */
public final class WorkloadLoader {

    private WorkloadLoader() {}

    /**
     * Returns these options with the build of their workload, as its file is now. Options with a built-in workload stay
     * as they are. The code is loaded when the options are {@linkplain TestOptions#validated validated}.
     */
    public static TestOptions withBuild(TestOptions options, Builder builder) throws IOException {
        if (!options.hasWorkloadFile()) {
            return options;
        }
        Context context = builder.context();
        Path file = context.resolve(options.workload());
        String advice = "There is no such file. To start one: maelstrom new BankWorkload.java";
        UsageException.require(Files.isRegularFile(file), TestOption.WORKLOAD.flag, options.workload(), advice);

        try (var _ = context.activities().begin("building the workload")) {
            CachedScript script = CachedScript.build(file, context, builder.cache());
            return options.with(new WorkloadBuild(file.getFileName().toString(), script.sources(), script.classpath()));
        }
    }

    /** Returns a workload file and those that it includes now, even if they are missing; otherwise nothing. */
    public static List<Path> sourcesOf(TestOptions options, Context context) {
        if (!options.hasWorkloadFile()) {
            return List.of();
        }
        return Sources.mentionedBy(context.resolve(options.workload()).toAbsolutePath().normalize(), context);
    }
}

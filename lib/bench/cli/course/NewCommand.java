package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.os.Capability;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.course.RaftStarter;
import bench.course.Starter;
import bench.course.WorkloadPage;
import bench.program.BinParser;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.storage.Store;
import bench.workload.Workloads;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom new}: writes a script to start from. */
@Command(name = "new", description = "Creates a starter script with the messages of a workload, and a TODO for each "
        + "handler. A name such as BankWorkload.java gets the starter of a workload of your own.")
public final class NewCommand extends Subcommand {

    @Parameters(paramLabel = "FILE",
            description = "The script to write, such as echo.java. Its extension is a language that init offers.")
    private Path file;

    @Option(names = {"-w", "--workload"}, paramLabel = "NAME",
            completionCandidates = Completions.OfWorkloads.class,
            description = "The workload of the script. Default: the workload in the file's name.")
    private String workload;

    @Option(names = "--invariants", paramLabel = TestOption.RAFT, description = "Writes a starter for Raft, whose "
            + "header turns on the check of Raft's rules. In Java, it has Raft's messages. Implies -w lin-kv.")
    private String invariants;

    private static final String HELPER = "lib/Maelstrom.java";

    @Override
    public Integer call() throws IOException {
        if (workload == null && invariants == null && WorkloadStarter.isFor(file)) {
            new WorkloadStarter(context(), file).create();
            return ExitCode.OK;
        }
        if (invariants != null) {
            UsageException.requireOneOf("--invariants", invariants, List.of(TestOption.RAFT));
            workload = Objects.requireNonNullElse(workload, RaftStarter.WORKLOAD);
            UsageException.require(workload.equals(RaftStarter.WORKLOAD), "-w", workload,
                    "The starter for Raft needs -w " + RaftStarter.WORKLOAD);
        }
        create(context(), file, workload, invariants == null ? Algorithm.ANY : Algorithm.RAFT);
        return ExitCode.OK;
    }

    /** Which algorithm a starter prepares for. */
    public enum Algorithm { ANY, RAFT }

    /** @param workload null for the one in the file's name */
    public static void create(Context context, Path file, String workload, Algorithm algorithm) throws IOException {
        boolean isRaft = algorithm == Algorithm.RAFT;
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new UsageException("There is no folder " + folder);
        }
        if (!file.toString().endsWith(".java")) {
            UsageException.require(Capability.OTHER_LANGUAGES, BinParser.NO_SCRIPT);
        }
        WorkloadPage page = page(context, file, workload);
        Path own = context.home().toRealPath().resolve(HELPER);
        Path helper = folder.toRealPath().startsWith(context.home().toRealPath()) ? own : folder.toRealPath()
                .resolve(HELPER);
        boolean lacksHelper = file.toString().endsWith(".java") && Files.notExists(helper);
        try {
            new Starter(file, page, helper, isRaft).write();
            if (lacksHelper) {
                bringHelper(file, own, helper);
            }
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(context.shown(Path.of(e.getFile())) + " already exists, and is left as it is");
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        } catch (IOException e) {
            throw new IOException(file + " cannot be written: " + Store.reason(e));
        }
        context.out().println(file + " was created. It already runs, but answers each request with the error TODO.");
        if (lacksHelper) {
            context.out().println("The helper that it includes is in " + context.shown(helper.getParent())
                    + "; keep both together.");
        }
        printCommands(context, file, page, isRaft);
    }

    private static void printCommands(Context context, Path file, WorkloadPage page, boolean isRaft) {
        context.out().println();
        String typed = ShellWords.join(List.of(file.toString()));
        context.out().println("Test it:           maelstrom test --bin " + typed);
        context.out().println("Its messages:      maelstrom help " + page.workload());
        if (isRaft) {
            context.out().println("Raft's rules:      maelstrom help raft");
        }
        Catalogue.levels().stream().filter(challenge -> challenge.workload().equals(page.workload()))
                .filter(challenge -> !isRaft || challenge.level().equals(RaftStarter.FIRST_LEVEL))
                .findFirst().ifPresent(challenge -> context.out().println("Its first level:   maelstrom challenge "
                        + challenge.level() + " " + typed));
    }

    /** A script elsewhere gets its own helper, so that its folder can be committed and works on another machine. */
    private static void bringHelper(Path file, Path from, Path helper) throws IOException {
        try {
            Files.createDirectories(helper.getParent());
            AtomicFile.write(helper, Files.readAllBytes(from));
        } catch (IOException e) {
            Files.delete(file); // so that this command can be repeated
            throw e;
        }
    }

    private static WorkloadPage page(Context context, Path file, String workload) throws IOException {
        String name = workload != null ? workload : OwnTest.workloadInName(context.home(), file).orElseThrow(() ->
                new UsageException("Which workload is it for? For example: maelstrom new %s -w broadcast (there are %s)"
                        .formatted(ShellWords.join(List.of(file.toString())), String.join(", ", Workloads.names()))));
        return WorkloadPage.of(name).orElseThrow(() -> new UsageException("There is no workload " + name
                + "; there are "
                + String.join(", ", Workloads.names()) + ". For one of your own: maelstrom new BankWorkload.java"));
    }
}

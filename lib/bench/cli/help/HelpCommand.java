package bench.cli.help;

import module java.base;
import bench.base.UsageException;
import bench.base.io.Resource;
import bench.base.os.Capability;
import bench.base.text.LineWrapper;
import bench.base.text.Misspelling;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.course.Catalogue;
import bench.course.WorkloadPage;
import bench.engine.EngineKind;
import bench.history.FaultType;
import bench.net.Service;
import bench.net.nemesis.Faults;
import bench.workload.Workloads;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;
import picocli.CommandLine;

/** {@code maelstrom help}: commands, workloads, levels, and what else one must know to write a node. */
@Command(name = "help", description = "Explains a command, a workload, a level, or another topic.")
public final class HelpCommand extends Subcommand {

    private static final List<String> PAGES =
            List.of("terms", "helper", "protocol", "services", "faults", "search", "repeat", "journal", "scenario",
                    "workload", "raft");

    private static final int PAGE_COLUMNS = 100;

    /** The column in which the description of a topic or a fault begins, to the right of its name. */
    private static final int DESCRIPTION_COLUMN = 14;

    /** Indents a fault's name by two spaces, and pads it up to the description. */
    private static final String FAULT_NAME_FORMAT = "  %-" + (DESCRIPTION_COLUMN - 2) + "s";

    @Parameters(arity = "0..1", paramLabel = "TOPIC", completionCandidates = Topics.class,
            description = "A command (test), a workload (broadcast), a level (3d), terms, helper, protocol, "
                    + "services, faults, search, repeat, journal, scenario, workload, or raft.")
    private String topic;

    static final class Topics extends ArrayList<String> {
        Topics() {
            super(PAGES);
            addAll(Workloads.names());
        }
    }

    @Override
    public Integer call() throws IOException {
        PrintStream out = context().out();
        CommandLine root = spec.root().commandLine();
        Map<String, CommandLine> commands = root.getSubcommands();
        Optional<WorkloadPage> workload = Optional.ofNullable(topic).flatMap(WorkloadPage::of);
        if (topic == null) {
            root.usage(out);
            String topics = Resource.text("bench/cli/help/topics.txt")
                    .replace("{workloads}", String.join(", ", Workloads.names()));
            out.println(LineWrapper.wrap(topics, DESCRIPTION_COLUMN, PAGE_COLUMNS));
        } else if (commands.containsKey(topic)) {
            commands.get(topic).usage(out);
            Capability.refusalOfCommand(topic).ifPresent(out::println);
        } else if (Set.of("faults", "nemesis").contains(topic) || FaultType.NAMES.contains(topic)) {
            out.print(faultsPage());
        } else if (topic.equals("repeat")) {
            out.print(Resource.text("bench/cli/help/repeat.txt"));
            out.print(OptionListing.renderRepeatOptions(commands.get("test").getHelp()));
        } else if (PAGES.contains(topic)) {
            out.print(Resource.text("bench/cli/help/" + topic + ".txt"));
        } else if (workload.isPresent()) {
            print(out, workload.get());
        } else if (Service.NAMES.contains(topic)) {
            out.print(Resource.text("bench/cli/help/services.txt"));
        } else {
            explainLevel(commands.keySet());
        }
        return ExitCode.OK;
    }

    /**
     * Returns the text of {@code maelstrom help faults}. Its numbers and engines come from the code that injects the
     * faults, so they cannot go out of date.
     */
    private static String faultsPage() {
        String faults = FaultType.OF_NEMESIS.stream().map(HelpCommand::describe).collect(Collectors.joining("\n"));
        long recoverySeconds = TimeUnit.NANOSECONDS.toSeconds(Faults.RECOVERY_NANOS);
        return Resource.text("bench/cli/help/faults.txt")
                .replace("{faults}", faults)
                .replace("{recovery}", Long.toString(recoverySeconds));
    }

    /** Returns the lines for one fault: its name, its description, and the engines that can inject it. */
    private static String describe(FaultType fault) {
        String engines =
                List.of(EngineKind.values()).reversed().stream()
                        .filter(engine -> engine.injects(fault))
                        .map(EngineKind::toString)
                        .collect(Collectors.joining(", "));
        String entry = FAULT_NAME_FORMAT.formatted(fault) + Faults.describe(fault) + " (" + engines + ")";
        return LineWrapper.wrap(entry, DESCRIPTION_COLUMN, PAGE_COLUMNS);
    }

    private static void print(PrintStream out, WorkloadPage page) {
        out.println(page.text());
        out.println("\nA line with > is the body of a request, and the line below it is the body of its reply.");
        out.println("A node that cannot carry out a request replies with an error. See: maelstrom help protocol");
        if (Service.NAMES.contains(page.workload())) {
            out.println("Nodes can also call a service of the same name. See: maelstrom help services");
        }
        String script = "my_" + page.workload().replace('-', '_') + ".java";
        out.println("\nA script to start from:\n  maelstrom new " + script + " -w " + page.workload());
        out.println("To test it:\n  maelstrom test --bin " + script + " \\\n      "
                + String.join(" \\\n      ", page.test()));
    }

    private void explainLevel(Collection<String> commands) throws IOException {
        Optional<Catalogue.Challenge> level = Catalogue.named(topic);
        if (level.isPresent()) {
            new Levels(context()).print(level.get());
            return;
        }
        List<String> topics = new ArrayList<>(commands);
        topics.addAll(new Topics());
        throw new UsageException("There is no help on " + topic + "; "
                + Misspelling.nearest(topic, topics).map(nearest -> "did you mean " + nearest + "?")
                        .orElse("maelstrom help lists the topics"));
    }
}

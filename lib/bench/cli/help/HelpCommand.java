package bench.cli.help;

import module java.base;
import bench.base.UsageException;
import bench.base.io.Resource;
import bench.base.os.Capability;
import bench.base.text.Misspelling;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.course.Catalogue;
import bench.course.WorkloadPage;
import bench.history.FaultType;
import bench.net.Service;
import bench.workload.Workloads;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;
import picocli.CommandLine;

/** {@code maelstrom help}: commands, workloads, levels, and what else one must know to write a node. */
@Command(name = "help", description = "Explains a command, a workload, a level, or one of terms, helper, "
        + "protocol, services, faults, journal, scenario, raft.")
public final class HelpCommand extends Subcommand {

    private static final List<String> PAGES =
            List.of("terms", "helper", "protocol", "services", "faults", "journal", "scenario", "raft");

    @Parameters(arity = "0..1", paramLabel = "TOPIC", completionCandidates = Topics.class,
            description = "A command (test), a workload (broadcast), a level (3d), terms, helper, protocol, "
                    + "services, faults, journal, scenario, or raft.")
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
        if (topic == null) {
            root.usage(out);
            out.print(Resource.text("bench/cli/help/topics.txt").replace("{workloads}",
                    String.join(", ", Workloads.names()).replace(" txn-list", "\n              txn-list")));
        } else if (commands.containsKey(topic)) {
            commands.get(topic).usage(out);
            Capability.refusalOfCommand(topic).ifPresent(out::println);
        } else if (Set.of("faults", "nemesis").contains(topic) || FaultType.NAMES.contains(topic)) {
            out.print(FaultsPage.text());
        } else if (PAGES.contains(topic)) {
            out.print(Resource.text("bench/cli/help/" + topic + ".txt"));
        } else if (WorkloadPage.of(topic).isPresent()) {
            print(out, WorkloadPage.of(topic).get());
        } else if (Service.NAMES.contains(topic)) {
            out.print(Resource.text("bench/cli/help/services.txt"));
        } else {
            explainLevel(commands.keySet());
        }
        return ExitCode.OK;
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

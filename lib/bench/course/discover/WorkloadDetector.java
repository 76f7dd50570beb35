package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.node.LaunchSpec;
import bench.program.BuildException;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder.Found;

/** Decides which workloads a program is for, from its answers to a {@link WorkloadProbe}, or else from its code. */
record WorkloadDetector(Context context, StartChecker starts) {

    /** @param problem why the program serves no workload, if the user should know */
    record Probed(Found program, Set<String> workloads, Optional<String> problem) {

        static Probed serving(Found program, Set<String> workloads) {
            return new Probed(program, workloads, Optional.empty());
        }

        static Probed untested(Found program, String problem) {
            return new Probed(program, Set.of(), Optional.of(problem));
        }
    }

    /** A program that chooses its workload by an argument gets a result for each such argument. */
    List<Probed> probeEach(Collection<Found> programs) throws InterruptedException {
        return WorkloadProbe.inParallel(
                        context,
                        "asking programs which workloads they serve",
                        programs.stream().<Callable<List<Probed>>>map(each -> () -> probe(each)).toList())
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Probed> probe(Found program) throws InterruptedException {
        try {
            LaunchSpec launch = starts.probe(program).launch();
            Path code = program.isGo() ? Path.of(launch.words().getFirst()) : program.file();
            if (program.isGo() && !NodeRecognizer.binaryMentionsProtocol(Files.newInputStream(code))) {
                return List.of(); // a tool in the same module
            }
            StartChecker.Result start = starts.check(program);
            Set<String> answered = start.answers() ? answeredBy(start.working().orElseThrow()) : Set.of();
            if (!answered.isEmpty()) {
                return List.of(Probed.serving(program, answered));
            }
            List<Probed> variants = byArgument(program, start);
            return variants.isEmpty() ? List.of(byCode(program, start, code)) : variants;
        } catch (BuildException | IOException e) {
            return List.of(
                    Probed.untested(
                            program,
                            reason(e).replaceFirst("^" + Pattern.quote(context.shown(program.file()) + " "), "it ")));
        }
    }

    private Set<String> answeredBy(Found program) throws IOException, InterruptedException {
        WorkloadProbe probe = starts.probe(program);
        Set<String> workloads = new TreeSet<>(probe.workloads());
        if ((workloads.isEmpty() || workloads.contains("txn-rw-register")) && probe.servesOnlyLists()) {
            workloads.remove("txn-rw-register");
            workloads.add("txn-list-append");
        }
        return workloads;
    }

    private List<Probed> byArgument(Found program, StartChecker.Result start) throws IOException, InterruptedException {
        Found started = start.working().orElse(program);
        String usage = start.exit().map(exit -> String.join("\n", exit.log())).orElse("");
        return new ArgumentProbe(context, started, starts.probe(started))
                .variants(usage).entrySet().stream()
                        .map(variant -> Probed.serving(variant.getKey(), Set.of(variant.getValue())))
                        .toList();
    }

    /**
     * A program that waits for messages and answers none may need peers, or have a bug. If it has code for just one
     * workload, the tests of that workload will tell.
     */
    private static Probed byCode(Found program, StartChecker.Result start, Path code) throws IOException {
        boolean exitsAtOnce = !start.answers() && start.exit().isPresent();
        Set<String> mentioned = exitsAtOnce || !Files.isRegularFile(code) ? Set.of() : WorkloadProbe.mentionedIn(code);
        if (mentioned.size() == 1) {
            return Probed.serving(program, mentioned);
        }
        return Probed.untested(
                program,
                start.answers()
                        ? "it answers init, but no request of any level. It may need an argument."
                        : "it "
                                + start.error()
                                        .orElse("does not answer init. It may be a library, or need an argument."));
    }

    /** Why a program cannot be built or started, without the prefix {@code --bin} or the name of a Go package. */
    String reason(Exception e) {
        return context.shown(e.getMessage().replaceFirst("^(--bin: |# \\S+\n)", ""));
    }
}

package bench.cli.scorecard;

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
    }

    List<Probed> probeEach(Collection<Found> programs) throws InterruptedException {
        return WorkloadProbe.inParallel(context, "asking programs which workloads they serve",
                programs.stream().<Callable<Probed>>map(each -> () -> probe(each)).toList());
    }

    Probed probe(Found program) throws InterruptedException {
        String problem;
        try {
            LaunchSpec launch = starts.probe(program).launch();
            Path code = program.isGo() ? Path.of(launch.words().getFirst()) : program.file();
            if (program.isGo() && !NodeRecognizer.binaryMentionsProtocol(Files.newInputStream(code))) {
                return new Probed(program, Set.of(), Optional.empty()); // a tool in the same module
            }
            StartChecker.Result start = starts.check(program);
            Set<String> workloads = new TreeSet<>(workloads(start, code));
            if (start.answers() && workloads.contains("txn-rw-register")
                    && starts.probe(start.working().orElseThrow()).servesOnlyLists()) {
                workloads.remove("txn-rw-register");
                workloads.add("txn-list-append");
            }
            if (!workloads.isEmpty()) {
                return new Probed(program, workloads, Optional.empty());
            }
            problem = start.answers() ? "it answers init, but no request of any level. It may need an argument."
                    : "it " + start.error().orElse("does not answer init. It may be a library, or need an argument.");
        } catch (BuildException | IOException e) {
            problem = reason(e);
        }
        return new Probed(program, Set.of(), Optional.of(problem));
    }

    /**
     * A program that waits for messages and answers none may need peers, or have a bug. If it has code for just one
     * workload, the tests of that workload will tell.
     */
    private Set<String> workloads(StartChecker.Result start, Path code) throws IOException, InterruptedException {
        Set<String> answered = start.answers() ? starts.probe(start.working().orElseThrow()).workloads() : Set.of();
        boolean exitsAtOnce = !start.answers() && start.exit().isPresent();
        if (!answered.isEmpty() || exitsAtOnce || !Files.isRegularFile(code)) {
            return answered;
        }
        Set<String> mentioned = WorkloadProbe.mentionedIn(code);
        return mentioned.size() == 1 ? mentioned : Set.of();
    }

    /** Why a program cannot be built or started, without the prefix {@code --bin} or the name of a Go package. */
    String reason(Exception e) {
        return context.shown(e.getMessage().replaceFirst("^(--bin: |# \\S+\n)", ""));
    }
}

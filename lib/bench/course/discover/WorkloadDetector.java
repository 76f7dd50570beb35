package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.node.LaunchSpec;
import bench.program.BuildException;
import bench.program.discover.FoundProgram;
import bench.program.discover.NodeRecognizer;

/**
 * Finds out which workloads a program implements, for a program such as {@code main.py} whose name does not say.
 *
 * <p>It tries three methods in turn: sending the program requests of each workload, doing so with command-line
 * arguments that may select a workload, and searching the program's code for reply types such as {@code echo_ok}.
 */
record WorkloadDetector(Context context, StartChecker startChecker) {

    private static final String REGISTER_TRANSACTIONS = "txn-rw-register";
    private static final String LIST_TRANSACTIONS = "txn-list-append";

    /**
     * The workloads that one program was found to serve.
     *
     * @param problem why the program serves no workload; empty if it serves some
     */
    record Detection(FoundProgram program, Set<String> workloads, Optional<String> problem) {

        static Detection serving(FoundProgram program, Set<String> workloads) {
            return new Detection(program, workloads, Optional.empty());
        }

        static Detection failed(FoundProgram program, String problem) {
            return new Detection(program, Set.of(), Optional.of(problem));
        }
    }

    /**
     * Examines the programs in parallel. Most programs get one result. A program that selects its workload by an
     * argument gets one for each such argument, and a Go program that turns out not to be a node gets none.
     */
    List<Detection> detectAll(Collection<FoundProgram> programs) throws InterruptedException {
        String activity = "asking programs which workloads they serve";
        List<List<Detection>> perProgram = ParallelProbes.run(context, activity, programs, this::detectOrExplain);
        return perProgram.stream().flatMap(List::stream).toList();
    }

    /** Examines one program. If it cannot be built or started, the result has the reason as its problem. */
    private List<Detection> detectOrExplain(FoundProgram program) throws InterruptedException {
        try {
            return detect(program);
        } catch (BuildException | IOException e) {
            // The note that shows this problem already begins with the file's name.
            String leadingFileName = "^" + Pattern.quote(context.shown(program.file()) + " ");
            String problem = startChecker.describe(e).replaceFirst(leadingFileName, "it ");
            return List.of(Detection.failed(program, problem));
        }
    }

    private List<Detection> detect(FoundProgram program) throws IOException, InterruptedException {
        LaunchSpec launch = startChecker.probeFor(program).launch(); // builds the program
        Path codeFile = program.file();
        if (program.isGo()) {
            codeFile = Path.of(launch.commandLine().getFirst()); // the compiled binary
            if (!NodeRecognizer.binaryMentionsProtocol(Files.newInputStream(codeFile))) {
                return List.of(); // a tool in the same Go module as a node
            }
        }

        StartChecker.Result start = startChecker.check(program);
        if (start.answersInit()) {
            Set<String> workloads = detectByRequests(start.workingProgram().orElseThrow());
            if (!workloads.isEmpty()) {
                return List.of(Detection.serving(program, workloads));
            }
        }

        List<Detection> variants = detectByArguments(program, start);
        if (!variants.isEmpty()) {
            return variants;
        }
        return List.of(detectByCode(program, start, codeFile));
    }

    private Set<String> detectByRequests(FoundProgram program) throws IOException, InterruptedException {
        WorkloadProbe probe = startChecker.probeFor(program);
        Set<String> workloads = new TreeSet<>(probe.probeAllWorkloads());

        // Both kinds of transactions use the request type txn. A node for lists may acknowledge a transaction on
        // registers, or may fail on it.
        boolean mayServeLists = workloads.isEmpty() || workloads.contains(REGISTER_TRANSACTIONS);
        if (mayServeLists && probe.servesOnlyListTransactions()) {
            workloads.remove(REGISTER_TRANSACTIONS);
            workloads.add(LIST_TRANSACTIONS);
        }
        return workloads;
    }

    private List<Detection> detectByArguments(FoundProgram program, StartChecker.Result start)
            throws IOException, InterruptedException {
        FoundProgram runnable = start.workingProgram().orElse(program);
        String usage = start.earlyExit().map(EarlyExit::logText).orElse("");
        ArgumentProbe argumentProbe = new ArgumentProbe(context, runnable, startChecker.probeFor(runnable));

        Map<FoundProgram, String> workloadByVariant = argumentProbe.findVariants(usage);
        return workloadByVariant.entrySet().stream()
                .map(entry -> Detection.serving(entry.getKey(), Set.of(entry.getValue())))
                .toList();
    }

    /**
     * Guesses the workload of a program that has answered no request. If it waits for messages, it may need peers or
     * have a bug. So if its code mentions exactly one workload, it gets that workload's tests, which will show why.
     */
    private static Detection detectByCode(FoundProgram program, StartChecker.Result start, Path codeFile)
            throws IOException {
        boolean exitsAtOnce = !start.answersInit() && start.earlyExit().isPresent();
        if (!exitsAtOnce && Files.isRegularFile(codeFile)) {
            Set<String> mentioned = WorkloadProbe.workloadsMentionedIn(codeFile);
            if (mentioned.size() == 1) {
                return Detection.serving(program, mentioned);
            }
        }
        return Detection.failed(program, whyNoWorkload(start));
    }

    private static String whyNoWorkload(StartChecker.Result start) {
        if (start.answersInit()) {
            return "it answers init, but no request of any level. It may need an argument.";
        }
        return "it " + start.error().orElse("does not answer init. It may be a library, or need an argument.");
    }
}

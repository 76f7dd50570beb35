import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.check.Status;
import bench.cli.print.ResultPage;
import bench.course.Catalogue;
import bench.course.Solution;
import bench.engine.BuiltProgram;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.sim.Player;
import bench.finding.Frame;
import bench.node.jvm.AbandonedThreads;
import bench.node.jvm.NodeConsole;
import bench.program.java.Build;
import bench.report.explain.trace.Trace;
import bench.run.Plan;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.shrink.DeliveryTimes;
import bench.search.shrink.Evidence;
import bench.search.shrink.ShrinkResult;
import bench.verify.Counterexample;
import bench.verify.ShownRun;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestState;
import bench.verify.plan.TestPlan;

/**
 * Tests mutants of the levels' simple solutions as {@code maelstrom challenge} does, and reads what it prints. A job
 * is a level and a folder with the mutated class. It talks as {@link Trial}, and gives a {@link Screen} as the reason.
 */
final class ExplanationTrial {

    private static final long SEED = 1;

    /** A whole search would spend most of the time on mutants that are correct. */
    private static final int RANDOMIZED_RUNS = 30;

    /** The first row of a step, with its number and its time. A row of a profile has more blanks behind those. */
    private static final Pattern STEP = Pattern.compile("(?m)^[✗ ] +(\\d+) +\\d+\\.\\d+  \\S");

    private static final Pattern LISTED_LINE = Pattern.compile("(?m)^[ >,…\\d]* (\\d+) \\| ");

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Context context;
    private final TestService service;
    private final Map<String, Original> originals = new HashMap<>();

    /** The test of a level's unmutated solution. */
    private record Original(TestPlan plan, Player player) {

        Set<Integer> numbersOf(Stream<Frame> lines) {
            return lines.filter(line -> Path.of(line.file()).endsWith(plan.request().program().name()))
                    .map(Frame::line)
                    .collect(Collectors.toSet());
        }
    }

    private ExplanationTrial(Path folder) {
        context = Contexts.of(Shell.in(folder), printed, printed, 1, Context.NodeLimits.DEFAULT);
        service = new TestService(context);
    }

    /** @param args the working directory of the tests */
    static void main(String... args) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        PrintStream out = System.out;
        ExplanationTrial trial = new ExplanationTrial(Path.of(args[0]));
        BufferedReader jobs = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        NodeConsole.install();
        while (jobs.readLine() instanceof String line) {
            String[] job = line.split(" ", 2);
            out.println("run " + job[0]);
            try {
                out.println(
                        trial.explain(job[0], Path.of(job[1]))
                                .map(screen ->
                                        (AbandonedThreads.clearAndCheckAnyRunning() ? "spoilt " : "convicted ")
                                                + screen.toJson())
                                .orElse("survived"));
            } catch (RuntimeException e) { // a bug of the bench
                StringWriter stack = new StringWriter();
                e.printStackTrace(new PrintWriter(stack));
                out.println("spoilt " + Screen.none(trial.output() + stack).toJson());
            }
        }
    }

    /** Empty if the mutant does not fail its level. */
    private Optional<Screen> explain(String level, Path classes) throws IOException, InterruptedException {
        printed.reset();
        Original original = original(level);
        LocalDateTime began = LocalDateTime.now();
        Observer observer = new Observer();
        TestState test =
                service.runPlan(withClasses(original.plan, FileTree.children(classes).toList()), observer)
                        .orElseThrow();
        TestResult result = test.result();
        if (!result.ending().isFailure()) {
            return Optional.empty();
        }
        List<String> why = List.of("maelstrom", "why");
        ResultPage page = ResultPage.of(context, test, new ResultPage.Invocation(began, why, Optional.empty()));
        page.summary().print(context.out());
        int start = output().length();
        page.explanation().then(page.commands()).print(context.out());
        long millis = Duration.ofNanos(System.nanoTime() - observer.verdictNanos.orElseThrow()).toMillis();
        String screen = output().substring(start);

        RunResult run = result.run().orElseThrow();
        Optional<ShrinkResult> shrunk =
                result.deciding().flatMap(ShownRun::counterexample).flatMap(Counterexample::shrunk);
        List<Trace.Step> steps =
                numbers(STEP, screen).stream()
                        .map(number -> result.findings().firstTrace().steps().get(number - 1))
                        .toList();
        UnmutatedRun unmutated = UnmutatedRun.of(run.test(), original.player);
        return Optional.of(
                new Screen(
                        output() + "\nThe unmutated script: " + unmutated.result().reason() + "\n",
                        steps.size(),
                        original.numbersOf(steps.stream().flatMap(Trace.Step::allLines)),
                        original.numbersOf(unmutated.linesOfStepsLike(steps, run)),
                        original.numbersOf(unmutated.lines()),
                        numbers(LISTED_LINE, screen),
                        operations(run, shrunk),
                        shrunk.isPresent(),
                        !unmutated.result().ending().isFailure(),
                        millis,
                        new TraceOracle(run.store().orElseThrow().recording()::replay)
                                .falseSteps(result.findings().firstTrace())));
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    private Original original(String level) throws IOException {
        if (!originals.containsKey(level)) {
            String script = Shell.home().resolve(Solution.of(level).script()).toString();
            TestPlan plan =
                    service.prepare(
                            Catalogue.require(level)
                                    .benchSpec(context, script, SEED)
                                    .withEngine(EngineKind.SIM)
                                    .with(TestSpec.Policy.STATELESS)
                                    .withRandomizedRuns(RANDOMIZED_RUNS));
            Player player = service.engines().sim().player(plan.request());
            originals.put(level, new Original(plan, player));
        }
        return originals.get(level);
    }

    /** The same test with a copy of its jar, in which these class files replace the script's own. */
    private TestPlan withClasses(TestPlan plan, List<Path> classes) throws IOException {
        Request request = plan.request();
        BuiltProgram original = request.program();
        Build build = original.build().orElseThrow();
        Path jar =
                Files.copy(
                        build.jar(),
                        Files.createTempFile(context.folder(), "mutant", ".jar"),
                        StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            for (Path file : classes) {
                Files.write(content.getPath(file.getFileName().toString()), Files.readAllBytes(file));
            }
        }
        Build mutant =
                new Build(
                        build.script(),
                        jar,
                        build.libraries(),
                        build.mainClass(),
                        build.options(),
                        build.jdk(),
                        build.usesHelper());
        BuiltProgram program =
                new BuiltProgram(
                        original.builder(),
                        original.source(),
                        Optional.of(mutant),
                        original.args(),
                        original.isCommand());
        Request ofMutant = service.engines().request(program, request.options());
        return plan.with(ofMutant.with(request.flags()).withDifference(request.difference()));
    }

    private static Set<Integer> numbers(Pattern pattern, String screen) {
        return pattern.matcher(screen).results().map(row -> Integer.valueOf(row.group(1))).collect(Collectors.toSet());
    }

    /** The tries of a quiet run's last request count once. */
    private static long operations(RunResult run, Optional<ShrinkResult> shrunk) {
        if (shrunk.orElse(null) instanceof ShrinkResult small) {
            return small.operationsAfter() - small.after().plan().calls().stream().filter(Plan.Call::isFinal).count();
        }
        int tries =
                !run.test().isQuietRun()
                        ? 0
                        : Evidence.of(RecordedRun.ofStored(run).scenario(), run, run.cause(), () -> DeliveryTimes.NONE)
                                .tries()
                                .size();
        return run.history().invocations().filter(op -> !op.isFinal()).count() - Math.max(0, tries - 1);
    }

    /** Notes when a test first finds that the node has failed. */
    private static final class Observer implements TestListener {
        private OptionalLong verdictNanos = OptionalLong.empty();

        @Override
        public void on(TestEvent event) {
            boolean isVerdict =
                    event instanceof TestEvent.RunEnded ended && ended.report().run().ending() != Status.VALID
                            || event instanceof TestEvent.FoundFailure;
            if (isVerdict && verdictNanos.isEmpty()) {
                verdictNanos = OptionalLong.of(System.nanoTime());
            }
        }
    }
}

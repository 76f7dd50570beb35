package bench.cli.compare;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.compare.Comparison.Judgement;
import bench.cli.print.Page;
import bench.cli.test.TestCommand;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.OwnTest;
import bench.engine.BuiltProgram;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.jepsen.JepsenHistory;
import bench.engine.jepsen.JepsenJournal;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.ShellWords;
import bench.program.discover.ProgramFinder;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.TestOptions.Waiver;
import bench.run.result.Judge;
import bench.scenario.Steps;
import bench.search.pool.Worker;
import bench.verify.BatchTest;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import java.lang.management.ManagementFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom compare}: compares the bench with the real Maelstrom. */
@Command(name = "compare", sortOptions = false, description = "Runs nodes on upstream Maelstrom and on the bench, and "
        + "prints both results as a Markdown table, with disagreements first.")
public final class CompareCommand extends Subcommand {

    private static final int MOST_RUNS = 10_000;

    /** A single run may be luck. */
    private static final int SIM_RUNS = 20;

    /** Fewer than on sim, because each takes as long as the test says. */
    private static final int LIVE_RUNS = 3;

    /** Replays differ only in what nodes and services draw, and in the order of what happens at the same moment. */
    private static final int REPLAYS = 5;

    @Parameters(paramLabel = "FILE|DIR", description = "The nodes to compare: solutions of challenges, or files whose "
            + "'// test:' line gives the options of their test. Default: the solutions of all challenges.")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--engine", paramLabel = "ENGINE", completionCandidates = OfTheBench.class,
            description = "The bench's engine, sim or live. Default: sim if it can run the node.")
    private String engine;

    @Option(names = "--runs", paramLabel = "N", description = "How many times the bench runs each node; Maelstrom "
            + "runs it once. Default: 20 times on sim, with the seeds 1 to 20, and 3 times on live.")
    private Integer runs;

    @Option(names = "--resume", paramLabel = "FILE", description = "Saves each comparison to FILE as soon as it is "
            + "complete. Nodes that are already in FILE are not run again.")
    private Path resume;

    /** A node, named as it was given, and its test: the options, and after {@code --} the node's arguments. */
    private record Subject(String name, Path file, Arguments test) {

        String options() {
            return String.join(" ", test.all());
        }
    }

    static final class OfTheBench extends ArrayList<String> {
        OfTheBench() {
            super(List.of("sim", "live"));
        }
    }

    /** Invalid if the two disagree on a node. */
    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Subject> subjects = subjects();
        for (Subject subject : subjects) {
            TestCommand.parse(subject.test().all()); // refuses a workload file before anybody installs upstream for it
        }
        require(cli.engines.haveMaelstrom(), "maelstrom compare needs upstream Maelstrom, which is not "
                + "installed; maelstrom install fetches it");
        require(engine == null || new OfTheBench().contains(engine), "--engine", engine,
                "Must be sim or live, to be compared with upstream Maelstrom");
        requireRange("--runs", runs == null ? 1 : runs, 1, MOST_RUNS);
        ComparisonTable done = new ComparisonTable(Optional.ofNullable(resume));
        for (Subject subject : subjects) {
            if (!done.has(subject.name(), subject.options())) {
                Comparison comparison = compare(subject);
                done.add(comparison);
                context().err().println(ComparisonTable.line(comparison));
            }
        }
        done.print(context().out());
        return (done.all().stream().allMatch(Comparison::isAgreed) ? Status.VALID : Status.INVALID).status();
    }

    private List<Subject> subjects() throws IOException {
        List<Subject> subjects = new ArrayList<>();
        if (files.isEmpty()) {
            for (Challenge challenge : Catalogue.challenges()) {
                subjects.add(subject(challenge, Path.of(challenge.script()), context().home()
                        .resolve(challenge.script())));
            }
        }
        for (Path given : files) {
            int before = subjects.size();
            for (Path file : Files.isDirectory(given) ? ProgramFinder.allIn(given) : List.of(given)) {
                subjects.addAll(subjects(file));
            }
            require(subjects.size() > before, given + " does not say how to test it. Add a line such as: // test: -w "
                    + "broadcast --node-count 5");
        }
        return subjects;
    }

    /** The challenges that a script plays, or what its {@code // test:} line says; none if it says nothing. */
    private List<Subject> subjects(Path given) throws IOException {
        Path file = BinParser.namedFile(given.toString(), context());
        List<Subject> subjects = Catalogue.challenges().stream()
                .filter(challenge -> challenge.isPlayedBy(context().home(), file))
                .map(challenge -> subject(challenge, given, file)).toList();
        return !subjects.isEmpty() ? subjects : OwnTest.of(context().home(), List.of(file)).stream()
                .map(own -> new Subject(given.toString(), file, new Arguments(own.options()))).toList();
    }

    private static Subject subject(Challenge challenge, Path shown, Path file) {
        return new Subject(shown + " (" + challenge.level() + ")", file, new Arguments(challenge.options()));
    }

    /** Runs a node on the real Maelstrom and on the bench, and collects both judgements. */
    private Comparison compare(Subject subject) throws IOException, InterruptedException {
        TestOptions options = TestCommand.parse(subject.test().all());
        List<String> unused = TestCommand.optionsThatChooseRuns(subject.test().all());
        require(unused.isEmpty(), "%s: compare cannot use %s from the test line. Its number of runs is set by --runs"
                .formatted(subject.name(), String.join(", ", unused)));
        String bin = ShellWords.join(List.of(subject.file().toString()));
        Request request = cli.engines.request(BuiltProgram.of(bin, subject.test().args(), cli.engines.builder()),
                options);
        Optional<String> refusal = cli.engines.sim().refusal(request);
        String quickest = refusal.isEmpty() ? "sim" : "live";
        String chosen = engine != null ? engine : quickest;
        if (chosen.equals("sim") && !quickest.equals("sim")) {
            throw new BuildException(subject.name() + " cannot run on sim; without --engine, it runs on live");
        } else if (chosen.equals("sim")) {
            Page.builder().notices(cli.engines.sim().fallbacks(request)).print(context().err());
        } else if (engine == null) {
            Finding realTime = Finding.of(Code.REAL_TIME).with("reason", refusal.orElseThrow());
            Page.builder().notices(List.of(realTime)).print(context().err());
        }
        TestResult judged = test(subject, EngineKind.JEPSEN);
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        Judgement judge = judgement(judged);
        Optional<Path> store = judge.verdict().isJudged() ? judged.store() : Optional.empty();
        Judgement sameHistory = store.isPresent() ? ofHistory(options, store.get()) : null;
        List<Judgement> own = new ArrayList<>();
        List<Judgement> replays = List.of();
        if (chosen.equals("sim")) {
            Player player = cli.engines.sim().player(request);
            own = play(player, options, runs == null ? SIM_RUNS : runs);
            if (store.isPresent()) { // Maelstrom's first operations leave no time for staggered starts
                replays = play(player, options.waiving(Waiver.STAGGERED_STARTS).withPlan(plan(options, store.get())),
                        REPLAYS);
            }
        } else {
            for (int run = 1; run <= (runs == null ? LIVE_RUNS : runs); run++) {
                own.add(judgement(test(subject, EngineKind.LIVE)));
            }
        }
        return new Comparison(subject.name(), subject.options(), judge, sameHistory, chosen, own, replays,
                LocalDate.now().toString(), load);
    }

    private TestResult test(Subject subject, EngineKind kind) throws IOException, InterruptedException {
        TestOptions defaults = TestOptions.DEFAULTS.withSeed(context().timeAndChance().newSeed());
        TestSpec test = TestSpec.of(subject.file().toString(), TestCommand.parse(subject.test().all(), defaults))
                .withArgs(subject.test().args()).withEngine(kind).with(Policy.ONCE);
        try (Worker worker = new Worker(context(), cli.launcher, Worker.Purpose.TESTS, _ -> { })) {
            return new BatchTest(test).runIn(worker, Worker.NO_TIMEOUT);
        }
    }

    private static Judgement judgement(TestResult run) {
        return !run.results().isEmpty() ? Judgement.of(run.results())
                : Judgement.withoutResults(run.ending() == Status.REFUSED ? Status.REFUSED : Status.BROKEN);
    }

    private static Judgement ofHistory(TestOptions options, Path store) throws IOException {
        return Judgement.of(Judge.results(Judge.judge(options, JepsenHistory.read(store.resolve("history.edn"))),
                Map.of()));
    }

    /** The operations and the partitions of a run of Maelstrom. */
    private static Plan plan(TestOptions options, Path store) throws IOException {
        Steps recorded = new Steps();
        JepsenJournal.replay(store, options, recorded);
        return recorded.plan(options, JepsenHistory.read(store.resolve("history.edn")));
    }

    private static List<Judgement> play(Player player, TestOptions options, int seeds) {
        return IntStream.rangeClosed(1, seeds)
                .mapToObj(seed -> player.play(options.withSeed(seed), Journal.NOBODY))
                .map(run -> run.failure().isPresent() ? Judgement.withoutResults(Status.BROKEN)
                        : Judgement.of(Judge.results(run.verdicts(), Map.of()))).toList();
    }
}

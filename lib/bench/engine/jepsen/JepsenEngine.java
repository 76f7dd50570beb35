package bench.engine.jepsen;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.shell.Words;
import bench.base.term.StatusLine;
import bench.base.text.Printable;
import bench.check.SafetyChecker;
import bench.check.Status;
import bench.check.Verdict;
import bench.engine.Engine;
import bench.engine.RunFlag;
import bench.history.Event;
import bench.history.History;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.net.Cluster;
import bench.node.LaunchSpec;
import bench.node.LineReader;
import bench.program.Builder;
import bench.program.InstallException;
import bench.report.FinishedRun;
import bench.report.StoredRun;
import bench.report.console.Summary;
import bench.report.explain.Stories;
import bench.report.explain.log.LoggedMistake;
import bench.report.explain.log.LoggedMistakes;
import bench.report.finding.Diagnosis;
import bench.report.finding.ExceptionExplainer;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.report.finding.Incident;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.RequirementChecker;
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;
import bench.scenario.CommandWriter;

/**
 * Runs the real Maelstrom, and completes its store with a journal, a report, and the stories of what went wrong.
 *
 * <p>Each run has its own working folder, from which its store is moved to the other runs at the end. So a run never
 * reads the figures of another.
 *
 * @param maelstrom its command, where it is installed
 */
public record JepsenEngine(Builder builder, Optional<Path> maelstrom, Summary summary) implements Engine {

    /** Every version has this one. Version 0.2.4 has no other; since July 2026, its main branch has kill and pause. */
    private static final String EVERY_VERSIONS_FAULT = "partition";
    private static final String LOG = "maelstrom.log";
    private static final int LONGEST_LINE = 1 << 16;
    /** Why a test broke, in its log: {@code Expected node n0 to respond to an init message, but …}. */
    private static final Pattern REASON = Pattern.compile(".*ExceptionInfo: ((?:Expected node|Node) \\w+ .*?)"
            + "(?:\\. Before crashing.*)?");

    @Override
    public String name() {
        return "jepsen";
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public boolean hasOwnCheckers() {
        return true;
    }

    @Override
    public boolean printsClosingLine(Request request) {
        return !isQuiet(request);
    }

    /** An installed Maelstrom is asked by running it: later versions have more faults. */
    @Override
    public Optional<String> refusal(Request request) {
        if (!request.options().without().isEmpty()) {
            return Optional.of(Words.invalid("--engine", name(),
                    "Upstream Maelstrom always tries all operations; --without needs sim or live"));
        }
        return request.options().nemesis().stream()
                .filter(fault -> maelstrom.isEmpty() && !fault.equals(EVERY_VERSIONS_FAULT)).findFirst()
                .map(fault -> Words.invalid("--nemesis", fault,
                        "Upstream Maelstrom 0.2.4 has only the fault partition; --engine sim has all faults"));
    }

    /** It ends as Maelstrom says, or invalid if Maelstrom accepts a run that misses a limit or a requirement. */
    @Override
    public Result run(Request request) throws IOException, InterruptedException {
        boolean isQuiet = isQuiet(request);
        Context context = builder.context();
        Path installed = maelstrom.orElseThrow(() -> new InstallException(
                "--engine jepsen: Maelstrom is not installed; maelstrom install fetches it"));
        context.out().println("Engine: jepsen (upstream Maelstrom, " + installed + ")");
        RealMaelstrom.needs(context).ifPresent(context.out()::println);
        Path parent = context.absoluteFolder();
        try (TemporaryFolder work = TemporaryFolder.create(Store.root(parent), ".jepsen-")) {
            ProcessBuilder starter = context.process(command(installed, request)).directory(work.path().toFile())
                    .redirectInput(ProcessBuilder.Redirect.INHERIT);
            RealMaelstrom.mark(context.environment(), starter.environment(), installed);
            Path disk = Files.createDirectory(work.path().resolve("disks")); // all nodes get the same environment
            starter.environment().put(LaunchSpec.DISK, disk.toString());
            Path log = work.path().resolve(LOG);
            Status ending = Status.ofStatus(isQuiet ? runQuietly(starter, log, request.options())
                    : Children.run(starter, context.out(), context.err()));
            if (ending == Status.REFUSED) {
                context.out().println("The installed Maelstrom refuses this test; --engine sim has all faults.");
            }
            Optional<Store> store = Store.adopt(work.path().resolve("store"), parent, request.options().workload());
            Optional<Path> folder = store.map(Store::folder);
            Optional<FinishedRun> run = Optional.empty();
            if (isQuiet && folder.isPresent()) {
                context.out().println("Log         " + context.shown(Files.move(log, folder.get().resolve(LOG))));
            } else if (isQuiet && ending != Status.REFUSED) {
                Files.copy(log, context.out()); // there is no folder for it
            }
            if (store.isPresent()) {
                if (disk.toFile().list().length > 0) {
                    Files.move(disk, folder.get().resolve("disks"));
                }
                StoredCommand test = request.writeTo(store.get(), this);
                store.get().addJson();
                run = explain(request, test, ending, folder.get());
            }
            boolean isInvalid = ending.isJudged() && run.filter(each -> each.ending() == Status.INVALID).isPresent();
            return new Result(holdAgainst(request.options().limits(), isInvalid ? Status.INVALID : ending, folder),
                    run, folder, run.map(FinishedRun::findings).orElse(Findings.NONE));
        }
    }

    /** Whether Maelstrom's output goes to a file, because a requirement may contradict its closing line. */
    private static boolean isQuiet(Request request) {
        return !request.options().required().isEmpty();
    }

    private int runQuietly(ProcessBuilder starter, Path log, TestOptions test)
            throws IOException, InterruptedException {
        StatusLine line = new StatusLine(builder.context().out());
        Process process = Children.start(starter.redirectErrorStream(true).redirectOutput(log.toFile()));
        try {
            for (int seconds = 0; process.isAlive(); seconds++) {
                String text = "%4d s  upstream Maelstrom runs the test; its clients work for %d s".formatted(seconds,
                        test.timeLimitSeconds());
                line.show(() -> text);
                process.waitFor(1, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Children.kill(process);
            throw e;
        }
        line.clear();
        return Children.await(process);
    }

    private List<String> command(Path installed, Request request) throws IOException {
        List<String> node = request.program(builder);
        List<String> command = new ArrayList<>(starter(installed));
        command.addAll(CommandWriter.forMaelstrom(request.options(), request.has(RunFlag.LOG_STDERR),
                request.has(RunFlag.LOG_NET_SEND), request.has(RunFlag.LOG_NET_RECV)));
        command.addAll(List.of("--bin", node.getFirst()));
        if (node.size() > 1) {
            command.add("--");
            command.addAll(node.subList(1, node.size()));
        }
        return command;
    }

    /** Its own command takes the Java of the PATH, which may be missing or old; this JVM's is neither. */
    private static List<String> starter(Path installed) throws IOException {
        Path jar = installed.toRealPath().resolveSibling("lib/maelstrom.jar");
        return Files.exists(jar)
                ? List.of(System.getProperty("java.home") + "/bin/java", "-Djava.awt.headless=true", "-jar",
                        jar.toString())
                : List.of(installed.toString());
    }

    /** Fly.io's limits, which Maelstrom does not know. */
    private Status holdAgainst(TestOptions.Limits limits, Status ending, Optional<Path> store) throws IOException {
        if (limits.none() || !ending.isJudged()) {
            return ending;
        }
        if (store.isEmpty()) {
            builder.context().out()
                    .println("The limits cannot be checked: upstream Maelstrom left no results in its store.");
            return Status.BROKEN;
        }
        Figures figures = Figures.of(store);
        Verdict verdict = Judge.limits(limits, figures.msgsPerOp(), figures.medianMillis(), figures.maxMillis());
        summary.limits(verdict);
        return verdict.valid() == Status.VALID ? ending : Status.INVALID;
    }

    /**
     * Tells what went wrong. The verdict is Maelstrom's, unless a requirement is violated. Returns nothing if the
     * run has no history that can be read.
     */
    private Optional<FinishedRun> explain(Request request, StoredCommand test, Status ending, Path store)
            throws IOException {
        TestOptions options = request.options();
        LoggedMistakes log = mistakes(options.settings().nodes(), store);
        if (!Files.exists(store.resolve("history.edn")) || !Files.exists(store.resolve("net-journal"))) {
            try {
                summary.broken(new Findings(Stream.concat(
                        reason(store.resolve("jepsen.log")).map(Printable::brief).stream(),
                        log.all().stream().map(LoggedMistake::describe))
                        .map(text -> Finding.error(Finding.Kind.BREAKDOWN, text)).toList()), store);
            } catch (IOException e) {
                // Then Maelstrom's own words must do.
            }
            return Optional.empty();
        }
        History history;
        try {
            history = JepsenHistory.read(store.resolve("history.edn"));
        } catch (IllegalArgumentException e) { // such as :two words, from a field of that name
            summary.note("%s is not EDN (%s; does a reply have a field with an odd name?), so the bench cannot explain "
                    .formatted(builder.context().shown(store.resolve("history.edn")), e.getMessage()) + "this run");
            return Optional.empty();
        }
        Recording recording = new Recording(store.resolve("journal.jsonl"));
        try (recording) {
            JepsenJournal.replay(store, options.settings(), recording);
        }
        Stories stories = new Stories(options.workload(), history, recording::replay);
        List<Cluster.Warning> deaf = deafNodes(recording);
        SafetyChecker safety = options.newWorkload().safetyChecker();
        recording.replay(safety);
        RequirementChecker requirements = new RequirementChecker(options, history, deaf, safety, List.of());
        Map<String, Verdict> verdicts = Judge.judge(options, history);
        verdicts.putAll(requirements.verdicts());
        List<Incident> incidents = new ArrayList<>(Incident.ofDeafNodes(deaf));
        incidents.addAll(new ExceptionExplainer(options, stories.run, () -> request.sourceFiles(builder.context()))
                .explain(log));
        Findings findings = new Diagnosis(options, stories, incidents).ofChecked(verdicts, requirements.advice())
                .and(StoredRun.incompleteness(recording));

        StoredRun stored = new StoredRun(store);
        boolean isOverruled = ending == Status.VALID && Judge.overall(requirements.verdicts()) == Status.INVALID;
        if (isOverruled) {
            findings = findings.and(List.of(Finding.note("upstream Maelstrom accepts this run, but the level asks for "
                    + "more")));
        } else if (ending == Status.VALID) {
            findings = findings.withErrorsAsWarnings();
            stored.warn(findings.warning());
        }
        EdnMap results = stored.read().results();
        FinishedRun run = new FinishedRun(options.workload(), Optional.of(test),
                isOverruled ? results.with("valid?", false) : results, findings);
        stored.report(builder.context().installation(), run, recording, stories);
        summary.add(new Summary.Shown(run, stories, log, store));
        return Optional.of(run);
    }

    /** Maelstrom itself reports them only in stack traces. */
    private static List<Cluster.Warning> deafNodes(Recording recording) {
        List<Cluster.Warning> deaf = new ArrayList<>();
        recording.replay((nanos, event) -> {
            if (event instanceof Event.NodeChange change && change.state() == Event.State.DEAF) {
                deaf.add(new Cluster.Warning(change.node(), nanos, change.why(), ""));
            }
        });
        return deaf;
    }

    /** Why a test broke, as its log says. After a colon, the next line is what a node printed. */
    private static Optional<String> reason(Path log) throws IOException {
        try (var in = new BufferedReader(new InputStreamReader(Files.newInputStream(log)))) { // any bytes may be there
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Matcher reason = REASON.matcher(line);
                if (reason.matches()) {
                    String why = reason.group(1);
                    return Optional.of(why.endsWith(":") ? why + " " + Objects.toString(in.readLine(), "") : why);
                }
            }
            return Optional.empty();
        }
    }

    /** Maelstrom writes no times into the logs of nodes, but a mistake needs none. */
    private static LoggedMistakes mistakes(List<String> nodes, Path store) throws IOException {
        LoggedMistakes mistakes = new LoggedMistakes();
        for (String node : nodes) {
            Path log = Store.nodeLog(store, node);
            if (Files.exists(log)) {
                try (InputStream in = Files.newInputStream(log)) {
                    LineReader lines = new LineReader(in, LONGEST_LINE);
                    for (String line = lines.next(); line != null; line = lines.next()) {
                        mistakes.record(0, new Event.Log(node, line));
                    }
                }
            }
        }
        return mistakes;
    }
}

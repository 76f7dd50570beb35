package bench.cli.scorecard;

import module java.base;
import bench.base.shell.Words;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.print.TestResult;
import bench.cli.test.TestProcess;

/**
 * Tests the programs of one folder on their levels, each test in a process. An official run keeps only one core busy,
 * so several programs may be tested at a time. The levels of one program follow each other, because its nodes may use a
 * fixed file or port.
 */
final class LevelRunner implements AutoCloseable {

    private final TestProcess processes;
    private final Path folder;
    private final List<String> engine;
    private final int lanes;
    private final ExecutorService threads;
    /** Tests share this lock. One that must have the machine to itself takes it alone. */
    private final ReadWriteLock machine = new ReentrantReadWriteLock(true);
    private final Map<Test, CompletableFuture<TestResult>> results = new HashMap<>();

    private record Test(Submission program, Challenge level) {
    }

    /**
     * @param engine the arguments that choose one, or none
     * @param lanes  how many programs are tested at a time
     */
    LevelRunner(TestProcess processes, Path folder, List<String> engine, int lanes) {
        this.processes = processes;
        this.folder = folder;
        this.engine = engine;
        this.lanes = lanes;
        this.threads = Executors.newFixedThreadPool(lanes);
    }

    /** Tests a program after those that were submitted before it. */
    void submit(Submission program) {
        List<Test> tests = program.levels().stream().map(level -> new Test(program, level)).toList();
        List<CompletableFuture<TestResult>> own = tests.stream()
                .map(test -> results.computeIfAbsent(test, _ -> new CompletableFuture<>())).toList();
        threads.execute(() -> {
            try {
                Optional<TestResult> refusal = program.refusedAt(program.levels().getFirst(), program.shown());
                for (int i = 0; i < tests.size(); i++) {
                    TestResult result = refusal.isPresent() ? refusal.get().as(tests.get(i).level.level())
                            : run(tests.get(i));
                    refusal = Optional.of(result).filter(each -> each.engine().isEmpty());
                    own.get(i).complete(result);
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                own.forEach(result -> result.completeExceptionally(e));
            }
        });
    }

    /** Waits for a test. Its result has no engine if the program could not be run. */
    TestResult await(Submission program, Challenge level) throws IOException, InterruptedException {
        try {
            return results.get(new Test(program, level)).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    /** In real time, the load of another test can make a correct node fail. So such a failure is repeated alone. */
    private TestResult run(Test test) throws IOException, InterruptedException {
        TestResult result = run(test, machine.readLock());
        return lanes > 1 && !result.isValid() && result.engine().equals("live") ? run(test, machine.writeLock())
                : result;
    }

    private TestResult run(Test test, Lock lock) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            return processes.run(folder, new Words(test.program.challenge(test.level, folder)).with(engine),
                    TestProcess.FOREVER, test.level.level(), test.program.shown());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

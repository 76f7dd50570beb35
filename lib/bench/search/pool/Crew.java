package bench.search.pool;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.os.CommandLauncher;
import bench.run.TestOptions;
import bench.search.pool.SeedWorker.Job;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;

/**
 * Processes that play the runs of a test and its variants. The simulator uses one core, so there is one process for
 * each core. Each takes the next piece of work as soon as it is free.
 */
public final class Crew implements AutoCloseable {

    private final Context context;
    private final CommandLauncher launcher;
    private final List<String> command;
    private final Variants variants;
    private final List<Worker> workers = new ArrayList<>();
    private volatile Throwable trouble;

    /** Is told what has ended, by all workers at the same time. */
    public interface Listener {
        void hear(Tally ended) throws IOException;
    }

    /** @param command starts a process that serves as a {@link SeedWorker} */
    public Crew(Context context, CommandLauncher launcher, List<String> command, Variants variants) {
        this.context = context;
        this.launcher = launcher;
        this.command = command;
        this.variants = variants;
    }

    /**
     * Plays the runs with these numbers, each piece in one process, which keeps running.
     *
     * @param ofRuns   is told each run
     * @param ofPieces is told the sum of each piece
     */
    public void play(Stream<Seeds> pieces, Listener ofRuns, Listener ofPieces)
            throws IOException, InterruptedException {
        Iterator<Seeds> waiting = pieces.iterator();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < context.processors(); i++) {
            threads.add(Thread.ofPlatform().name("worker " + i).start(() -> work(waiting, ofRuns, ofPieces)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        switch (trouble) {
            case null -> { }
            case IOException e -> throw e;
            case Throwable e -> throw new IllegalStateException("a worker broke", e);
        }
    }

    private void work(Iterator<Seeds> waiting, Listener ofRuns, Listener ofPieces) {
        try {
            Worker worker = null;
            for (Seeds piece = next(waiting); piece != null; piece = next(waiting)) {
                worker = worker != null ? worker : hire();
                List<Tally> runs = new ArrayList<>();
                for (long run : piece.stream().toArray()) {
                    runs.add(worker.play(run));
                    ofRuns.hear(runs.getLast());
                }
                ofPieces.hear(Tally.sum(piece, runs));
            }
        } catch (Throwable e) { // otherwise this thread would end in silence, and its work be missing from the result
            trouble = e;
        }
    }

    private synchronized Seeds next(Iterator<Seeds> waiting) {
        return trouble == null && waiting.hasNext() ? waiting.next() : null;
    }

    private synchronized Worker hire() throws IOException {
        Worker worker = new Worker(workers.size());
        workers.add(worker);
        return worker;
    }

    /** Plays a run again and stores all its files, while no process works; returns their folder, if it came to one. */
    public Optional<Path> store(long run) throws IOException {
        return (workers.isEmpty() ? hire() : workers.getFirst()).store(run);
    }

    @Override
    public void close() throws IOException {
        for (Worker worker : workers) {
            worker.close();
        }
    }

    /** A {@link SeedWorker} in a process of its own, and in a new process if that one ends. */
    public final class Worker implements AutoCloseable {

        /** A command is short and uses only the fast compiler; thousands of runs are worth the other one. */
        private static final String FULL_COMPILER = "-XX:TieredStopAtLevel=4";

        /** Nothing else is known of such a run. Maybe a signal meant for all has ended the process. */
        public static final String PROCESS_ENDED = "a node ended the whole process";

        /** The variable that tells a worker which of them it is, from 0. */
        public static final String NUMBER = "MAELSTROM_WORKER";

        private final int number;
        private Process process;
        private BufferedReader answers;
        private Writer jobs;
        private boolean hasBeenReady;

        private Worker(int number) throws IOException {
            this.number = number;
            start();
        }

        private void start() throws IOException {
            ProcessBuilder builder = context.process(command).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().merge(Context.JAVA_OPTIONS, FULL_COMPILER, (given, ours) -> ours + " " + given);
            builder.environment().put(NUMBER, Integer.toString(number));
            process = launcher.start(builder);
            answers = process.inputReader();
            jobs = process.outputWriter();
        }

        /** Plays a run. If the script ends the whole process, that run is broken, and the next has a new one. */
        private Tally play(long run) throws IOException {
            String answer = ask(run, false);
            try {
                return Tally.parse(String.valueOf(answer));
            } catch (IllegalArgumentException e) {
                if (!hasBeenReady) {
                    Children.kill(process);
                    throw new IOException("a process that should run seeds ended"
                            + (answer == null ? "" : ", and said: " + answer));
                }
                restart();
                return Tally.ofBroken(run, PROCESS_ENDED);
            }
        }

        /** Stores a run. If the script ends the whole process, its last words are no folder. */
        private Optional<Path> store(long run) throws IOException {
            Optional<Path> folder = Optional.ofNullable(ask(run, true)).map(Path::of).filter(Files::isDirectory);
            if (folder.isEmpty()) {
                restart();
            }
            return folder;
        }

        private void restart() throws IOException {
            Children.kill(process);
            start();
        }

        /** @return null if the process has ended */
        private String ask(long run, boolean isToBeStored) throws IOException {
            TestOptions test = variants.test(run);
            String job = SeedWorker.JSON.writeValueAsString(
                    Job.of(run, test, !test.equals(variants.requested(run)), isToBeStored));
            try {
                jobs.write(job + "\n");
                jobs.flush();
            } catch (IOException e) {
                // The process has ended; its output may say why.
            }
            String answer = answers.readLine();
            if (SeedWorker.READY.equals(answer)) {
                hasBeenReady = true;
                return answers.readLine();
            }
            return answer;
        }

        /** Ends the process, which must be idle. */
        @Override
        public void close() throws IOException {
            jobs.close();
            try {
                Children.await(process);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

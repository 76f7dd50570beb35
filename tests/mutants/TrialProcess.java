import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.program.ShellWords;
import java.lang.ProcessBuilder.Redirect;

/** Has mutants tried in another process, and starts the next one when a mutant has ruined it. */
final class TrialProcess implements AutoCloseable {

    /** Enough to shrink a run on a busy machine. The simulator's watchdog notices a busy loop much earlier. */
    private static final long PATIENCE_SECONDS = 300;
    private static final String END = "crashed";

    private final List<String> args;
    private Process process;
    private BlockingQueue<String> lines;

    /**
     * @param originals the folder of the original classes
     * @param scripts   the names of the scripts among them
     */
    TrialProcess(Path originals, List<String> scripts) {
        args = Stream.concat(Stream.of(Trial.class.getName(), originals.toString()), scripts.stream()).toList();
    }

    /** Tries the mutants of one script at one level. */
    TrialProcess(String level, String script) {
        args = List.of(LevelTrial.class.getName(), level, script);
    }

    /** Has an {@link ExplanationTrial} explain mutants. Its runs are stored in this folder. */
    TrialProcess(Path folder) {
        args = List.of(ExplanationTrial.class.getName(), folder.toString());
    }

    /**
     * What the trial says against these classes; empty if they have survived all its runs.
     *
     * @param job a seed, or a level for an {@link ExplanationTrial}
     */
    Optional<String> convict(String job, Path classes) throws IOException, InterruptedException {
        if (process == null) {
            start();
        }
        new PrintWriter(process.outputWriter(), true).println(job + " " + classes);
        String run = "";
        while (true) {
            String line = lines.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (line == null) {
                close();
                return Optional.of(run + ": the simulation " + Tally.TIMED_OUT);
            }
            String[] words = line.split(" ", 2);
            switch (words[0]) {
                case "run" -> run = words[1];
                case "survived" -> {
                    return Optional.empty();
                }
                case "convicted" -> {
                    return Optional.of(words[1]);
                }
                case "spoilt" -> {
                    close();
                    return Optional.of(words[1]);
                }
                default -> { // what the JVM says before it gives up, or END
                    close();
                    return Optional.of(run + ": the simulation: " + line);
                }
            }
        }
    }

    private synchronized void start() throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx700m",
                "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-Djdk.virtualThreadScheduler.parallelism=1",
                "-Djdk.trackAllThreads=false", "-cp", System.getProperty("java.class.path")));
        command.addAll(ShellWords.split(System.getenv().getOrDefault(Context.JAVA_OPTIONS, "")));
        command.addAll(args);
        process = Children.start(new ProcessBuilder(command).redirectError(Redirect.DISCARD));
        lines = new LinkedBlockingQueue<>();
        BufferedReader reader = process.inputReader();
        BlockingQueue<String> queue = lines;
        Thread.ofPlatform().daemon().start(() -> {
            reader.lines().forEach(queue::add);
            queue.add(END);
        });
    }

    @Override
    public synchronized void close() {
        if (process != null) {
            Children.kill(process);
            process = null;
        }
    }
}

import module java.base;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** When no test has ended for a long time, prints which tests are running, and where their threads wait. */
final class SilenceWatchdog implements TestExecutionListener {

    private final PrintStream out;
    private final Duration maxSilence;
    private final Set<TestIdentifier> running = ConcurrentHashMap.newKeySet();
    private final Semaphore ended = new Semaphore(0);
    private final Thread thread = Thread.ofPlatform().daemon().name("silence-watchdog").unstarted(this::watch);

    SilenceWatchdog(PrintStream out, Duration maxSilence) {
        this.out = out;
        this.maxSilence = maxSilence;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        thread.start();
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        thread.interrupt();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        running.add(test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        running.remove(test);
        ended.release();
    }

    private void watch() {
        try {
            while (true) {
                if (!ended.tryAcquire(maxSilence.toMillis(), TimeUnit.MILLISECONDS)) {
                    out.println(report());
                }
            }
        } catch (InterruptedException e) {
            // All tests have ended.
        }
    }

    private String report() {
        StringBuilder text = new StringBuilder("\nNo test has ended for " + maxSilence.toSeconds() + " s. Running:\n");
        Set<String> classes = new HashSet<>();
        for (TestIdentifier test : running) {
            if (test.getSource().orElse(null) instanceof ClassSource source) {
                classes.add(source.getClassName());
            }
            if (running.stream().noneMatch(other -> other.getParentId().equals(Optional.of(test.getUniqueId())))) {
                text.append("  ").append(TestProgress.name(test)).append('\n');
            }
        }
        Thread.getAllStackTraces()
                .forEach((other, stack) -> {
                    List<StackTraceElement> frames =
                            List.of(stack).reversed().stream()
                                    .dropWhile(frame ->
                                            !classes.contains(frame.getClassName())
                                                    && !frame.getClassName().startsWith("bench."))
                                    .toList();
                    if (!frames.isEmpty()) {
                        text.append("Thread %s (%s)%n".formatted(other.getName(), other.getState()));
                        frames.reversed().forEach(frame -> text.append("    at ").append(frame).append('\n'));
                    }
                });
        return text.toString();
    }
}

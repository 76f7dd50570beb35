package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.cli.print.ResultPage;
import bench.cli.print.progress.TestMonitor;
import bench.cli.print.progress.TestUpdate;
import bench.cli.print.progress.TestUpdate.StatusText;
import bench.search.pool.PortableOptions;
import bench.search.pool.WorkerMessage;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestState;

/**
 * A job for a worker process that tests one saved version of a program.
 *
 * <p>The job prints only the logs that the user has asked for. It sends updates while it runs, and returns its result
 * as a page, so that the session can lay it out again when the terminal is resized.
 *
 * @param spec    the test. Its options lack the plan of a scenario, whose values would lose their types in JSON
 * @param options the test's complete options, in a form that survives being sent to the worker
 */
public record WatchJob(TestSpec spec, PortableOptions options, ResultPage.Invocation invocation)
        implements WorkerMessage.Job {

    public static WatchJob of(TestSpec spec, ResultPage.Invocation invocation) {
        PortableOptions options = PortableOptions.of(spec.options());
        return new WatchJob(spec.withOptions(options.withoutPlan()), options, invocation);
    }

    /** Runs the test in this JVM. */
    public FinishedTest run(Context context, Consumer<TestUpdate> updates) throws IOException, InterruptedException {
        StatusWithActivities status = new StatusWithActivities(updates);
        TestService service = new TestService(context.with(status));
        TestState test = service.runToEnd(spec.withOptions(options.options()), new TestMonitor(context, status));
        return new FinishedTest(test.result(), ResultPage.of(context, test, invocation));
    }

    /**
     * Passes updates on, and adds the bench's activities to the status, because a watch session has only that one line
     * for both. An activity, such as a build, takes the place of what the test is doing while it lasts. An alert adds
     * the reason why the test is held up.
     */
    private static final class StatusWithActivities implements Consumer<TestUpdate>, ActivityListener {

        private final Consumer<TestUpdate> updates;

        /** The activities since the last status that have not ended. The latest one is shown. */
        private final List<String> activities = new ArrayList<>();

        /** The alerts that have not ended. The latest one is shown. */
        private final List<String> alerts = new ArrayList<>();

        private StatusText status = new StatusText("", "");

        StatusWithActivities(Consumer<TestUpdate> updates) {
            this.updates = updates;
        }

        @Override
        public synchronized void accept(TestUpdate update) {
            if (update instanceof StatusText newStatus) {
                status = newStatus;
                activities.clear();
                sendStatus();
            } else {
                updates.accept(update);
            }
        }

        @Override
        public synchronized void note(String text) {
            accept(new StatusText(status.verdictSoFar(), text));
        }

        @Override
        public Activity begin(String activity) {
            return showUntilClosed(activities, activity);
        }

        @Override
        public Activity alert(String reason) {
            return showUntilClosed(alerts, reason);
        }

        /** Adds a text to the activities or to the alerts, and returns the handle that removes it again. */
        private synchronized Activity showUntilClosed(List<String> texts, String text) {
            texts.add(text);
            sendStatus();
            return () -> remove(texts, text);
        }

        private synchronized void remove(List<String> texts, String text) {
            texts.remove(text);
            sendStatus();
        }

        private void sendStatus() {
            String activity = activities.isEmpty() ? status.activity() : activities.getLast();
            if (alerts.isEmpty()) {
                updates.accept(new StatusText(status.verdictSoFar(), activity));
            } else {
                String prefix = activity.isEmpty() ? "" : activity + ": ";
                updates.accept(new StatusText("", prefix + alerts.getLast()));
            }
        }
    }
}

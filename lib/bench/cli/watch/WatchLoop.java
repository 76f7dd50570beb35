package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.os.Browser;
import bench.base.os.ShutdownHook;
import bench.base.term.Keys;
import bench.check.Status;
import bench.verify.TestResult;
import bench.verify.UserFacingError;

/**
 * The event loop of {@code maelstrom watch} and {@code --watch}: saved files, keys, and results of background tasks.
 *
 * <p>Tasks run one at a time on another thread, where an interrupt cancels them. Everything else runs on the loop's
 * thread, so a session needs no locks, and a cancellation cannot interrupt it while it writes a file.
 */
final class WatchLoop {

    /** More keys than this can only come from a pipe, and are dropped. */
    private static final int MAX_PENDING = 100;
    /** While a task runs, the loop wakes this often, so that a view can count the seconds. */
    private static final long TICK_MILLIS = 500;

    private final Context context;
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private Optional<Thread> running = Optional.empty();
    private Optional<Thread> watcher = Optional.empty();
    private Session session;
    private Runnable afterEachEvent = () -> { };
    private long taskBeganNanos;
    private boolean isCancelled;
    private boolean quits;

    /** What a command does in the loop. */
    interface Session {

        void onStart();

        /** @param what such as {@code echo.java saved} */
        void onSave(List<Path> files, String what);

        /** Any key but q. */
        void onKey(char key);

        /** A task has thrown an exception. */
        void onError(Status status, String text);

        /** A task was cancelled. */
        default void onCancelled() {
        }

        /** A task has ended in any way, and the next one has not begun. */
        default void onTaskEnded() {
        }

        /** The last task has ended. */
        void onIdle();
    }

    WatchLoop(Context context) {
        this.context = context;
    }

    void afterEachEvent(Runnable action) {
        afterEachEvent = action;
    }

    /** Returns when the key q has been pressed, and no task runs any more. */
    void run(Session started, Keys keys) throws InterruptedException {
        session = started;
        try {
            keys.listen('q', this::press);
            session.onStart();
            while (!quits) {
                afterEachEvent.run();
                Runnable event = running.isEmpty() ? events.take() : events.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
                if (event != null) {
                    event.run();
                }
            }
        } finally {
            watcher.ifPresent(Thread::interrupt);
            cancelTasks();
            if (running.isPresent()) {
                running.get().join();
            }
        }
    }

    /** Replaces the watched files. Another thread asks the supplier again after each save. */
    void watch(Supplier<List<Path>> files) {
        watcher.ifPresent(Thread::interrupt);
        SavedFiles saved = new SavedFiles(files);
        watcher = Optional.of(Thread.ofPlatform().daemon().name("saved-files").start(() -> reportSaves(saved)));
    }

    /** Cancels the running task and those that wait. None of them delivers a result, even if it has one. */
    void cancelTasks() {
        tasks.clear();
        if (!isCancelled) { // a second interrupt would cut short the task's cleanup
            isCancelled = true;
            running.ifPresent(Thread::interrupt);
        }
    }

    /** Runs a task after those before it, and hands over its result on the loop's thread. */
    <T> void submit(Callable<T> task, Consumer<T> onResult) {
        tasks.add(() -> {
            FutureTask<T> outcome = new FutureTask<>(task);
            outcome.run();
            ShutdownHook.haltIfEnding(); // after Ctrl-C, errors come from the shutdown itself
            events.add(() -> finish(outcome, onResult));
        });
        if (running.isEmpty()) {
            startNextTask();
        }
    }

    /** Lets the running task do something on the loop's thread, unless it is cancelled before that. */
    void report(Runnable action) {
        events.add(() -> {
            if (!isCancelled) {
                action.run();
            }
        });
    }

    boolean hasTask() {
        return running.isPresent();
    }

    long secondsOfTask() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - taskBeganNanos);
    }

    private void startNextTask() {
        taskBeganNanos = System.nanoTime();
        isCancelled = false;
        running = Optional.ofNullable(tasks.poll()).map(Thread.ofPlatform().daemon().name("run")::start);
        if (running.isEmpty()) {
            session.onIdle();
        }
    }

    private <T> void finish(Future<T> outcome, Consumer<T> onResult) {
        if (isCancelled) {
            session.onCancelled();
        } else if (outcome.state() == Future.State.SUCCESS) {
            onResult.accept(outcome.resultNow());
        } else {
            reportError(outcome.exceptionNow());
        }
        session.onTaskEnded();
        startNextTask();
    }

    private void reportError(Throwable error) {
        UserFacingError breakdown = UserFacingError.of(error, context)
                .orElseGet(() -> new UserFacingError(Status.BROKEN, "The bench itself failed: " + error));
        session.onError(breakdown.status(), context.shown(breakdown.message()));
    }

    private void reportSaves(SavedFiles files) {
        try (files) {
            while (true) {
                List<Path> changed = files.await();
                String names = changed.stream().map(file -> file.getFileName().toString())
                        .collect(Collectors.joining(", "));
                String verb = changed.stream().anyMatch(Files::exists) ? " saved" : " deleted";
                events.add(() -> session.onSave(changed, names + verb));
            }
        } catch (InterruptedException e) {
            // These files are no longer watched.
        }
    }

    private void press(char key) {
        if (key == 'q') {
            events.add(() -> quits = true);
        } else if (events.size() < MAX_PENDING) {
            events.add(() -> session.onKey(key));
        }
    }

    /** Opens the report of a test in the browser. */
    static void openReport(Context context, Optional<TestResult> result) {
        result.flatMap(TestResult::report).ifPresentOrElse(report -> Browser.open(context, report.toUri().toString()),
                () -> context.out().println("There is no report yet."));
    }
}

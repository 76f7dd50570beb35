import module java.base;
import io.microraft.executor.RaftNodeExecutor;

/**
 * Runs MicroRaft's tasks and timers on the helper's event loop, in place of the library's own thread. The library needs
 * its tasks to run one at a time, which the event loop guarantees.
 */
record EventLoopExecutor(Maelstrom.Node node) implements RaftNodeExecutor {

    /**
     * Runs the task at once, which the library allows. A reply then leaves before the next request is handled, so
     * {@code --invariants raft} can usually tell which request it answers.
     */
    @Override
    public void execute(Runnable task) {
        task.run();
    }

    /** Runs the task after the current one has ended. */
    @Override
    public void submit(Runnable task) {
        node.after(0, task::run);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        node.after(unit.toMillis(delay), task::run);
    }
}

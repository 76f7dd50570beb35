package bench.node.jvm;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.format.Json;
import bench.net.Message;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import tools.jackson.databind.node.ValueNode;

/**
 * Follows which handler or timer of a script runs, and what has woken it, from what the helper tells its host. The
 * helpers of earlier releases tell nothing of tasks. Then only the causes are known.
 */
final class ScriptTasks {
    private final BiConsumer<Cause, Task> onSwitch;
    private final Optional<ScriptStacks> stacks;
    private final boolean areReported;
    private Cause cause = Cause.START;
    private Task current = Task.UNKNOWN;
    private long lastNumber;

    /** A task that has yet to begin, and the cause that it will have then. */
    private record Planned(Task task, Cause cause) {}

    ScriptTasks(boolean areReported, BiConsumer<Cause, Task> onSwitch, Optional<ScriptStacks> stacks) {
        this.areReported = areReported;
        this.onSwitch = onSwitch;
        this.stacks = stacks;
    }

    Task current() {
        return current;
    }

    /** The helper has read a message. */
    void handle(Message message) {
        Cause arrival = new Cause.Arrival(message.id());
        run(arrival, areReported ? new Task(++lastNumber, Task.UNKNOWN.number(), arrival, List.of()) : Task.UNKNOWN);
    }

    /** The helper has waited for input until its deadline. If it reports tasks, it will say which one is due. */
    void reachDeadline() {
        cause = Cause.TIMER;
        if (!areReported) {
            run(cause, current);
        }
    }

    /** Returns what the helper will pass to {@link #run(Object)}. A periodic timer keeps the line that first set it. */
    Object plan(boolean isDue) {
        List<Frame> stack = stacks.isPresent() && !isDue ? ScriptStacks.ofCurrentTask() : List.of();
        if (!stack.isEmpty()) {
            stacks.get().setsTimer();
        }
        Task task =
                new Task(
                        ++lastNumber,
                        current.number(),
                        isDue ? current.origin() : Cause.TIMER,
                        !isDue && stack.isEmpty() ? current.setAt() : stack);
        return new Planned(task, isDue ? cause : Cause.TIMER);
    }

    /** Begins a planned task, or continues one that has waited. Whatever ran last has ended that wait. */
    void run(Object task) {
        if (task instanceof Planned planned) {
            run(planned.cause, planned.task);
        } else {
            run(cause, (Task) task);
        }
    }

    private void run(Cause newCause, Task task) {
        cause = newCause;
        current = task;
        stacks.ifPresent(ScriptStacks::forgetLine);
        onSwitch.accept(cause, current);
    }

    void cancel(Object planned) {
        stacks.ifPresent(recorded -> recorded.cancels(((Planned) planned).task));
    }

    /** The current task waits in this method of the helper. */
    void await(String method, Object... details) {
        if (stacks.isPresent()) {
            stacks.get()
                    .waits(
                            new Wait(
                                    "node." + method,
                                    switch (method) {
                                        case "rpc" -> new Wait.Reply((String) details[0]);
                                        case "withLock" ->
                                                new Wait.Lock(
                                                        nameOfLock(details[0]),
                                                        ((Task) details[1]).number(),
                                                        List.of());
                                        case "together" -> new Wait.Children();
                                        default -> new Wait.Other();
                                    },
                                    ScriptStacks.ofCurrentTask()));
        }
    }

    /** Runs a {@code Thread.sleep} of the current task. */
    void block(long nanos, Runnable sleep) {
        stacks.ifPresent(recorded ->
                recorded.waits(new Wait("Thread.sleep", new Wait.BlockingSleep(nanos), ScriptStacks.ofCurrentTask())));
        sleep.run();
        run(Cause.TIMER, current);
    }

    /** It calls no method of the script, which could change the run. */
    private static String nameOfLock(Object key) {
        return switch (key) {
            case null -> "null";
            case String text -> Json.write(text);
            case Enum<?> constant -> constant.name();
            case Integer _, Long _, ValueNode _ -> key.toString();
            default -> "(" + key.getClass().getSimpleName() + ")";
        };
    }
}

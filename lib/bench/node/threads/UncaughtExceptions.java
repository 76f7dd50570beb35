package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Thrown;
import bench.history.Thrown.Fate;

/** Does what a JVM does with an exception that ends a thread of the program: calls a handler, or prints it. */
final class UncaughtExceptions {
    private final ThreadedNode node;

    UncaughtExceptions(ThreadedNode node) {
        this.node = node;
    }

    /** Passes the exception to the thread's own handler, or else to the default handler, or else prints it. */
    void handle(Thread thread, Throwable exception) {
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        node.exceptions.onUncaught(exception);
        if (node.scheduler.hasStopped()) {
            return;
        }

        boolean hasOwnHandler = handler.getClass() != ThreadGroup.class; // without one, a thread returns its group
        if (hasOwnHandler) {
            handler.uncaughtException(thread, exception);
        } else if (node.process.defaultExceptionHandler().isPresent()) {
            node.process.defaultExceptionHandler().get().uncaughtException(thread, exception);
        } else {
            print(thread, exception);
        }
    }

    /** Prints an uncaught exception on the node's stderr, as a JVM does for a thread without a handler. */
    private void print(Thread thread, Throwable exception) {
        String prefix = "Exception in thread \"" + thread.getName() + "\" ";
        NodeStreams.awaitStderr();

        String text = prefix + exception;
        List<Frame> frames =
                HiddenExceptions.chainOfCauses(exception)
                        .flatMap(cause -> node.stack.programFrames(cause.getStackTrace()).stream())
                        .distinct()
                        .toList();
        // The announcement attaches the exception to the next line of the node's log.
        node.announce(new Thrown(Fate.ENDED_THREAD, exception.getClass().getSimpleName(), text, frames));

        node.streams.err().print(prefix);
        exception.printStackTrace(node.streams.err());

        // If the program has redirected its stderr, nothing has reached the log, and the announcement must be dropped.
        node.takeAnnouncedException();
    }
}

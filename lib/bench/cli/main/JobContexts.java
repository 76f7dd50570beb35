package bench.cli.main;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.cli.print.progress.ActivityPrinter;
import bench.search.pool.WorkerMessage;
import bench.search.pool.WorkerMessage.Output;

/**
 * Creates the context for each job of a worker process. A job cannot use the process's real streams, because they carry
 * the protocol. So it has no stdin, and its stdout and stderr go to the parent as messages.
 *
 * @param processContext the context of the worker process
 * @param sendToParent   sends a message to the parent process
 */
record JobContexts(Context processContext, Consumer<WorkerMessage> sendToParent) {

    /** The stream of the parent for which some output of a job is meant. */
    private enum Channel {
        STDOUT,
        STDERR
    }

    /** Returns a context for one job. Its output is not formatted for a terminal. */
    Context newContext() {
        OutputStream stdout = forwardingStream(Channel.STDOUT);
        TerminalStream out = TerminalStream.of(stdout, /* isTerminal= */ false, processContext.environment());
        TerminalStream err = out.redirectedTo(forwardingStream(Channel.STDERR));
        return new Context(
                processContext.folder(),
                processContext.environment(),
                InputStream.nullInputStream(),
                out,
                err,
                processContext.installation(),
                processContext.processors(),
                processContext.limits(),
                new ActivityPrinter(err));
    }

    /** Returns a stream that collects bytes, and sends them to the parent as one message when it is flushed. */
    private OutputStream forwardingStream(Channel channel) {
        return new ByteArrayOutputStream() {
            @Override
            public synchronized void flush() {
                if (size() > 0) {
                    sendToParent.accept(new Output(toByteArray(), channel == Channel.STDERR));
                    reset();
                }
            }
        };
    }
}

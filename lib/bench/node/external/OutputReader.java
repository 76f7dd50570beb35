package bench.node.external;

import module java.base;
import bench.node.LineReader;
import bench.node.NodeContext;
import bench.node.external.SteppedProcess.Question;

/**
 * Forwards the output of a node's process after each of its turns: the messages on stdout go to the network, and the
 * lines on stderr go to the node's log.
 *
 * <p>Reading a pipe takes a system call, so a stream is read only if the process has reported that it may hold output.
 */
final class OutputReader {

    /** After more output than this in one turn, the process may have more to write, and gets another turn. */
    private static final int LARGE_OUTPUT_BYTES = StdinWriter.PIPE_BYTES / 2;

    private final SteppedProcess process;
    private final NodeContext context;
    private final LineReader stdoutLines;
    private final LineReader stderrLines;

    // What the process has reported since the last call of forward().
    private boolean mayHaveStdout;
    private boolean mayHaveStderr;
    private boolean wroteStdoutItself;

    private boolean hasPrintedLine;
    private boolean dropsMessages;

    OutputReader(SteppedProcess process, NodeContext context) {
        this.process = process;
        this.context = context;
        this.stdoutLines = LineReader.ofStdout(process.stdout);
        this.stderrLines = LineReader.ofStderr(process.stderr);
    }

    /** Remembers which streams may hold output, as the process reports whenever it waits. */
    void notePendingOutput(Question question) {
        mayHaveStdout |= question.mayHaveStdout();
        mayHaveStderr |= question.mayHaveStderr();
        wroteStdoutItself |= question.wroteStdoutItself();
    }

    /** Whether stdout holds output although the process has not written any, so that a child must have written it. */
    boolean hasStdoutFromChild() throws IOException {
        return !wroteStdoutItself && process.stdout.hasUnreadBytes();
    }

    /** Moves the output from the pipes into buffers. The process relies on empty pipes whenever it continues. */
    void drainPipes() throws IOException {
        process.stdout.drain();
        process.stderr.drain();
    }

    /** Whether so much output is buffered that it must be forwarded before the process continues. */
    boolean isBacklogged() {
        return process.stdout.isBacklogged() || process.stderr.isBacklogged();
    }

    /**
     * Forwards all complete lines, first those of the log and then the messages.
     *
     * @param hasExited whether the process has exited, in which case it could not report its last output
     * @return whether there was so much output that the process may have more to write
     */
    boolean forward(boolean hasExited) throws IOException {
        long bytesBefore = totalBytesRead();
        if (hasExited || mayHaveStderr) {
            forwardLog();
        }
        if (hasExited || mayHaveStdout) {
            forwardMessages();
        }

        mayHaveStdout = false;
        mayHaveStderr = false;
        wroteStdoutItself = false;
        return totalBytesRead() - bytesBefore > LARGE_OUTPUT_BYTES;
    }

    private void forwardLog() throws IOException {
        process.stderr.makeReadable();
        for (String line = stderrLines.next(); line != null; line = stderrLines.next()) {
            context.log().accept(line);
        }
    }

    private void forwardMessages() throws IOException {
        process.stdout.makeReadable();
        for (String line = stdoutLines.next(); line != null; line = stdoutLines.next()) {
            hasPrintedLine = true;
            if (!dropsMessages) {
                context.output().hear(stdoutLines.parse(line));
            }
        }
    }

    private long totalBytesRead() {
        return process.stdout.totalBytesRead() + process.stderr.totalBytesRead();
    }

    /** Whether the process has ever printed a complete line on stdout. */
    boolean hasPrintedLine() {
        return hasPrintedLine;
    }

    /** Drops all further messages of the node. Its log is still forwarded. */
    void dropMessages() {
        dropsMessages = true;
    }

    /** Returns the beginning of a line on stdout that has no line end yet; empty if there is none. */
    String unfinishedLine() {
        return stdoutLines.unfinished();
    }
}

package bench.node.external;

import module java.base;
import bench.node.LineReader;
import bench.node.NodeContext;
import bench.node.external.SteppedProcess.Question;

/** Takes what a program writes: messages on stdout, and lines for its log on stderr. */
final class OutputReader {

    private final SteppedProcess process;
    private final NodeContext around;
    private final LineReader stdout;
    private final LineReader stderr;
    private boolean hasPrinted;
    private boolean hasLogged;

    /** Whether what is on stdout came from the program itself, and not from one that it has started. */
    private boolean speaksItself;

    private boolean hasSpoken;
    private boolean isIgnored;

    OutputReader(SteppedProcess process, NodeContext around) {
        this.process = process;
        this.around = around;
        this.stdout = LineReader.ofStdout(process.stdout());
        this.stderr = LineReader.ofStderr(process.stderr());
    }

    /** Notes where there may be something to hear, as the program says whenever it waits. */
    void note(Question question) {
        hasPrinted |= question.hasSpoken();
        hasLogged |= question.hasLogged();
        speaksItself |= question.speaksItself();
    }

    /** Whether there is something on stdout that the program has not written itself. */
    boolean isOfOthers() throws IOException {
        return !speaksItself && process.stdout().hasMore();
    }

    /** Empties the pipes without handing anything on. The program counts on empty ones whenever it goes on. */
    void buffer() throws IOException {
        process.stdout().drain();
        process.stderr().drain();
    }

    /** Whether so much is buffered that it must be handed on before the program continues. */
    boolean isBacklogged() {
        return process.stdout().isBacklogged() || process.stderr().isBacklogged();
    }

    /** Hands on what the program has said and logged. Returns whether that was so much that there may be more. */
    boolean hear(boolean hasEnded) throws IOException {
        long before = process.stdout().count() + process.stderr().count();
        if (hasEnded || hasLogged) {
            process.stderr().goOn();
            for (String line = stderr.next(); line != null; line = stderr.next()) {
                around.log().accept(line);
            }
        }
        if (hasEnded || hasPrinted) {
            process.stdout().goOn();
            for (String line = stdout.next(); line != null; line = stdout.next()) {
                hasSpoken = true;
                if (!isIgnored) {
                    around.output().hear(stdout.parse(line));
                }
            }
        }
        hasPrinted = false;
        speaksItself = false;
        hasLogged = false;
        return process.stdout().count() + process.stderr().count() - before > StdinWriter.PIPE_BYTES / 2;
    }

    /** Whether it has ever printed a line. */
    boolean hasSpoken() {
        return hasSpoken;
    }

    /** From now on, drops messages. */
    void ignore() {
        isIgnored = true;
    }

    String unfinishedLine() {
        return stdout.unfinished();
    }
}

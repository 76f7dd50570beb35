package bench.node.external;

import module java.base;

/** Writes messages to a program's stdin until a fixed number of bytes is unread. Later ones wait in the inbox. */
final class StdinWriter {

    /** The size of stdin as a program sees it, whatever the real pipe holds. Linux usually gives one page more. */
    static final int PIPE_BYTES = 15 * 4096;

    /** The rest of a message that was too long for the pipe. */
    private ByteBuffer rest = ByteBuffer.allocate(0);

    private long written;

    /**
     * @param unread how many bytes the program has not read yet
     * @param lines  gives the next message, or null if there is none
     */
    void write(OutputStream stdin, int unread, Supplier<String> lines) {
        long room = PIPE_BYTES - unread;
        while (room > 0 && (rest.hasRemaining() || take(lines.get()))) {
            int part = (int) Math.min(room, rest.remaining());
            try {
                stdin.write(rest.array(), rest.position(), part);
                stdin.flush();
            } catch (IOException e) {
                // The program has closed its stdin, or has ended.
            }
            rest.position(rest.position() + part);
            room -= part;
            written += part;
        }
    }

    private boolean take(String line) {
        if (line == null) {
            return false;
        }
        rest = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        return true;
    }

    boolean hasRest() {
        return rest.hasRemaining();
    }

    /** Whether nothing was written yet. */
    boolean isEmpty() {
        return written == 0;
    }

    /** Whether the program has read nothing yet, if it has not read so many bytes. */
    boolean isUntouched(int unread) {
        return unread == written;
    }
}

package bench.node.external;

import module java.base;

/**
 * Writes messages to the stdin of a node's process as if that were a pipe of a fixed size.
 *
 * <p>The size of a real pipe depends on the machine, and a run must not. Once the process has {@link #PIPE_BYTES} of
 * unread input, further messages stay in the node's inbox. A message that fits only in part is continued in a later
 * call.
 */
final class StdinWriter {

    /** The size of stdin as the process sees it: 15 pages of 4 KB. A real pipe on Linux usually has one page more. */
    static final int PIPE_BYTES = 15 * 4096;

    /** The message that was taken last, with its line end. Its remaining bytes have not been written yet. */
    private ByteBuffer message = ByteBuffer.allocate(0);

    private long writtenBytes;

    /**
     * Writes messages until the simulated pipe is full, or none are left.
     *
     * @param unreadBytes how much of the earlier input the process has not read yet
     * @param inbox       removes and returns the next message as a line of JSON, or returns null if there is none
     */
    void write(ByteQueue stdin, int unreadBytes, Supplier<String> inbox) {
        long freeBytes = PIPE_BYTES - unreadBytes;
        while (freeBytes > 0) {
            if (!message.hasRemaining()) {
                String line = inbox.get();
                if (line == null) {
                    return;
                }
                message = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
            }

            int length = (int) Math.min(freeBytes, message.remaining());
            stdin.add(message.array(), message.position(), length);
            message.position(message.position() + length);
            writtenBytes += length;
            freeBytes -= length;
        }
    }

    /** Whether a message has been written only in part. */
    boolean hasPartialMessage() {
        return message.hasRemaining();
    }

    /** Returns how many bytes have been written since the process started. */
    long writtenBytes() {
        return writtenBytes;
    }
}

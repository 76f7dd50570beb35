package bench.base.term;

import module java.base;
import bench.base.os.ShutdownHook;

/**
 * Keys as they are pressed, without Enter. While this is open, the terminal hands over each key and does not show
 * it; afterwards it is as it was before, however the process ends. Where the input is no terminal, its bytes are
 * the keys.
 */
public final class Keys implements AutoCloseable {

    private final Runnable restore = Tty.OF_PROCESS.takeKeys();
    private final ShutdownHook restorer = ShutdownHook.of(restore);
    private final InputStream in;

    public Keys(InputStream in) {
        this.in = in;
    }

    /** Tells the listener each key up to the last one, on a thread of its own. Later keys are left to the shell. */
    public void listen(char last, Consumer<Character> listener) {
        Thread.ofPlatform().daemon().name("keys").start(() -> {
            for (int key = read(); key >= 0; key = key == last ? -1 : read()) {
                listener.accept((char) key);
            }
        });
    }

    /** Waits for a key. Returns -1 if the input has ended, or the terminal is gone. */
    int read() {
        try {
            return in.read();
        } catch (IOException e) {
            return -1;
        }
    }

    @Override
    public void close() {
        restore.run();
        restorer.close();
    }
}

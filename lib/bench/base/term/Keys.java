package bench.base.term;

import module java.base;
import bench.base.os.ShutdownHook;

/**
 * Keys as they are pressed, without Enter. While this is open, the terminal hands over each key and does not show
 * it; afterwards it is as it was before, however the process ends. Where the input is no terminal, its bytes are
 * the keys.
 */
public final class Keys implements AutoCloseable {

    /** Those of the terminal before; empty if the input is no terminal. Ctrl-C stays what it is. */
    private final String modes = Stty.run("-g");
    private final ShutdownHook restorer = ShutdownHook.of(this::restore);
    private final InputStream in;
    private boolean isRestored;

    public Keys(InputStream in) {
        this.in = in;
        takeOver();
    }

    /** Tells the listener each key, on a thread of its own. */
    public void listen(Consumer<Character> listener) {
        Thread.ofPlatform().daemon().name("keys").start(() -> {
            for (int key = read(); key >= 0; key = read()) {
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
        restore();
        restorer.close();
    }

    private synchronized void takeOver() {
        if (!modes.isEmpty() && !isRestored) {
            Stty.run("-icanon -echo min 1 time 0");
        }
    }

    private synchronized void restore() {
        isRestored = true;
        if (!modes.isEmpty()) {
            Stty.run(modes);
        }
    }
}

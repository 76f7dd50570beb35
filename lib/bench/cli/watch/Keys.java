package bench.cli.watch;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.term.Stty;

/**
 * Keys as they are pressed, without Enter. While this is open, the terminal hands over each key and does not show
 * it; afterwards it is as it was before, however the process ends. Where the input is no terminal, its bytes are
 * the keys.
 */
final class Keys implements AutoCloseable {

    /** Those of the terminal before; empty if the input is no terminal. Ctrl-C stays what it is. */
    private final String modes = Stty.run("-g");
    private final ShutdownHook restorer = ShutdownHook.of(this::restore);
    private boolean isRestored;

    /** @param listener is told each key, on a thread of its own */
    Keys(InputStream in, Consumer<Character> listener) {
        takeOver();
        Thread.ofPlatform().daemon().name("keys").start(() -> read(in, listener));
    }

    private static void read(InputStream in, Consumer<Character> listener) {
        try {
            for (int key = in.read(); key >= 0; key = in.read()) {
                listener.accept((char) key);
            }
        } catch (IOException e) {
            // The terminal is gone: from now on only files are watched.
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

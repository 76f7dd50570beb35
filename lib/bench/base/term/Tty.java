package bench.base.term;

import module java.base;
import bench.base.os.Platform;

/** The terminal of this process. */
public interface Tty {

    Tty OF_PROCESS = Platform.IS_WINDOWS ? new WindowsConsole() : new Stty();

    record Size(int rows, int columns) {}

    /** Lets it show UTF-8, and returns whether it obeys escape codes. */
    boolean prepareOutput();

    Optional<Size> size();
}

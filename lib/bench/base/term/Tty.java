package bench.base.term;

import module java.base;
import bench.base.os.Platform;

/** The operations on this process's terminal that differ between operating systems. */
public interface Tty {

    /** The implementation for the current operating system. */
    Tty OF_PROCESS = Platform.IS_WINDOWS ? new WindowsConsole() : new Stty();

    /** The size of a window, in characters. */
    record Size(int rows, int columns) {}

    /** Sets the terminal up to show UTF-8, and returns whether it obeys ANSI escape codes. */
    boolean prepareOutput();

    /** Returns the current size of the window. Empty if there is no terminal, or if its size is unknown. */
    Optional<Size> size();
}

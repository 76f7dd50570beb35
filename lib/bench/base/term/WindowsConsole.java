package bench.base.term;

import module java.base;
import bench.base.os.ShutdownHook;

/** The terminal on Windows. It calls the console functions of Kernel32 through Java's foreign function API. */
final class WindowsConsole {

    // Constants of the Windows API.
    private static final long STD_OUTPUT_HANDLE = -11;
    private static final int ENABLE_VIRTUAL_TERMINAL_PROCESSING = 0x4;
    private static final long UTF_8_CODE_PAGE = 65_001;

    /** The size of the struct CONSOLE_SCREEN_BUFFER_INFO, which consists only of shorts. */
    private static final int BUFFER_INFO_SHORTS = 11;

    // The indexes of the shorts in that struct's field srWindow, which has the bounds of the window, inclusive.
    private static final int WINDOW_LEFT = 5;
    private static final int WINDOW_TOP = 6;
    private static final int WINDOW_RIGHT = 7;
    private static final int WINDOW_BOTTOM = 8;

    private WindowsConsole() {}

    /** Sets the console up to show UTF-8, and returns whether it obeys ANSI escape codes. */
    static boolean prepareOutput() {
        useUtf8UntilExit();
        return enableEscapeCodes();
    }

    private static void useUtf8UntilExit() {
        long originalCodePage = call("GetConsoleOutputCP");
        call("SetConsoleOutputCP", UTF_8_CODE_PAGE);
        ShutdownHook.of(() -> call("SetConsoleOutputCP", originalCodePage));
    }

    /** Makes the console interpret ANSI escape codes. Returns false if it cannot. */
    private static boolean enableEscapeCodes() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mode = arena.allocate(ValueLayout.JAVA_INT);
            boolean hasMode = callOnStdout("GetConsoleMode", mode.address());
            if (!hasMode) {
                return false;
            }
            int newMode = mode.get(ValueLayout.JAVA_INT, 0) | ENABLE_VIRTUAL_TERMINAL_PROCESSING;
            return callOnStdout("SetConsoleMode", newMode);
        }
    }

    static Optional<Tty.Size> size() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment bufferInfo = arena.allocate(ValueLayout.JAVA_SHORT, BUFFER_INFO_SHORTS);
            boolean hasInfo = callOnStdout("GetConsoleScreenBufferInfo", bufferInfo.address());
            if (!hasInfo) {
                return Optional.empty();
            }

            short[] fields = bufferInfo.toArray(ValueLayout.JAVA_SHORT);
            int rows = fields[WINDOW_BOTTOM] - fields[WINDOW_TOP] + 1;
            int columns = fields[WINDOW_RIGHT] - fields[WINDOW_LEFT] + 1;
            return Optional.of(new Tty.Size(rows, columns));
        }
    }

    /** Calls a function with the handle of stdout and one more argument, and returns whether it has succeeded. */
    private static boolean callOnStdout(String function, long argument) {
        long stdout = call("GetStdHandle", STD_OUTPUT_HANDLE);
        int result = (int) call(function, stdout, argument); // a BOOL has only 32 bits
        return result != 0;
    }

    /**
     * Calls a function of Kernel32, and returns its result. All arguments can be declared as longs, because 64-bit
     * Windows passes each integer, handle and pointer in a register of its own.
     */
    @SuppressWarnings("restricted") // the manifest of the bench allows native access
    private static long call(String function, Long... arguments) {
        MemorySegment address = SymbolLookup.libraryLookup("kernel32", Arena.ofAuto()).findOrThrow(function);
        MemoryLayout[] parameters = new MemoryLayout[arguments.length];
        Arrays.fill(parameters, ValueLayout.JAVA_LONG);
        FunctionDescriptor signature = FunctionDescriptor.of(ValueLayout.JAVA_LONG, parameters);
        try {
            MethodHandle handle = Linker.nativeLinker().downcallHandle(address, signature);
            return (long) handle.invokeWithArguments(List.of(arguments));
        } catch (Throwable e) {
            throw new IllegalStateException(function + " failed", e);
        }
    }
}

package bench.base.term;

import module java.base;
import bench.base.os.ShutdownHook;

/** The console of Windows, through Kernel32. */
final class WindowsConsole implements Tty {

    private static final long STD_OUTPUT_HANDLE = -11;
    private static final int VIRTUAL_TERMINAL_PROCESSING = 0x4;
    private static final long UTF_8_CODE_PAGE = 65_001;

    /** CONSOLE_SCREEN_BUFFER_INFO consists of shorts. The window's left, top, right and bottom begin at this index. */
    private static final int INFO_SHORTS = 11;

    private static final int WINDOW = 5;

    @Override
    public boolean prepareOutput() {
        long codePage = call("GetConsoleOutputCP");
        call("SetConsoleOutputCP", UTF_8_CODE_PAGE);
        ShutdownHook.of(() -> call("SetConsoleOutputCP", codePage));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mode = arena.allocate(ValueLayout.JAVA_INT);
            return succeeds("GetConsoleMode", mode.address())
                    && succeeds("SetConsoleMode", mode.get(ValueLayout.JAVA_INT, 0) | VIRTUAL_TERMINAL_PROCESSING);
        }
    }

    @Override
    public Optional<Size> size() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(ValueLayout.JAVA_SHORT, INFO_SHORTS);
            if (!succeeds("GetConsoleScreenBufferInfo", info.address())) {
                return Optional.empty();
            }
            short[] window = Arrays.copyOfRange(info.toArray(ValueLayout.JAVA_SHORT), WINDOW, INFO_SHORTS);
            return Optional.of(new Size(window[3] - window[1] + 1, window[2] - window[0] + 1));
        }
    }

    private static boolean succeeds(String function, long argument) {
        return (int) call(function, call("GetStdHandle", STD_OUTPUT_HANDLE), argument) != 0;
    }

    /** On 64-bit Windows, each integer, handle and pointer travels in a register of its own, like a long. */
    @SuppressWarnings("restricted") // the manifest of the bench allows native access
    private static long call(String function, Long... arguments) {
        MemorySegment address = SymbolLookup.libraryLookup("kernel32", Arena.ofAuto()).findOrThrow(function);
        FunctionDescriptor type =
                FunctionDescriptor.of(
                        ValueLayout.JAVA_LONG,
                        Stream.of(arguments).map(_ -> ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new));
        try {
            return (long) Linker.nativeLinker().downcallHandle(address, type).invokeWithArguments(List.of(arguments));
        } catch (Throwable e) {
            throw new IllegalStateException(function + " failed", e);
        }
    }
}

package bench.base.os;

import module java.base;
import bench.base.Context;

/** Opens a page in this machine's browser, if there is one. */
public final class Browser {

    private Browser() {
    }

    /** Opens a page, or at least prints its address. */
    public static void open(Context context, String address) {
        context.out().println(address);
        boolean opened = Stream.of(context.environment().get("BROWSER"), "wslview", "xdg-open", "open")
                .anyMatch(opener -> opener != null && opens(context, opener, address))
                || start(context, "explorer.exe", addressForWindows(context, address)).isPresent();
        if (!opened) {
            context.out().println("No program to open it was found; open it in a browser yourself.");
        }
    }

    /** Windows opens no file by its Linux name; WSL's command {@code wslpath} knows the other one. */
    private static String addressForWindows(Context context, String address) {
        if (!address.startsWith("file:")) {
            return address;
        } else if (Platform.IS_WINDOWS) {
            return Path.of(URI.create(address)).toString();
        }
        try {
            List<String> wslpath = List.of("wslpath", "-w", Path.of(URI.create(address)).toString());
            return Children.capture(context.process(wslpath)).out().strip();
        } catch (IOException e) {
            return address; // this is no WSL
        }
    }

    /** An opener that finds no browser fails at once. One that is the browser itself keeps running. */
    private static boolean opens(Context context, String opener, String address) {
        return start(context, opener, address).filter(process -> process.onExit().thenApply(Process::exitValue)
                .completeOnTimeout(0, 2, TimeUnit.SECONDS).join() == 0).isPresent();
    }

    private static Optional<Process> start(Context context, String opener, String address) {
        try {
            return Optional.of(context.process(List.of(opener, address)).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start());
        } catch (IOException e) {
            return Optional.empty(); // no such program here
        }
    }
}

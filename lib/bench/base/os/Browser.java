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
                .anyMatch(opener -> opener != null && starts(context, opener, address))
                || starts(context, "explorer.exe", addressForWindows(context, address));
        if (!opened) {
            context.out().println("No program to open it was found; open it in a browser yourself.");
        }
    }

    /** Windows opens no file by its Linux name; WSL's command {@code wslpath} knows the other one. */
    private static String addressForWindows(Context context, String address) {
        if (!address.startsWith("file:")) {
            return address;
        }
        try {
            Process wslpath = context.process(List.of("wslpath", "-w", Path.of(URI.create(address)).toString()))
                    .start();
            return wslpath.inputReader().readAllAsString().strip();
        } catch (IOException e) {
            return address; // this is no WSL
        }
    }

    private static boolean starts(Context context, String opener, String address) {
        try {
            context.process(List.of(opener, address)).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return true;
        } catch (IOException e) {
            return false; // no such program here
        }
    }
}

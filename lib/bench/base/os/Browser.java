package bench.base.os;

import module java.base;

/** Opens a page in this machine's browser, if there is one. */
public final class Browser {

    private Browser() {
    }

    /** Opens a page, or at least prints its address. */
    public static void open(String address) {
        System.out.println(address);
        boolean opened = Stream.of(System.getenv("BROWSER"), "wslview", "xdg-open", "open")
                .anyMatch(opener -> opener != null && starts(opener, address))
                || starts("explorer.exe", addressForWindows(address));
        if (!opened) {
            System.out.println("No program to open it was found; open it in a browser yourself.");
        }
    }

    /** Windows opens no file by its Linux name; WSL's command {@code wslpath} knows the other one. */
    private static String addressForWindows(String address) {
        if (!address.startsWith("file:")) {
            return address;
        }
        try {
            Process wslpath = new ProcessBuilder("wslpath", "-w", Path.of(URI.create(address)).toString()).start();
            return wslpath.inputReader().readAllAsString().strip();
        } catch (IOException e) {
            return address; // this is no WSL
        }
    }

    private static boolean starts(String opener, String address) {
        try {
            new ProcessBuilder(List.of(opener, address)).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return true;
        } catch (IOException e) {
            return false; // no such program here
        }
    }
}

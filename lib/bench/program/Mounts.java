package bench.program;

import module java.base;

/** Reads Linux's mount table, to find out whether a file system allows programs to start. */
final class Mounts {

    // A line of the table has these fields: device, mount point, type, options. See fstab(5).
    private static final int MOUNT_POINT_FIELD = 1;
    private static final int OPTIONS_FIELD = 3;

    /** How the table writes a space in a path. */
    private static final String ESCAPED_SPACE = "\\040";

    private Mounts() {}

    /** Whether the file's file system is mounted with {@code noexec}. False if that is unknown. */
    static boolean isNoexec(Path file) {
        try {
            List<String> table = Files.readAllLines(Path.of("/proc/self/mounts"));
            return mountOptions(file.toRealPath(), table).contains("noexec");
        } catch (IOException e) {
            return false; // this is not Linux, or the file does not exist
        }
    }

    /**
     * Returns the options of the mount that holds a file. If several mount points contain the file, the deepest one
     * counts: {@code /home} rather than {@code /}. Of two mounts at the same point, the later one hides the earlier.
     */
    private static List<String> mountOptions(Path realFile, List<String> table) {
        String[] visible = null;
        for (String line : table) {
            String[] mount = line.split(" ");
            Path mountPoint = mountPoint(mount);
            boolean hidesEarlier = visible == null || mountPoint.startsWith(mountPoint(visible));
            if (realFile.startsWith(mountPoint) && hidesEarlier) {
                visible = mount;
            }
        }
        return visible == null ? List.of() : List.of(visible[OPTIONS_FIELD].split(","));
    }

    private static Path mountPoint(String[] mount) {
        return Path.of(mount[MOUNT_POINT_FIELD].replace(ESCAPED_SPACE, " "));
    }
}

import module java.base;

/** An upstream Maelstrom on this machine would take over the official runs of the tests' commands. */
final class InstalledUpstream {

    /** The variables that hide it, if it is installed. One in the developer's cache is not in that of the tests. */
    static final Map<String, String> HIDING_VARIABLES = hidingVariables();

    private InstalledUpstream() {}

    private static Map<String, String> hidingVariables() {
        Map<String, String> variables = new HashMap<>();
        if (System.getenv("MAELSTROM_HOME") != null) {
            variables.put("MAELSTROM_HOME", Shell.home().resolve("tests").toString());
        }
        List<String> path = List.of(System.getenv("PATH").split(File.pathSeparator));
        if (path.stream().anyMatch(InstalledUpstream::hasOtherCommand)) {
            variables.put(
                    "PATH",
                    path.stream()
                            .filter(entry -> !hasOtherCommand(entry))
                            .collect(Collectors.joining(File.pathSeparator)));
        }
        return Map.copyOf(variables);
    }

    private static boolean hasOtherCommand(String folder) {
        return Files.isRegularFile(Path.of(folder, "maelstrom"))
                && !Path.of(folder).toAbsolutePath().normalize().equals(Shell.home().resolve("lib/bin"));
    }
}

import module java.base;
import bench.base.os.Platform;
import bench.engine.jepsen.RealMaelstrom;

/** An upstream Maelstrom on this machine would take over the official runs of the tests' commands. */
final class InstalledUpstream {

    /** The variables that hide it in the three places where the bench looks. There are none if it is not installed. */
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
        Path cache = Platform.cacheFolder(System.getenv());
        if (RealMaelstrom.inCache(Contexts.cache(cache)).isPresent()) {
            variables.put("XDG_CACHE_HOME", cache.resolve("without-upstream").toString());
        }
        return Map.copyOf(variables);
    }

    private static boolean hasOtherCommand(String folder) {
        return Files.isRegularFile(Path.of(folder, "maelstrom"))
                && !Path.of(folder).toAbsolutePath().normalize().equals(Shell.home().resolve("lib/bin"));
    }
}

package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.program.Program.GoPackage;
import bench.program.ShellWords;

/**
 * What a Go binary records about its own build. With this, the bench can rebuild the program in another way, for
 * example with dynamic linking.
 *
 * <p>The data comes from two places in the binary: the build information that {@code go version -m} prints, and the
 * table of source files that Go keeps for stack traces.
 *
 * @param name          the import path of the main package
 * @param source        the folder of the main package, or the main file if that folder has several programs; null if
 *                      the source is not on this machine
 * @param flags         the flags of {@code go build} that affect the program's behaviour
 * @param isCurrent     whether building the source with these flags would give the same program
 * @param hasRaceDetector whether the binary contains Go's race detector
 * @param files         the user's own source files that the binary was built from
 */
public record GoBuildInfo(
        String name, Path source, List<String> flags, boolean isCurrent, boolean hasRaceDetector, List<Path> files) {

    /** The magic bytes with which the build information begins. */
    private static final String BUILD_INFO_MAGIC = "\u00FF Go buildinf:";

    /** Matches the line {@code path<TAB>example.com/echo} of the build information. */
    private static final Pattern MAIN_PACKAGE = Pattern.compile("\\Wpath\t(?<name>[^\n\0]+)\n(?:mod|dep|build)\t");

    /** Matches lines such as {@code build<TAB>-tags=debug} and {@code build<TAB>-ldflags="-s -w"}. */
    private static final Pattern FLAG =
            Pattern.compile("\nbuild\t(?<option>-(?:tags|ldflags|gcflags)=)(?:\"(?<quoted>.*)\"|(?<plain>.*))");

    /** Matches the flags that a rebuild would not repeat. */
    private static final Pattern UNREPEATABLE_FLAG = Pattern.compile("\nbuild\t-(?:race|overlay)=");

    private static final String RACE_FLAG = "\nbuild\t-race=true";

    /** Larger files are not read. Go nodes are smaller than this, and language runtimes such as Node.js are larger. */
    private static final int MAX_BINARY_BYTES = 50_000_000;

    /** Reads a Go binary. Returns empty for any other file. */
    public static Optional<GoBuildInfo> of(Path program) throws IOException {
        if (!Files.isRegularFile(program) || Files.size(program) > MAX_BINARY_BYTES) {
            return Optional.empty();
        }
        String binary = new String(Files.readAllBytes(program), StandardCharsets.ISO_8859_1); // one char per byte
        Matcher mainPackage = MAIN_PACKAGE.matcher(binary);
        if (!binary.contains(BUILD_INFO_MAGIC) || !mainPackage.find()) {
            return Optional.empty();
        }

        String name = mainPackage.group("name");
        List<Path> files = GoSourceTable.userFiles(binary);
        Path source = files.stream().filter(GoSource::hasMain).findFirst().map(GoSource::programPath).orElse(null);
        List<String> flags = FLAG.matcher(binary).results().map(GoBuildInfo::unquotedFlag).toList();

        boolean isUnchanged = areUnchangedSince(Files.getLastModifiedTime(program), files);
        boolean isCurrent = source != null && isUnchanged && !UNREPEATABLE_FLAG.matcher(binary).find();
        boolean looksForRaces = binary.contains(RACE_FLAG);
        return Optional.of(new GoBuildInfo(name, source, flags, isCurrent, looksForRaces, files));
    }

    /** Returns a match of {@link #FLAG} as one argument for {@code go build}, without quotes and escapes. */
    private static String unquotedFlag(MatchResult flag) {
        String quoted = flag.group("quoted");
        String value = quoted == null ? flag.group("plain") : quoted.replaceAll("\\\\(.)", "$1");
        return flag.group("option") + value;
    }

    private static boolean areUnchangedSince(FileTime built, List<Path> files) throws IOException {
        for (Path file : files) {
            if (!Files.exists(file) || Files.getLastModifiedTime(file).compareTo(built) > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the source and the flags with which to rebuild the binary. The source must be on this machine. */
    public GoPackage toGoPackage() {
        GoPackage found = GoSource.of(source, List.of()).orElseThrow();
        return new GoPackage(found.file(), found.args(), found.folder(), found.targets(), flags);
    }

    /** Explains why a binary that is not current cannot be rebuilt, and what the user can type instead. */
    public String whyNotCurrent(Context context) {
        if (name.equals("cmd/go")) {
            return "it is the go command. Give --bin the source that follows go run, and maelstrom builds it";
        }
        if (source == null) {
            return "its source was not found" + suggestBin("FOLDER") + ", where FOLDER has the package " + name;
        }
        Path shown = context.shown(source);
        String target = shown.isAbsolute() ? shown.toString() : "./" + shown;
        return "its source has changed since it was built" + suggestBin(target);
    }

    private String suggestBin(String target) {
        List<String> goRun = new ArrayList<>(List.of("go", "run"));
        goRun.addAll(flags);
        goRun.add(target);
        String bin = flags.isEmpty() ? target : ShellWords.join(goRun);
        return ". Name its source instead, and maelstrom builds it: --bin " + ShellWords.join(List.of(bin));
    }
}

package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.program.Program;
import bench.program.ShellWords;

/**
 * A program that Go has built. It says from what, so it can be built again in another way.
 *
 * @param name          its package
 * @param source        the folder with its source, or the file if others there are programs, too; null if that is not
 *                      on this machine
 * @param flags         those of {@code go build} that have changed what it does
 * @param isCurrent     whether building that gives the same program
 * @param looksForRaces whether Go has built a race detector into it
 * @param files         the user's source files that it was built from
 */
public record GoBuildInfo(
        String name, Path source, List<String> flags, boolean isCurrent, boolean looksForRaces, List<Path> files) {

    /** What Go writes down of a build, as {@code go version -m} shows it, begins like this. */
    private static final String MARK = "\u00FF Go buildinf:";

    private static final Pattern PACKAGE = Pattern.compile("\\Wpath\t([^\n\0]+)\n(?:mod|dep|build)\t");
    private static final Pattern FLAG = Pattern.compile("\nbuild\t(-(?:tags|ldflags|gcflags)=)(?:\"(.*)\"|(.*))");
    private static final Pattern LOST_FLAG = Pattern.compile("\nbuild\t-(?:race|overlay)=");
    private static final String RACE_DETECTOR = "\nbuild\t-race=true";

    /** The names of source files end like this. Before each one is the end of another. */
    private static final String FILE_END = ".go\0";

    private static final String RUNTIME = "/runtime/proc.go";
    private static final String MODULES = "/pkg/mod/";

    /** Nodes in Go are smaller; language runtimes, such as Node.js, are not. */
    private static final int LARGEST = 50_000_000;

    /** Recognizes such a program; empty if it is another. */
    public static Optional<GoBuildInfo> of(Path program) throws IOException {
        if (!Files.isRegularFile(program) || Files.size(program) > LARGEST) {
            return Optional.empty();
        }
        String text = new String(Files.readAllBytes(program), StandardCharsets.ISO_8859_1);
        Matcher name = PACKAGE.matcher(text);
        if (!text.contains(MARK) || !name.find()) {
            return Optional.empty();
        }
        List<Path> files = ownFiles(text);
        Path source = files.stream().filter(GoSource::hasMain).findFirst().map(GoSource::alone).orElse(null);
        List<String> flags =
                FLAG.matcher(text)
                        .results()
                        .map(flag ->
                                flag.group(1)
                                        + (flag.group(2) == null
                                                ? flag.group(3)
                                                : flag.group(2).replaceAll("\\\\(.)", "$1")))
                        .toList();
        FileTime built = Files.getLastModifiedTime(program);
        boolean isCurrent = source != null && !LOST_FLAG.matcher(text).find();
        for (Path file : files) {
            isCurrent &= Files.exists(file) && Files.getLastModifiedTime(file).compareTo(built) <= 0;
        }
        return Optional.of(
                new GoBuildInfo(name.group(1), source, flags, isCurrent, text.contains(RACE_DETECTOR), files));
    }

    /** The files that it was built from, without Go's own and those of other modules. */
    private static List<Path> ownFiles(String text) {
        Set<String> files = new LinkedHashSet<>();
        for (int end = text.indexOf(FILE_END); end >= 0; end = text.indexOf(FILE_END, end + 1)) {
            int begin = text.lastIndexOf('\0', end) + 1;
            if (text.charAt(begin) == '/') {
                files.add(
                        new String(
                                text.substring(begin, end + FILE_END.length() - 1)
                                        .getBytes(StandardCharsets.ISO_8859_1),
                                StandardCharsets.UTF_8));
            }
        }
        String library =
                files.stream()
                        .filter(file -> file.endsWith(RUNTIME))
                        .findFirst()
                        .map(file -> file.substring(0, file.length() - RUNTIME.length() + 1))
                        .orElse(MODULES);
        return files.stream()
                .filter(file -> !file.startsWith(library) && !file.contains(MODULES))
                .map(Path::of)
                .toList();
    }

    /** Its source and flags, to build it again. */
    public Program.GoPackage program() {
        Program.GoPackage found = GoSource.of(source, List.of()).orElseThrow();
        return new Program.GoPackage(found.file(), found.args(), found.folder(), found.targets(), flags);
    }

    /** Why one that is not current cannot be built again, and what to do instead. */
    public String whyNotCurrent(Context context) {
        if (name.equals("cmd/go")) {
            return "it is the go command. Give --bin the source that follows go run, and maelstrom builds it";
        }
        String folder =
                source == null ? "FOLDER" : (context.shown(source).isAbsolute() ? "" : "./") + context.shown(source);
        String bin =
                flags.isEmpty()
                        ? folder
                        : ShellWords.join(
                                Stream.of(List.of("go", "run"), flags, List.of(folder)).flatMap(List::stream).toList());
        return (source == null ? "its source was not found" : "its source has changed since it was built")
                + ". Name its source instead, and maelstrom builds it: --bin "
                + ShellWords.join(List.of(bin))
                + (source == null ? ", where FOLDER has the package " + name : "");
    }
}

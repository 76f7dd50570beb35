package bench.scripts;

import module java.base;
import bench.base.Resource;

/**
 * Go's own library, changed so that a simulator decides what time it is. {@code go build -overlay} reads the changed
 * files in the place of Go's, and nothing in the user's installation changes. {@code go_changes.txt} says what changes.
 */
public record GoOverlay(int minorVersion, String system) {

    /** Those that have its changes. */
    public static final Set<String> SYSTEMS = Set.of("linux", "darwin");

    private static final String CHANGES = Resource.text("bench/scripts/go_changes.txt");
    private static final String CLOCK = Resource.text("bench/scripts/virtual_time.go");
    /** All that decides what changes. */
    static final List<String> TEXTS = List.of(CHANGES, CLOCK);
    private static final String CLOCKS_PLACE = "runtime/time_fake.go";
    private static final Pattern FILE = Pattern.compile(
            "(?m)^file (\\S+)(?: since 1\\.(\\d+))?(?: until 1\\.(\\d+))?(?: on (\\w+))?\n((?:(?!file ).*\n)*)");
    private static final Pattern CHANGE = Pattern.compile("(?m)((?:^- .*\n)+)((?:^\\+ .*\n)+)");

    /** Says that a version of Go has another text than those known. */
    public static final class UnknownText extends Exception {

        private UnknownText(String file, String text, int count) {
            super("%s has this text %d times, not once: %s".formatted(file, count, text.strip()));
        }
    }

    /** All files that change, by their names in the folder {@code src} of Go's library. */
    public Map<String, String> files(Path library) throws IOException, UnknownText {
        Map<String, String> files = new TreeMap<>(Map.of(CLOCKS_PLACE, CLOCK));
        for (MatchResult file : FILE.matcher(CHANGES).results().filter(this::isMeant).toList()) {
            String name = file.group(1);
            for (MatchResult change : CHANGE.matcher(file.group(5)).results().toList()) {
                String old = lines(change.group(1));
                for (String each : name.contains("*") ? all(name, old, library) : List.of(name)) {
                    String text = files.containsKey(each) ? files.get(each) : Files.readString(library.resolve(each));
                    int count = text.split(Pattern.quote(old), -1).length - 1;
                    if (count != 1 && each.equals(name)) {
                        throw new UnknownText(name, old, count);
                    }
                    files.put(each, text.replace(old, lines(change.group(2))));
                }
            }
        }
        return files;
    }

    /** The names of those files that have this text, for a name with a star in it. */
    private static List<String> all(String name, String text, Path library) throws IOException {
        Path glob = library.resolve(name);
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(glob.getParent(), glob.getFileName().toString())) {
            for (Path file : files) {
                if (Files.readString(file).contains(text)) {
                    names.add(library.relativize(file).toString());
                }
            }
        }
        return names;
    }

    private boolean isMeant(MatchResult file) {
        return (file.group(2) == null || Integer.parseInt(file.group(2)) <= minorVersion)
                && (file.group(3) == null || Integer.parseInt(file.group(3)) >= minorVersion)
                && (file.group(4) == null || file.group(4).equals(system));
    }

    /** The text of lines that begin with a sign and a blank. */
    private static String lines(String marked) {
        return marked.lines().map(line -> line.substring(2)).collect(Collectors.joining("\n"));
    }
}

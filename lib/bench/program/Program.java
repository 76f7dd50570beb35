package bench.program;

import module java.base;
import bench.base.os.Platform;
import bench.program.java.Build;

/** What runs a node: the user's program, with its arguments. */
public sealed interface Program {

    /** The file itself, absolute. */
    Path file();

    /** The arguments given to each node. */
    List<String> args();

    /** What to type behind {@code --bin}, in any folder. */
    default List<String> words() {
        return Stream.concat(Stream.of(file().toString()), args().stream()).toList();
    }

    /** The file, and the files among the arguments: {@code python3 node.py} is about both. */
    default List<Path> files() {
        return Stream.concat(Stream.of(file()), args().stream().filter(Platform::isPath).map(Path::of))
                .filter(Files::isRegularFile).toList();
    }

    /** A Java source file that JBang runs. */
    record JavaFile(Path file, List<String> args) implements Program {
    }

    /** A jar with a main class. As a process, it runs on the bench's JDK. */
    record Jar(Path file, List<String> args) implements Program {

        /** The command, without the arguments. */
        public List<String> start() {
            return List.of(Build.Jdk.current().java().toString(), "-jar", file.toString());
        }
    }

    /**
     * The source of a program in Go: a folder, or a file.
     *
     * @param folder  where it is built
     * @param targets what to build, in the words of {@code go build}
     * @param flags   for {@code go build}
     */
    record GoPackage(Path file, List<String> args, Path folder, List<String> targets, List<String> flags)
            implements Program {

        /** Go leaves out tests, and files whose names begin with a dot or an underscore. */
        private static final Pattern PACKAGE_FILE = Pattern.compile("[^._].*(?<!_test)\\.go");

        /** The Go files of a folder's package. */
        public static List<Path> filesIn(Path folder) {
            try (Stream<Path> files = Files.list(folder)) {
                return files.filter(GoPackage::isInPackage).sorted().toList();
            } catch (IOException e) {
                return List.of();
            }
        }

        public static boolean isInPackage(Path file) {
            return PACKAGE_FILE.matcher(file.getFileName().toString()).matches() && Files.isRegularFile(file);
        }

        @Override
        public List<Path> files() {
            return Files.isDirectory(file) ? filesIn(file) : List.of(file);
        }

        @Override
        public List<String> words() {
            List<String> words = new ArrayList<>(List.of("go", "run"));
            words.addAll(flags);
            targets.forEach(target -> words.add(folder.resolve(target).normalize().toString()));
            words.addAll(args);
            return words;
        }
    }

    /** Anything else that the operating system can start. */
    record Executable(Path file, List<String> args) implements Program {
    }
}

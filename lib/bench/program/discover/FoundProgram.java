package bench.program.discover;

import module java.base;

/**
 * A program that was found in a user's repository. It may or may not be a Maelstrom node.
 *
 * @param name   the name of its file, or the name that the project's manifest gives it
 * @param file   its file, the folder of a Go package, or the manifest that declares it
 * @param commandLine the command that starts it, with absolute paths
 * @param source the file with its source code, if that is known; otherwise the same as {@code file}
 */
public record FoundProgram(String name, Path file, List<String> commandLine, Kind kind, Path source) {

    /** What kind of file a program is. The order matters: the kind that is most likely to run comes first. */
    public enum Kind {
        /** The file is evidently meant to be started: it has a shebang line or the executable bit, for example. */
        ENTRY_POINT,
        /** An interpreter can run this source file, but the file may be only a module of another program. */
        SCRIPT_OR_MODULE,
        /** The file must be compiled first, or was built for another system. */
        UNBUILT
    }

    FoundProgram(String name, Path file, List<String> commandLine, Kind kind) {
        this(name, file, commandLine, kind, file);
    }

    /** Returns the same program with another command. */
    public FoundProgram withCommand(List<String> command) {
        return new FoundProgram(name, file, command, kind, source);
    }

    /**
     * Returns one of several programs in the same file, which these arguments select. Its name is the last argument:
     * {@code node --workload echo} is called "echo".
     */
    public FoundProgram withArguments(List<String> arguments) {
        List<String> command = Stream.concat(commandLine.stream(), arguments.stream()).toList();
        return new FoundProgram(arguments.getLast(), file, command, kind, source);
    }

    /** Returns a label for the user: the given path, followed by the program's name if that is not the file's. */
    public String labelWithPath(Path path) {
        return name.equals(file.getFileName().toString()) ? path.toString() : path + " " + name;
    }

    /**
     * Whether one of the given programs is another file that runs this source file, such as a manifest that declares it
     * as an entry point. This source file then need not run by itself.
     */
    public boolean isStartedThroughAny(Collection<FoundProgram> programs) {
        return programs.stream().anyMatch(other -> other.source.equals(file) && !other.file.equals(file));
    }

    /** Whether this is Go source code: a package's folder, or a single file. */
    public boolean isGo() {
        return Files.isDirectory(file) || file.toString().endsWith(".go");
    }
}

package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.io.Paragraph;
import bench.base.text.Printable;
import java.util.jar.Attributes;

/** Finds why the system cannot start a file as a program, and says what to type instead. */
public final class ExecDiagnostics {

    /** What starts a source file that needs no build, by the ending of its name. */
    private static final Map<String, String> INTERPRETERS = paragraph(0);

    /** How to come from a file that no system starts to one that it does, by the ending of its name. */
    private static final Map<String, String> INSTEAD = paragraph(1);

    /** How to build a source file of a compiled language, by the ending of its name. */
    private static final Map<String, String> BUILDS = paragraph(2);

    /** Such as {@code broadcast.java.txt}: some editors, and Windows, add an ending that they do not show. */
    private static final Pattern HIDDEN_ENDING = Pattern.compile("(.+\\.(?:java|py|js|rb|go|sh))\\.txt");

    /** The line end of a first line, if it is not that of Unix. */
    private static final Pattern FOREIGN_END = Pattern.compile("[^\r\n]*\r(\n)?");

    private static final Pattern INTERPRETER = Pattern.compile("#! *(/[^\\s\0]+)");

    private static final Pattern FOUND_BY_ENV = Pattern.compile("\\A#! *\\S*/env +(?:-S +)?(\\w[\\w.+-]*)\\s");

    /** The command in a first line, also behind the mark of UTF-8. */
    private static final Pattern FIRST_LINE =
            Pattern.compile("\\A(?:\u00EF\u00BB\u00BF)?#! *(?:\\S*/env +(?:-S +)?)?([^\r\n]+)");

    /** A first line with an interpreter, or one that a shell runs: {@code //usr/bin/env go run "$0" "$@"; exit}. */
    private static final Pattern STARTS_ITSELF = Pattern.compile("(?s)(#!|/{2,3}(usr/)?bin/|[^\n]*\\bexec\\b).*");

    /** Invisible in front of the first line, so that no system finds it: the marks of UTF-8 and UTF-16. */
    private static final Pattern MARKED = Pattern.compile("(?s)(\u00EF\u00BB\u00BF|\u00FF\u00FE|\u00FE\u00FF\0)[#/].*");

    private static final Pattern WITH_BLANK = Pattern.compile(".* .*");

    /** It begins as a program for Windows does, on all systems. */
    private static final String DOTNET_LIBRARY = ".dll";

    private static final String LINUX = "\u007FELF";
    private static final String WINDOWS = "MZ";
    private static final String MACOS = "\u00CF\u00FA\u00ED\u00FE";

    /** Where a program for Linux says for which processor it is, and what it says there. */
    private static final int PROCESSOR = 18;

    private static final Map<Character, String> PROCESSORS = Map.of('\u003E', "amd64", '\u00B7', "aarch64");

    private static final int LONGEST = 200;

    private ExecDiagnostics() {}

    /** A line has endings, a colon, and the text for them. */
    private static Map<String, String> paragraph(int number) {
        Map<String, String> texts = new HashMap<>();
        Paragraph.read("bench/program/endings.txt").get(number).lines().stream()
                .map(line -> line.split(": ", 2))
                .forEach(line -> Stream.of(line[0].split(" ")).forEach(ending -> texts.put(ending, line[1])));
        return texts;
    }

    /** A phrase that goes on after the file's name; empty if nothing is wrong. */
    static Optional<String> mistake(Path file, Context context) {
        Path name = context.shown(file);
        String ending = ending(name);
        Matcher hidden = HIDDEN_ENDING.matcher(name.getFileName().toString());
        if (hidden.matches()) {
            return Optional.of(
                    " has an extra file extension: mv '%s' '%s'".formatted(name, name.resolveSibling(hidden.group(1))));
        }
        String begin = begin(file);
        String word = WITH_BLANK.matcher(name.toString()).replaceFirst("\"$0\""); // commands stand in single quotes
        boolean startsItself =
                STARTS_ITSELF.matcher(begin).matches() || !system(begin).isEmpty() && !ending.equals(DOTNET_LIBRARY);
        if (INSTEAD.containsKey(ending) && !startsItself) {
            return Optional.of(" " + INSTEAD.get(ending).formatted(word));
        } else if (BUILDS.containsKey(ending) && !startsItself) {
            return Optional.of(" must be compiled: " + BUILDS.get(ending).formatted(word));
        }
        Optional<String> interpreter = interpreter(file, context);
        Optional<String> command = interpreter.map(words -> "--bin '" + words + " " + word + "'");
        if (!Files.isExecutable(file)) {
            String reason =
                    isMountedWithNoexec(file)
                            ? " is on a file system that forbids executables (it is mounted with noexec): build it in another "
                                    + "folder, such as /tmp, and give --bin that path"
                            : " is not executable; run chmod +x on it";
            return Optional.of(reason + command.map(other -> ", or type " + other).orElse(""));
        }
        if (MARKED.matcher(begin).matches()) {
            return Optional.of(
                    " is saved with a byte-order mark, an invisible character before its first line: save "
                            + "it as UTF-8 without BOM");
        }
        if (begin.startsWith("#!")) {
            Matcher end = FOREIGN_END.matcher(begin);
            if (!end.lookingAt()) {
                return missingInterpreter(begin);
            }
            boolean isOldMac = end.group(1) == null;
            return Optional.of(
                    (" has %s line endings, so the program in its first line is not found; run perl -pi -e "
                                    + "'s/\\r%s' on it")
                            .formatted(
                                    isOldMac ? "old Mac" : "Windows", // sed differs on a Mac
                                    isOldMac ? "/\\n/g" : "$//"));
        }
        if (startsItself) {
            return Optional.empty();
        }
        return command.map(other ->
                " needs the first line #!/usr/bin/env "
                        + (interpreter.orElseThrow().contains(" ") ? "-S " : "")
                        + interpreter.orElseThrow()
                        + ", because otherwise a shell runs it; or type "
                        + other);
    }

    /**
     * What stands in front of a file to start it: nothing, or an interpreter if the file lacks its run bit, has the
     * line ends of Windows, or names another version of it. Empty if it is no program.
     */
    public static Optional<List<String>> starter(Path file, Context context) {
        String begin = begin(file);
        String ending = ending(file);
        boolean isNative = !system(begin).isEmpty() && !ending.equals(DOTNET_LIBRARY);
        if (isNative
                || Files.isExecutable(file)
                        && mistake(file, context).isEmpty()
                        && !namesMissingVersion(file, context)) {
            return foreign(file, context).isPresent() ? Optional.empty() : Optional.of(List.of());
        }
        if (ending.equals(DOTNET_LIBRARY)) { // others are parts of a program
            Path configuration = Path.of(file.toString().replaceFirst("dll$", "runtimeconfig.json"));
            return Files.exists(configuration) ? Optional.of(List.of("dotnet")) : Optional.empty();
        } else if (ending.equals(".jar")) {
            return hasMainClass(file) ? Optional.of(List.of("java", "-jar")) : Optional.empty();
        }
        return namedInFirstLine(begin, context).or(() -> usualInterpreter(file, context));
    }

    /** Whether the first line names {@code python} or {@code python3.9} on a machine with only {@code python3}. */
    private static boolean namesMissingVersion(Path file, Context context) {
        Optional<String> usual = interpreter(file, context).map(ExecDiagnostics::withoutVersion);
        return missingOnPath(file, context).isPresent()
                && FOUND_BY_ENV
                        .matcher(begin(file))
                        .results()
                        .anyMatch(line -> usual.equals(Optional.of(withoutVersion(line.group(1)))));
    }

    private static String withoutVersion(String command) {
        return command.replaceFirst("[\\d.]+$", "");
    }

    /** The command that runs files with this one's extension, in a project like its own. */
    public static Optional<List<String>> usualInterpreter(Path file, Context context) {
        return interpreter(file, context).map(command -> List.of(command.split(" ")));
    }

    private static Optional<String> interpreter(Path file, Context context) {
        return Optional.ofNullable(
                ending(file).equals(".ts")
                        ? TypeScriptRuntime.commandFor(file, context)
                        : INTERPRETERS.get(ending(file)));
    }

    /** The interpreter in the first line, if it is here. */
    private static Optional<List<String>> namedInFirstLine(String begin, Context context) {
        return FIRST_LINE
                .matcher(begin)
                .results()
                .map(line -> List.of(line.group(1).strip().split("\\s+")))
                .filter(words ->
                        words.getFirst().startsWith("/")
                                ? Files.isExecutable(Path.of(words.getFirst()))
                                : context.onPath(words.getFirst()).isPresent())
                .findFirst();
    }

    /** Whether a file is a jar with a main class, and without a start script in front. */
    static boolean isRunnableJar(Path file) {
        return file.toString().endsWith(".jar") && hasMainClass(file) && !begin(file).startsWith("#!");
    }

    private static boolean hasMainClass(Path archive) {
        try (JarFile jar = new JarFile(archive.toFile())) {
            return jar.getManifest() != null
                    && jar.getManifest().getMainAttributes().containsKey(Attributes.Name.MAIN_CLASS);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a file says itself that it is a program, and is not only source code that an interpreter can run. */
    public static boolean isProgram(Path file) {
        String begin = begin(file);
        return Files.isExecutable(file)
                || FIRST_LINE.matcher(begin).lookingAt()
                || !system(begin).isEmpty()
                || ending(file).equals(".jar");
    }

    /** Whether a file is machine code, for any system. */
    public static boolean isNative(Path file) {
        return !system(begin(file)).isEmpty();
    }

    /** Whether a program comes out of this file when it is compiled, or was built for another system. */
    public static boolean isUnbuilt(Path file, Context context) {
        return BUILDS.containsKey(ending(file)) || foreign(file, context).isPresent();
    }

    /** Other machines have their interpreters elsewhere: {@code /opt/homebrew/bin/python3}. */
    private static Optional<String> missingInterpreter(String begin) {
        Matcher interpreter = INTERPRETER.matcher(begin);
        return Optional.of(interpreter)
                .filter(Matcher::lookingAt)
                .map(line -> Path.of(line.group(1)))
                .filter(Files::notExists)
                .map(program ->
                        (" names %s in its first line, which does not exist here; "
                                        + "#!/usr/bin/env %2$s finds %2$s on the PATH")
                                .formatted(program, program.getFileName()));
    }

    /** Like {@link #mistake}, for a first line such as {@code #!/usr/bin/env deno} on a machine without it. */
    static Optional<String> missingOnPath(Path file, Context context) {
        return FOUND_BY_ENV
                .matcher(begin(file))
                .results()
                .map(line -> line.group(1))
                .filter(interpreter -> context.onPath(interpreter).isEmpty())
                .findFirst()
                .map(" needs %s, which is not on the PATH"::formatted);
    }

    /** Says that a program that failed was built for another system. Some systems can start it all the same. */
    public static Optional<String> foreign(Path file, Context context) {
        String begin = begin(file);
        String here = System.getProperty("os.name").replace("Mac OS X", "macOS");
        String processor = System.getProperty("os.arch").replace("x86_64", "amd64");
        String system = system(begin);
        String built =
                !system.equals("Linux") || begin.length() <= PROCESSOR
                        ? processor
                        : PROCESSORS.getOrDefault(begin.charAt(PROCESSOR), processor);
        if (system.isEmpty()) {
            return Optional.empty();
        } else if (system.equals(here) && built.equals(processor)) {
            return ElfFile.missingLinker(file)
                    .map(linker ->
                            ("%s was built on another Linux, and needs its dynamic " + "linker %s: build it here.")
                                    .formatted(context.shown(file), Printable.text(linker)));
        }
        return Optional.of(
                "%s is a program for %s%s. This machine has %s on %s: build it here."
                        .formatted(
                                context.shown(file),
                                system,
                                built.equals(processor) ? "" : " on " + built,
                                here,
                                processor));
    }

    /** For which system a program was built; empty if it is none. */
    private static String system(String begin) {
        return Map.of(LINUX, "Linux", WINDOWS, "Windows", MACOS, "macOS").entrySet().stream()
                .filter(system -> begin.startsWith(system.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /** The words that start a script of the shell, wherever it is. */
    public static List<String> words(Path script) {
        return isMountedWithNoexec(script) ? List.of("/bin/sh", script.toString()) : List.of(script.toString());
    }

    /** Whether no program starts from there, whatever its run bit says. Some universities mount homes like this. */
    public static boolean isMountedWithNoexec(Path file) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/mounts"))) {
            Path real = file.toRealPath();
            return lines.map(line -> line.split(" ")) // device, folder, type, options
                    .filter(mount -> real.startsWith(folder(mount)))
                    .reduce((one, other) -> folder(other).startsWith(folder(one)) ? other : one) // a later one hides it
                    .filter(mount -> List.of(mount[3].split(",")).contains("noexec"))
                    .isPresent();
        } catch (IOException | UncheckedIOException e) {
            return false; // not Linux
        }
    }

    private static Path folder(String... mount) {
        return Path.of(mount[1].replace("\\040", " "));
    }

    private static String ending(Path file) {
        String name = file.getFileName().toString();
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }

    /** As bytes, because the file may be of any kind. */
    private static String begin(Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            char[] begin = new char[LONGEST];
            return new String(begin, 0, Math.max(0, reader.read(begin)));
        } catch (IOException e) {
            return ""; // a program may be executable and not readable
        }
    }
}

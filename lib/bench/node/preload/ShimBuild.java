package bench.node.preload;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.io.Resource;
import bench.base.os.Capability;
import bench.base.os.Children;
import bench.program.Cache;
import bench.program.ElfFile;
import bench.program.ExecDiagnostics;
import bench.program.NotSimulatableException;

/**
 * Builds the shim, the C library that is preloaded into a node's process to give it virtual time.
 *
 * <p>The shim is compiled once for each compiler, and then kept in the cache. A release package of the bench contains
 * prebuilt copies, for machines without a compiler that works.
 */
public record ShimBuild(Context context, Cache cache) {

    private static final String RESOURCE_FOLDER = "bench/node/preload/";
    private static final String MAIN_SOURCE = "virtual_time.c";

    /** Matches a line that includes another of the shim's files, such as {@code #include "virtual_time/turns.c"}. */
    private static final Pattern LOCAL_INCLUDE = Pattern.compile("(?m)^#include \"(?<file>.+)\"$");

    /**
     * The compiler options for the shim. They have two aims:
     *
     * <ul>
     *   <li>The shim is initialized first ({@code initfirst}), because other libraries read the clock as they load.
     *   <li>It depends only on libraries that it uses ({@code --as-needed}). Those of Nix's compiler, for example, do
     *       not load into other programs.
     * </ul>
     */
    private static final List<String> SHIM_OPTIONS =
            List.of(
                    "-Os",
                    "-shared",
                    "-fPIC",
                    "-fno-plt",
                    "-ftls-model=initial-exec",
                    "-Wl,-z,initfirst,--as-needed",
                    "-ldl",
                    "-lpthread");

    private static final List<String> COMPANION_OPTIONS = List.of("-Os", "-shared", "-fPIC", "-Wl,--as-needed", "-ldl");

    /** The compilers for this machine's own architecture, the preferred one first. */
    private static final List<String> NATIVE_COMPILERS = List.of("cc", "gcc", "clang");

    /** The architectures that the shim supports, by Java's names, with the cross compiler for each. */
    private static final Map<String, String> CROSS_COMPILERS =
            Map.of("amd64", "x86_64-linux-gnu-gcc", "aarch64", "aarch64-linux-gnu-gcc");

    /** Programs that every Linux has. The test uses the first that is linked dynamically, and so loads libraries. */
    private static final List<Path> SYSTEM_PROGRAMS = List.of(Path.of("/bin/sh"), Path.of("/usr/bin/env"));

    private static final String RANDOM_ADDRESSES_WARNING =
            "maelstrom: address randomization cannot be turned off here (Docker "
                    + "forbids it by default), so a seed may not repeat the run of a program that depends on "
                    + "addresses. lib/docs/install.md says more.";

    private static final String NO_SECCOMP_ERROR =
            "cannot run in virtual time, because seccomp filters do not work on this "
                    + "system (emulators lack them, as in an amd64 container on Apple silicon)";

    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    /**
     * A build of the shim that has passed its self-test.
     *
     * @param origin where it comes from, worded to follow "the library", as in "that /usr/bin/cc has built"
     */
    public record Library(Path file, String origin) {}

    /** Creates a library, by compiling or copying it. */
    private interface LibraryWriter {
        void write(Path file) throws IOException;
    }

    /**
     * Returns the first build of the shim that works on this machine. It tries each installed compiler, and then the
     * prebuilt copy of a release package.
     *
     * @throws NotSimulatableException if none works
     */
    public Library buildWorkingLibrary() {
        Library library = cache.exclusively(this::firstWorkingLibrary);
        ShimSocket.open(); // the shim needs the socket; if that fails now, the caller can still choose real time
        return library;
    }

    private Library firstWorkingLibrary() throws IOException {
        checkPlatform();
        checkCacheFolder();

        List<NotSimulatableException> failures = new ArrayList<>();
        for (Path compiler : installedCompilers(hostArchitecture())) {
            try {
                Path library = getOrCompile(compiler, shimSource(), SHIM_OPTIONS);
                return selfTested(library, "that " + compiler + " has built");
            } catch (NotSimulatableException e) {
                failures.add(e);
            }
        }

        Optional<Path> prebuilt = context.installation().built(prebuiltName(hostArchitecture()));
        if (prebuilt.isPresent()) {
            try {
                Path library = getOrCopy(prebuilt.get());
                return selfTested(library, "of this package (install gcc to get one for this machine)");
            } catch (NotSimulatableException e) {
                failures.add(e);
            }
        }

        if (failures.isEmpty()) {
            throw new NotSimulatableException("needs a C compiler once, to run in virtual time: install gcc");
        }
        throw failures.getFirst();
    }

    private static void checkPlatform() {
        if (!Capability.PRELOADED_LIBRARY.isAvailable() || !CROSS_COMPILERS.containsKey(hostArchitecture())) {
            throw new NotSimulatableException("runs in virtual time only on Linux, on x64 and arm64");
        }
    }

    /** Checks that Linux can preload a library from the cache. In {@code LD_PRELOAD}, a space separates two paths. */
    private void checkCacheFolder() throws IOException {
        Path folder = cache.place("libraries", "");
        if (folder.toString().contains(" ") || ExecDiagnostics.isMountedWithNoexec(folder)) {
            throw new NotSimulatableException(
                    "runs in virtual time only if the cache folder has no space in its name and allows "
                            + "executables: set XDG_CACHE_HOME to a folder other than "
                            + cache.folder());
        }
    }

    /** Builds another library from this C source text, to be preloaded beside the shim, and returns its file. */
    public Path buildCompanionLibrary(String source) throws IOException {
        List<Path> compilers = installedCompilers(hostArchitecture());
        if (compilers.isEmpty()) {
            throw new IOException("there is no C compiler (install gcc)");
        }

        Path compiler = compilers.getFirst();
        byte[] sourceBytes = source.getBytes(StandardCharsets.UTF_8);
        try {
            return cache.exclusively(() -> getOrCompile(compiler, sourceBytes, COMPANION_OPTIONS));
        } catch (NotSimulatableException e) {
            throw new IOException(compiler + " cannot build a library", e);
        }
    }

    /**
     * Writes the prebuilt copies for a release package into a folder, one for each architecture that has an installed
     * compiler. Returns the names of those architectures.
     */
    public List<String> writePrebuiltCopies(Path folder) throws IOException {
        List<String> packed = new ArrayList<>();
        if (!Capability.PRELOADED_LIBRARY.isAvailable()) {
            return packed;
        }
        for (String architecture : new TreeSet<>(CROSS_COMPILERS.keySet())) {
            List<Path> compilers = installedCompilers(architecture);
            if (!compilers.isEmpty()) {
                Path library = getOrCompile(compilers.getFirst(), shimSource(), SHIM_OPTIONS);
                Files.copy(library, folder.resolve(prebuiltName(architecture)));
                packed.add(architecture);
            }
        }
        return packed;
    }

    // ---- the self-test ----

    /**
     * Checks that a build of the shim works on this machine, and warns once if addresses stay random.
     *
     * <p>The test preloads the shim into a program of the system, with a variable that makes the shim print one line
     * and exit. That line is "no seccomp" if the shim cannot intercept system calls. Otherwise it is "fixed addresses"
     * or "random addresses", depending on whether address randomization can be turned off. Any other output means that
     * the shim did not load. There is no test if no system program loads libraries.
     *
     * @throws NotSimulatableException with the reason if the test fails
     */
    private Library selfTested(Path library, String origin) throws IOException {
        for (Path program : SYSTEM_PROGRAMS) {
            if (Files.exists(program) && !ElfFile.isStatic(program)) {
                testIn(program, library, origin);
                break;
            }
        }
        return new Library(library, origin);
    }

    private void testIn(Path program, Path library, String origin) throws IOException {
        ProcessBuilder builder = context.process(List.of(program.toString(), "--version")).redirectErrorStream(true);
        builder.environment().putAll(Map.of("LD_PRELOAD", library.toString(), "VIRTUAL_TIME_SELF_TEST", "1"));
        String output = Children.capture(builder).out().strip();
        if (output.endsWith("no seccomp")) {
            throw new NotSimulatableException(NO_SECCOMP_ERROR);
        }

        boolean hasRandomAddresses = output.endsWith("random addresses");
        boolean hasLoaded = hasRandomAddresses || output.endsWith("fixed addresses");
        if (!hasLoaded) {
            String error = output.lines().findFirst().orElse("it crashes");
            String message = "cannot run in virtual time, because %s does not start with the library %s: %s";
            throw new NotSimulatableException(message.formatted(program, origin, error));
        }
        if (hasRandomAddresses) {
            warnOnce();
        }
    }

    private void warnOnce() {
        boolean isWorkerProcess = context.environment().containsKey("MAELSTROM_WORKER");
        if (isWorkerProcess) {
            return; // the bench that has started this worker prints the warning
        }
        boolean hadWarned = HAS_WARNED.getAndSet(true);
        if (!hadWarned) {
            context.activities().note(RANDOM_ADDRESSES_WARNING);
        }
    }

    // ---- the cache, where a library is named after a hash of its inputs ----

    /** Returns a copy of a prebuilt library in the cache. */
    private Path getOrCopy(Path prebuilt) throws IOException {
        return getOrCreate(List.of(Files.readAllBytes(prebuilt)), file -> Files.copy(prebuilt, file));
    }

    /**
     * Returns the library that a compiler makes of a source, and builds it unless it is in the cache. An update of the
     * compiler's file causes a new build.
     *
     * @throws NotSimulatableException if the compiler fails
     */
    private Path getOrCompile(Path compiler, byte[] source, List<String> options) throws IOException {
        Path executable = compiler.toRealPath();
        long size = Files.size(executable);
        FileTime modified = Files.getLastModifiedTime(executable);
        List<?> inputs = List.of(source, options, compiler, executable, size, modified);
        return getOrCreate(inputs, library -> compile(compiler, source, options, library));
    }

    /** Returns the library in the cache that is made from these inputs. If it is missing, the writer creates it. */
    private Path getOrCreate(List<?> inputs, LibraryWriter writer) throws IOException {
        Path library = cache.place("libraries", Cache.key(inputs) + ".so");
        if (Files.exists(library)) {
            return library;
        }

        Path workFolder = cache.workFolder();
        try {
            Path unfinished = workFolder.resolve("library");
            writer.write(unfinished);
            Files.move(unfinished, library, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileTree.delete(workFolder);
        }
        return library;
    }

    private void compile(Path compiler, byte[] source, List<String> options, Path library) throws IOException {
        Path sourceFile = Files.write(library.resolveSibling(MAIN_SOURCE), source);
        List<String> command =
                new ArrayList<>(List.of(compiler.toString(), "-o", library.toString(), sourceFile.toString()));
        command.addAll(options);

        Children.Output output = Children.capture(context.process(command).redirectErrorStream(true));
        if (!output.isSuccess()) {
            String error = firstError(output.out());
            throw new NotSimulatableException(
                    "cannot run in virtual time, because %s failed: %s".formatted(compiler.getFileName(), error));
        }
    }

    /** Returns the first line of a compiler's output that mentions an error, or all of it if no line does. */
    private static String firstError(String output) {
        return output.lines().filter(line -> line.contains("error")).findFirst().orElse(output).strip();
    }

    /** Returns the shim's source as one text, in which its own files stand in place of their includes. */
    private static byte[] shimSource() {
        Matcher includes = LOCAL_INCLUDE.matcher(readResource(MAIN_SOURCE));
        String source = includes.replaceAll(include -> Matcher.quoteReplacement(readResource(include.group("file"))));
        return source.getBytes(StandardCharsets.UTF_8);
    }

    private static String readResource(String name) {
        return Resource.text(RESOURCE_FOLDER + name);
    }

    /** Returns the compilers on the PATH that build for an architecture, the preferred one first. */
    private List<Path> installedCompilers(String architecture) {
        List<String> names = new ArrayList<>();
        if (architecture.equals(hostArchitecture())) {
            names.addAll(NATIVE_COMPILERS);
        }
        names.add(CROSS_COMPILERS.get(architecture));
        return names.stream().flatMap(name -> context.onPath(name).stream()).toList();
    }

    private static String hostArchitecture() {
        return System.getProperty("os.arch").replace("x86_64", "amd64");
    }

    private static String prebuiltName(String architecture) {
        return "virtual_time-" + architecture + ".so";
    }
}

package bench.node.preload;

import module java.base;
import bench.base.Context;
import bench.base.io.Resource;
import bench.base.os.Capability;
import bench.program.Cache;
import bench.program.NotSimulatableException;

/**
 * Builds the shim, the C library that is preloaded into a node's process to give it virtual time.
 *
 * <p>The shim is compiled once for each compiler, and then kept in the cache. A release package of the bench contains
 * prebuilt copies, for machines without a compiler that works.
 */
public record ShimBuild(Context context, Cache cache) {

    private static final String RESOURCE_FOLDER = "bench/node/preload/";
    static final String MAIN_SOURCE = "virtual_time.c";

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

    /**
     * A build of the shim that has passed its self-test.
     *
     * @param origin where it comes from, worded to follow "the library", as in "that /usr/bin/cc has built"
     */
    public record Library(Path file, String origin) {}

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
        libraryCache().checkFolder();

        List<NotSimulatableException> failures = new ArrayList<>();
        for (Path compiler : installedCompilers(hostArchitecture())) {
            try {
                return compileAndTest(compiler);
            } catch (NotSimulatableException e) {
                failures.add(e);
            }
        }

        Optional<Path> prebuilt = context.installation().built(prebuiltName(hostArchitecture()));
        if (prebuilt.isPresent()) {
            try {
                return copyAndTest(prebuilt.get());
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

    /** Builds another library from this C source text, to be preloaded beside the shim, and returns its file. */
    public Path buildCompanionLibrary(String source) throws IOException {
        List<Path> compilers = installedCompilers(hostArchitecture());
        if (compilers.isEmpty()) {
            throw new IOException("there is no C compiler (install gcc)");
        }

        Path compiler = compilers.getFirst();
        byte[] sourceBytes = source.getBytes(StandardCharsets.UTF_8);
        try {
            return cache.exclusively(() -> libraryCache().getOrCompile(compiler, sourceBytes, COMPANION_OPTIONS));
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
                Path library = libraryCache().getOrCompile(compilers.getFirst(), shimSource(), SHIM_OPTIONS);
                Files.copy(library, folder.resolve(prebuiltName(architecture)));
                packed.add(architecture);
            }
        }
        return packed;
    }

    private Library compileAndTest(Path compiler) throws IOException {
        Path library = libraryCache().getOrCompile(compiler, shimSource(), SHIM_OPTIONS);
        return runSelfTest(library, "that " + compiler + " has built");
    }

    private Library copyAndTest(Path prebuilt) throws IOException {
        Path library = libraryCache().getOrCopy(prebuilt);
        return runSelfTest(library, "of this package (install gcc to get one for this machine)");
    }

    private Library runSelfTest(Path library, String origin) throws IOException {
        new ShimSelfTest(context).check(library, origin);
        return new Library(library, origin);
    }

    private LibraryCache libraryCache() {
        return new LibraryCache(context, cache);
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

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
 * The library that lets programs live in a simulator's time. It is written in C, and compiled once for each compiler. A
 * package brings it along, for machines without one that works.
 */
public record ShimBuild(Context context, Cache cache) {

    private static final String FOLDER = "bench/node/preload/";
    private static final String SOURCE = "virtual_time.c";
    private static final Pattern PART = Pattern.compile("(?m)^#include \"(.+)\"$");

    /**
     * Other libraries read the clock when they are loaded, so this one comes first. It is as small as can be, because
     * their addresses follow its size, and a few programs follow those: sets in Python, for example. (It has 12 pages.)
     * It names only the libraries that it uses: those of Nix's compiler, for one, do not load into other programs.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "-Os",
                    "-shared",
                    "-fPIC",
                    "-fno-plt",
                    "-ftls-model=initial-exec",
                    "-Wl,-z,initfirst,-z,noseparate-code,-z,norelro,--as-needed",
                    "-ldl",
                    "-lpthread");

    private static final List<String> COMPANION = List.of("-Os", "-shared", "-fPIC", "-Wl,--as-needed", "-ldl");

    /** The kinds of processors that it knows, by Java's names, with the compilers that make it for another machine. */
    private static final Map<String, String> CROSS_COMPILERS =
            Map.of("amd64", "x86_64-linux-gnu-gcc", "aarch64", "aarch64-linux-gnu-gcc");

    /** Programs that every Linux has. The library is tested in the first one that loads libraries. */
    private static final List<Path> SYSTEM_PROGRAMS = List.of(Path.of("/bin/sh"), Path.of("/usr/bin/env"));

    private static final String RANDOM_ADDRESSES =
            "maelstrom: address randomization cannot be turned off here (Docker "
                    + "forbids it by default), so a seed may not repeat the run of a program that depends on "
                    + "addresses. lib/docs/install.md says more.";

    private static final String NO_SECCOMP =
            "cannot run in virtual time, because seccomp filters do not work on this "
                    + "system (emulators lack them, as in an amd64 container on Apple silicon)";

    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    /** @param origin where it comes from, in words that follow "the library" */
    public record Library(Path file, String origin) {}

    /**
     * Returns the first library that builds, and loads into this machine's programs: that of a compiler, or else that
     * of the package.
     *
     * @throws NotSimulatableException if this machine cannot have it
     */
    public Library library() {
        Library library = cache.exclusively(this::firstThatWorks);
        ShimSocket.open(); // the library needs it, and the caller can still choose real time
        return library;
    }

    private Library firstThatWorks() throws IOException {
        if (!Capability.PRELOADED_LIBRARY.isAvailable() || !CROSS_COMPILERS.containsKey(processor())) {
            throw new NotSimulatableException("runs in virtual time only on Linux, on x64 and arm64");
        }
        Path folder = cache.place("libraries", "");
        if (folder.toString().contains(" ") || ExecDiagnostics.isMountedWithNoexec(folder)) { // Linux would not load it
            throw new NotSimulatableException(
                    "runs in virtual time only if the cache folder has no space in its name and allows "
                            + "executables: set XDG_CACHE_HOME to a folder other than "
                            + cache.folder());
        }
        List<NotSimulatableException> failures = new ArrayList<>();
        for (Path compiler : compilers(processor())) {
            try {
                return tested(compiled(compiler), "that " + compiler + " has built");
            } catch (NotSimulatableException e) {
                failures.add(e);
            }
        }
        Path packed = context.installation().built(name(processor())).orElse(null);
        if (packed != null) {
            try {
                return tested(
                        cached(List.of(Files.readAllBytes(packed)), file -> Files.copy(packed, file)),
                        "of this package (install gcc to get one for this machine)");
            } catch (NotSimulatableException e) {
                failures.add(e);
            }
        }
        throw failures.isEmpty()
                ? new NotSimulatableException("needs a C compiler once, to run in virtual time: install gcc")
                : failures.getFirst();
    }

    /**
     * The library for {@code --power-loss}. A package does not have it.
     *
     * @throws NotSimulatableException if no compiler builds it
     */
    public Path reportingSyncs() {
        List<String> options = Stream.concat(Stream.of("-DREPORTS_SYNCS"), OPTIONS.stream()).toList();
        return cache.exclusively(() -> {
            Path compiler =
                    compilers(processor()).stream()
                            .findFirst()
                            .orElseThrow(() -> new NotSimulatableException("needs a C compiler once: install gcc"));
            return tested(compiled(compiler, source(), options), "that " + compiler + " has built").file();
        });
    }

    /** Builds another library from C source, to be preloaded beside this one. */
    public Path companion(String source) throws IOException {
        Path compiler =
                compilers(processor()).stream()
                        .findFirst()
                        .orElseThrow(() -> new IOException("there is no C compiler (install gcc)"));
        try {
            return cache.exclusively(() -> compiled(compiler, source.getBytes(StandardCharsets.UTF_8), COMPANION));
        } catch (NotSimulatableException e) {
            throw new IOException(compiler + " cannot build a library", e);
        }
    }

    private Path compiled(Path compiler) throws IOException {
        return compiled(compiler, source(), OPTIONS);
    }

    private Path compiled(Path compiler, byte[] source, List<String> options) throws IOException {
        Path real = compiler.toRealPath();
        return cached(
                List.of(source, options, compiler, real, Files.size(real), Files.getLastModifiedTime(real)),
                file -> compile(Files.write(file.resolveSibling(SOURCE), source), file, compiler, options));
    }

    private interface LibraryWriter {
        void write(Path file) throws IOException;
    }

    /** The library in the cache that is made from these inputs. It is written if it is not there yet. */
    private Path cached(List<?> inputs, LibraryWriter writer) throws IOException {
        Path library = cache.place("libraries", Cache.key(inputs) + ".so");
        if (!Files.exists(library)) {
            Path work = cache.workFolder();
            try {
                writer.write(work.resolve("library"));
                Files.move(work.resolve("library"), library, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                FileTree.delete(work);
            }
        }
        return library;
    }

    /**
     * Runs the library's self-test in a program of the system, and warns if addresses stay random.
     *
     * @param origin where the library comes from, in words that follow "the library"
     * @throws NotSimulatableException with the reason if the test fails
     */
    private Library tested(Path library, String origin) throws IOException {
        for (Path program : SYSTEM_PROGRAMS) {
            if (Files.exists(program) && !ElfFile.isStatic(program)) {
                String said = selfTest(library, program);
                if (said.endsWith("no seccomp")) {
                    throw new NotSimulatableException(NO_SECCOMP);
                } else if (!said.matches("(?s).*(fixed|random) addresses")) {
                    throw new NotSimulatableException(
                            "cannot run in virtual time, because %s does not start with the library %s: %s"
                                    .formatted(program, origin, said.lines().findFirst().orElse("it crashes")));
                }
                boolean isWorker = context.environment().containsKey("MAELSTROM_WORKER"); // its parent warns
                if (said.endsWith("random addresses") && !isWorker && !HAS_WARNED.getAndSet(true)) {
                    context.activities().note(RANDOM_ADDRESSES);
                }
                break;
            }
        }
        return new Library(library, origin);
    }

    /** Returns what the library or the loader prints. */
    private String selfTest(Path library, Path program) throws IOException {
        ProcessBuilder builder = context.process(List.of(program.toString(), "--version")).redirectErrorStream(true);
        builder.environment().putAll(Map.of("LD_PRELOAD", library.toString(), "VIRTUAL_TIME_SELF_TEST", "1"));
        Process process = Children.start(builder);
        try (Reader output = process.inputReader()) {
            return output.readAllAsString().strip();
        } finally {
            Children.killAlone(process);
        }
    }

    /** Makes it for each kind of processor that there is a compiler for, and returns those. */
    public List<String> pack(Path folder) throws IOException {
        List<String> packed = new ArrayList<>();
        for (String processor : new TreeSet<>(CROSS_COMPILERS.keySet())) {
            List<Path> compilers = Capability.PRELOADED_LIBRARY.isAvailable() ? compilers(processor) : List.of();
            if (!compilers.isEmpty()) {
                Files.copy(compiled(compilers.getFirst()), folder.resolve(name(processor)));
                packed.add(processor);
            }
        }
        return packed;
    }

    private static String processor() {
        return System.getProperty("os.arch").replace("x86_64", "amd64");
    }

    private static String name(String processor) {
        return "virtual_time-" + processor + ".so";
    }

    /** The source with all its parts in one text. */
    private static byte[] source() {
        return PART.matcher(Resource.text(FOLDER + SOURCE))
                .replaceAll(part -> Matcher.quoteReplacement(Resource.text(FOLDER + part.group(1))))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The installed compilers for a kind of processor, the preferred one first. */
    private List<Path> compilers(String processor) {
        Stream<String> own = processor.equals(processor()) ? Stream.of("cc", "gcc", "clang") : Stream.empty();
        return Stream.concat(own, Stream.of(CROSS_COMPILERS.get(processor)))
                .flatMap(name -> context.onPath(name).stream())
                .toList();
    }

    private void compile(Path source, Path library, Path compiler, List<String> options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(compiler.toString(), "-o", library.toString(), source.toString()));
        command.addAll(options);
        Children.complaint(context.process(command))
                .ifPresent(said -> {
                    throw new NotSimulatableException(
                            "cannot run in virtual time, because %s failed: %s"
                                    .formatted(
                                            compiler.getFileName(),
                                            said.lines()
                                                    .filter(line -> line.contains("error"))
                                                    .findFirst()
                                                    .orElse(said)
                                                    .strip()));
                });
    }
}

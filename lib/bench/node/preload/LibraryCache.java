package bench.node.preload;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Children;
import bench.program.Cache;
import bench.program.ExecDiagnostics;
import bench.program.NotSimulatableException;

/**
 * Compiles shared libraries from C, and keeps them in the bench's cache. A library's file is named after a hash of its
 * inputs, so each is built only once.
 */
record LibraryCache(Context context, Cache cache) {

    /** Creates a library, by compiling or copying it. */
    private interface LibraryWriter {
        void write(Path file) throws IOException;
    }

    /** Checks that Linux can preload a library from the cache. In {@code LD_PRELOAD}, a space separates two paths. */
    void checkFolder() throws IOException {
        Path folder = cache.place("libraries", "");
        if (folder.toString().contains(" ") || ExecDiagnostics.isMountedWithNoexec(folder)) {
            throw new NotSimulatableException(
                    "runs in virtual time only if the cache folder has no space in its name and allows "
                            + "executables: set XDG_CACHE_HOME to a folder other than "
                            + cache.folder());
        }
    }

    /** Returns a copy of a prebuilt library in the cache. */
    Path getOrCopy(Path prebuilt) throws IOException {
        return getOrCreate(List.of(Files.readAllBytes(prebuilt)), file -> Files.copy(prebuilt, file));
    }

    /**
     * Returns the library that a compiler makes of a source, and builds it unless it is in the cache. An update of the
     * compiler's file causes a new build.
     *
     * @throws NotSimulatableException if the compiler fails
     */
    Path getOrCompile(Path compiler, byte[] source, List<String> options) throws IOException {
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
        Path sourceFile = Files.write(library.resolveSibling(ShimBuild.MAIN_SOURCE), source);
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
}

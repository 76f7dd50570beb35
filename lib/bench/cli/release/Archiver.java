package bench.cli.release;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.os.Platform;

/** Packs a folder into the kind of archive that is usual on this system: zip on Windows, and tar elsewhere. */
record Archiver(Context context) {

    static final String EXTENSION = Platform.IS_WINDOWS ? ".zip" : ".tar.gz";

    /** The first bytes of such an archive: the magic number of zip or of gzip. */
    private static final byte[] MAGIC_NUMBER = HexFormat.of().parseHex(Platform.IS_WINDOWS ? "504b" : "1f8b");

    /** Whether a file begins like the archives that this class writes. */
    static boolean isArchive(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(MAGIC_NUMBER.length), MAGIC_NUMBER);
        }
    }

    /** Packs a temporary folder, which becomes the top folder of the archive. For tar, the folder is changed first. */
    void pack(Path root, Path archive) throws IOException, InterruptedException {
        int status = Platform.IS_WINDOWS ? zip(root, archive) : tar(root, archive);
        if (status != 0) {
            Files.deleteIfExists(archive); // a partial archive would look like a complete one
            throw new IOException("cannot write " + archive);
        }
    }

    /** Packs a folder into a zip file with the JDK's jar tool, and returns the tool's exit status. */
    private int zip(Path root, Path archive) {
        String parent = root.getParent().toString();
        String name = root.getFileName().toString();
        String[] arguments = {"--create", "--no-manifest", "--file", archive.toString(), "-C", parent, name};
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        return jar.run(context.out(), context.err(), arguments);
    }

    /** Adds Unix permissions and the link {@code bin} to a folder, packs it with tar, and returns the exit status. */
    private int tar(Path root, Path archive) throws IOException, InterruptedException {
        makeReadableByAll(root);
        Files.createSymbolicLink(root.resolve("bin"), Path.of("lib/bin"));

        String parent = root.getParent().toString();
        String name = root.getFileName().toString();
        ProcessBuilder tar = context.process(List.of("tar", "-czf", archive.toString(), "-C", parent, name));
        return Children.run(tar, context.out()::writeBytes, context.err()::writeBytes);
    }

    /**
     * Lets all users read the files in a folder. The originals may be readable only by their owner, but one person may
     * unpack the archive for many users.
     */
    private static void makeReadableByAll(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                String permissions = Files.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--";
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
            }
        }
    }
}

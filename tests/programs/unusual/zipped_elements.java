//SOURCES SetServer.java

// Keeps each element as a file with a relative name, in a ZIP archive on its disk.

void main() throws Exception {
    FileSystem zip = FileSystems.newFileSystem(Path.of(System.getenv("MAELSTROM_DISK")).resolve(Path.of("set.zip")),
            Map.of("create", true));
    SetServer.serve(element -> Files.writeString(zip.getPath(Long.toString(element)), ""), () -> {
        try (Stream<Path> files = Files.list(zip.getPath("/"))) {
            return files.map(file -> Long.valueOf(file.getFileName().toString())).toList();
        }
    });
}

import module java.base;

/** Finds the libraries of the bench for {@code BenchJar}, in a local Maven repository or by a download. */
record BenchLibraries(Path lib, Path repository) {

    private static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");

    /** A line of libraries.sha256: the checksum of a jar, and its path in a Maven repository. */
    private record Library(String sha256, Path path) {

        String coordinates() {
            Path version = path.getParent();
            Path artifact = version.getParent();
            String group = artifact.getParent().toString().replace(File.separatorChar, '.');
            return group + ":" + artifact.getFileName() + ":" + version.getFileName();
        }

        /** JBang leaves out the dependencies of a "fatjar". Those that the bench needs are pinned themselves. */
        String asJBangDependency() {
            return coordinates() + "@fatjar";
        }

        String asMavenDependency() {
            return """
            <dependency>
              <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>
            """
                    .formatted((Object[]) coordinates().split(":"));
        }
    }

    /** The pinned jars, with verified checksums. Maven or JBang runs only if the local repository lacks one. */
    List<Path> jars(Path work) throws IOException, InterruptedException, NoSuchAlgorithmException {
        List<Library> pinned =
                Files.readAllLines(lib.resolve("bench/libraries.sha256")).stream()
                        .map(line -> line.split(" +"))
                        .map(fields -> new Library(fields[0], Path.of(fields[1])))
                        .toList();
        List<Path> local = pinned.stream().map(library -> repository.resolve(library.path)).toList();
        boolean needsDownload = !local.stream().allMatch(Files::exists);
        if (needsDownload && !IS_WINDOWS && isOnPath("mvn")) {
            downloadWithMaven(pinned, work);
        }
        List<Path> available = local.stream().allMatch(Files::exists) ? local : resolveWithJBang(pinned);
        List<Path> jars = new ArrayList<>();
        for (Library library : pinned) {
            Path jar =
                    available.stream()
                            .filter(file -> file.endsWith(library.path))
                            .findFirst()
                            .orElseThrow(() ->
                                    new IOException("JBang's class path lacks " + library.path + ": " + available));
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
            if (!HexFormat.of().formatHex(digest).equals(library.sha256)) {
                fail("will not use " + jar + ": its checksum is wrong. Delete it, and try again");
            }
            jars.add(jar);
        }
        if (needsDownload) {
            System.err.println("maelstrom: the libraries are downloaded; compiling the bench");
        }
        return jars;
    }

    /** As lib/bin/jbang downloads JBang, which would then start a further JVM for the libraries. */
    private void downloadWithMaven(List<Library> libraries, Path work) throws IOException, InterruptedException {
        System.err.println("maelstrom: downloading the bench's libraries with Maven");
        String dependencies = libraries.stream().map(Library::asMavenDependency).collect(Collectors.joining());
        Path pom =
                Files.writeString(
                        Files.createDirectories(work).resolve("pom.xml"),
                        Files.readString(lib.resolve("bin/jbang-pom.xml"))
                                .replaceFirst("(?s)<dependency>.*</dependency>", dependencies));
        ProcessBuilder builder =
                new ProcessBuilder(
                        "mvn",
                        "--batch-mode",
                        "--quiet",
                        "--update-snapshots",
                        "--file",
                        pom.toString(),
                        "-Dmaven.repo.local=" + repository,
                        "-Daether.connector.basic.threads=1");
        builder.environment()
                .merge(
                        "JAVA_TOOL_OPTIONS",
                        System.getenv().getOrDefault("JBANG_JAVA_OPTIONS", ""),
                        (given, forDownloads) -> given + " " + forDownloads);
        Process maven = builder.redirectErrorStream(true).start();
        List<String> log = maven.inputReader().readAllLines();
        if (maven.waitFor() != 0) {
            System.err.println(
                    "maelstrom: Maven failed: "
                            + log.stream()
                                    .filter(line -> line.contains("ERROR"))
                                    .findFirst()
                                    .orElse("status " + maven.exitValue()));
        }
        Files.delete(pom);
    }

    /** The first library stands in for the script that JBang expects. With --fresh, it retries what failed before. */
    private List<Path> resolveWithJBang(List<Library> libraries) throws IOException, InterruptedException {
        if (IS_WINDOWS && !isOnPath("jbang.exe", "jbang.cmd", "jbang.bat")) { // elsewhere, lib/bin/jbang fetches it
            fail(
                    "on Windows, a clone needs JBang to download its libraries. Install JBang (https://www.jbang.dev), or "
                            + "use a package that maelstrom package has built");
        }
        System.err.println("maelstrom: downloading the bench's libraries with JBang");
        String coordinates = libraries.stream().map(Library::asJBangDependency).collect(Collectors.joining(","));
        List<String> command =
                new ArrayList<>(IS_WINDOWS ? List.of("cmd", "/c", "jbang") : List.of("sh", lib + "/bin/jbang"));
        command.addAll(
                List.of(
                        "--quiet",
                        "--fresh",
                        "info",
                        "classpath",
                        "--deps-only",
                        "--deps",
                        coordinates,
                        libraries.getFirst().coordinates()));
        Process jbang = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String classpath = jbang.inputReader().readAllAsString().strip();
        if (jbang.waitFor() != 0 || classpath.isEmpty()) {
            fail("cannot download the libraries. For proxies, mirrors and offline use, see lib/docs/install.md");
        }
        return Stream.of(classpath.split(File.pathSeparator)).map(Path::of).toList();
    }

    private static boolean isOnPath(String... names) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "").replace("\"", "");
        return Stream.of(path.split(File.pathSeparator))
                .anyMatch(folder -> Stream.of(names).anyMatch(name -> new File(folder, name).isFile()));
    }

    private static void fail(String message) {
        System.err.println("maelstrom: " + message);
        System.exit(1);
    }
}

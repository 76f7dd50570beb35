import module java.base;

/**
 * Finds the jars of the libraries that the bench needs, and downloads those that are missing. The file
 * {@code libraries.sha256} lists them, and pins each to a checksum. Java runs this class from its source as a part of
 * {@code BenchJar}, before the bench is built.
 *
 * @param lib the project's folder {@code lib}
 * @param repository the local Maven repository, usually {@code ~/.m2/repository}
 */
record BenchLibraries(Path lib, Path repository) {

    private static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");

    /**
     * A line of {@code libraries.sha256}.
     *
     * @param path the jar's path in a Maven repository, such as {@code info/picocli/picocli/4.7.7/picocli-4.7.7.jar}
     */
    private record Library(String sha256, Path path) {

        /** Returns {@code group:artifact:version}. */
        String coordinates() {
            Path version = path.getParent();
            Path artifact = version.getParent();
            String group = artifact.getParent().toString().replace(File.separatorChar, '.');
            return group + ":" + artifact.getFileName() + ":" + version.getFileName();
        }

        /**
         * Returns the coordinates marked as a "fatjar", for which JBang fetches no transitive dependencies. Those that
         * the bench needs have their own lines in {@code libraries.sha256}.
         */
        String asJBangDependency() {
            return coordinates() + "@fatjar";
        }

        /** Returns the element for a POM, which also excludes all transitive dependencies. */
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

    /**
     * Returns the jars of all libraries, after verifying their checksums. If the local repository lacks a jar, this
     * tries Maven, and then JBang.
     *
     * @param work a folder for temporary files
     */
    List<Path> jars(Path work) throws IOException, InterruptedException, NoSuchAlgorithmException {
        List<Library> libraries = readLibraries();
        List<Path> localJars = libraries.stream().map(library -> repository.resolve(library.path)).toList();
        boolean needsDownload = !allExist(localJars);
        if (needsDownload && !IS_WINDOWS && isOnPath("mvn")) {
            downloadWithMaven(libraries, work);
        }
        List<Path> available = allExist(localJars) ? localJars : resolveWithJBang(libraries);

        List<Path> jars = new ArrayList<>();
        for (Library library : libraries) {
            Path jar = findJar(library, available);
            verifyChecksum(library, jar);
            jars.add(jar);
        }
        if (needsDownload) {
            System.err.println("maelstrom: the libraries are downloaded; compiling the bench");
        }
        return jars;
    }

    private List<Library> readLibraries() throws IOException {
        return Files.readAllLines(lib.resolve("bench/libraries.sha256")).stream()
                .map(line -> line.split(" +"))
                .map(fields -> new Library(fields[0], Path.of(fields[1])))
                .toList();
    }

    private static boolean allExist(List<Path> files) {
        return files.stream().allMatch(Files::exists);
    }

    private static Path findJar(Library library, List<Path> available) throws IOException {
        for (Path jar : available) {
            if (jar.endsWith(library.path)) {
                return jar;
            }
        }
        throw new IOException("JBang's class path lacks " + library.path + ": " + available);
    }

    private static void verifyChecksum(Library library, Path jar) throws IOException, NoSuchAlgorithmException {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        if (!HexFormat.of().formatHex(digest).equals(library.sha256)) {
            exitWithError("will not use " + jar + ": its checksum is wrong. Delete it, and try again");
        }
    }

    /**
     * Downloads the libraries into the local repository, just as {@code lib/bin/jbang} downloads JBang.
     * Going through JBang would start a further JVM. A failure is only printed, because the caller tries JBang next.
     */
    private void downloadWithMaven(List<Library> libraries, Path work) throws IOException, InterruptedException {
        System.err.println("maelstrom: downloading the bench's libraries with Maven");
        Path pom = writePom(libraries, work);

        ProcessBuilder builder = new ProcessBuilder("mvn", "--batch-mode", "--quiet", "--update-snapshots");
        builder.command().addAll(List.of("--file", pom.toString()));
        builder.command().addAll(List.of("-Dmaven.repo.local=" + repository, "-Daether.connector.basic.threads=1"));
        builder.command().add("-Daether.remoteRepositoryFilter.prefixes=false");
        // Maven also gets the JVM options that are meant for JBang's downloads, such as the settings of a proxy.
        String downloadOptions = System.getenv().getOrDefault("JBANG_JAVA_OPTIONS", "");
        builder.environment().merge("JAVA_TOOL_OPTIONS", downloadOptions, (given, added) -> given + " " + added);

        Process maven = builder.redirectErrorStream(true).start();
        List<String> log = maven.inputReader().readAllLines();
        int status = maven.waitFor();
        if (status != 0) {
            List<String> whatAndWhy = log.stream().filter(line -> line.contains("ERROR")).limit(2).toList();
            String reason = whatAndWhy.isEmpty() ? "status " + status : String.join("\n", whatAndWhy);
            System.err.println("maelstrom: Maven failed: " + reason);
        }
        Files.delete(pom);
    }

    /** Writes a copy of the POM that downloads JBang, with the libraries in place of JBang. Returns its path. */
    private Path writePom(List<Library> libraries, Path work) throws IOException {
        String dependencies = libraries.stream().map(Library::asMavenDependency).collect(Collectors.joining());
        Path pom = Files.createDirectories(work).resolve("pom.xml");
        String template = Files.readString(lib.resolve("bin/jbang-pom.xml"));
        return Files.writeString(pom, template.replaceFirst("(?s)<dependency>.*</dependency>", dependencies));
    }

    /** Lets JBang download the libraries, and returns the jars on the class path that it prints. */
    private List<Path> resolveWithJBang(List<Library> libraries) throws IOException, InterruptedException {
        // Only on Windows must JBang be installed. On other systems, lib/bin/jbang downloads it.
        if (IS_WINDOWS && !isOnPath("jbang.exe", "jbang.cmd", "jbang.bat")) {
            exitWithError(
                    "on Windows, a clone needs JBang to download its libraries. Install JBang (https://www.jbang.dev), "
                            + "or use a package that maelstrom package has built");
        }
        System.err.println("maelstrom: downloading the bench's libraries with JBang");

        Process jbang =
                new ProcessBuilder(jbangCommand(libraries)).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String classpath = jbang.inputReader().readAllAsString().strip();
        int status = jbang.waitFor();
        if (status != 0 || classpath.isEmpty()) {
            exitWithError(
                    "cannot download the libraries. For proxies, mirrors and offline use, see lib/docs/install.md");
        }
        return Stream.of(classpath.split(File.pathSeparator)).map(Path::of).toList();
    }

    private List<String> jbangCommand(List<Library> libraries) {
        String dependencies = libraries.stream().map(Library::asJBangDependency).collect(Collectors.joining(","));
        List<String> command =
                new ArrayList<>(IS_WINDOWS ? List.of("cmd", "/c", "jbang") : List.of("sh", lib + "/bin/jbang"));
        command.addAll(List.of("--quiet", "--fresh")); // --fresh retries downloads that have failed before
        command.addAll(List.of("info", "classpath", "--deps-only", "--deps", dependencies));
        command.add(libraries.getFirst().coordinates()); // stands in for the script that JBang expects
        return command;
    }

    /** Whether a folder on the {@code PATH} has a file with one of these names. */
    private static boolean isOnPath(String... names) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "").replace("\"", "");
        for (String folder : path.split(File.pathSeparator)) {
            for (String name : names) {
                if (new File(folder, name).isFile()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void exitWithError(String message) {
        System.err.println("maelstrom: " + message);
        System.exit(1);
    }
}

package bench.scripts;

import module java.base;
import bench.base.ShownPath;
import bench.base.WholeFile;
import java.util.jar.Attributes.Name;
import tools.jackson.core.JacksonException;

/**
 * Builds each script once. JBang resolves the script's directives. As long as the directives stay the same, the
 * compiler in this process does the rest, so a rebuild after an edit takes a fraction of a second.
 */
public final class Builder {

    private static final Pattern UNKNOWN_HELPER = Pattern.compile(
            "symbol: +(variable|class) Maelstrom\\b|package Maelstrom ");
    private static final Pattern UNKNOWN_CLASS = Pattern.compile("symbol: +(?:variable|class) (\\w+)");
    private static final Pattern NOT_FOUND = Pattern.compile("error: (cannot find symbol|package \\S+ does not exist)");
    private static final Pattern OLD_JACKSON = Pattern.compile(
            "package com\\.fasterxml\\.jackson\\.(core|databind)\\S* does not exist");
    private static final Pattern MISPLACED_HELPER = Pattern.compile("there is no file \\S*\\bMaelstrom\\.java");
    private static final String NEW_SYNTAX = "import module java.base"; // every file of the helper begins with it
    private static final String JACKSON = "tools.jackson.core:jackson-databind:3.2.4";

    private final Cache cache;
    private final JBang jbang;

    /** @param jbang the command that starts JBang */
    public Builder(Cache cache, Path jbang) {
        this.cache = cache;
        this.jbang = new JBang(jbang);
    }

    /** Builds a script if anything has changed since its last build. */
    public Build build(Path script) {
        Sources sources = sources(script.toAbsolutePath().normalize());
        return cache.exclusively(() -> {
            Optional<JBang.Info> plain = sources.isPlain ? resolve(sources) : Optional.empty();
            return plain.isPresent() ? compile(sources, plain.get()) : buildWithJBang(sources);
        });
    }

    /** Builds a program if it is a Java script. */
    public Optional<Build> build(Program program) {
        return program instanceof Program.JavaFile ? Optional.of(build(program.file())) : Optional.empty();
    }

    /** What the system can start, if the program is no Java script. */
    public Path executable(Program program) {
        return program instanceof Program.GoPackage source
                ? cache.exclusively(() -> new GoBuild(cache).build(source)) : program.file();
    }

    /**
     * Builds a Go program with the patched runtime.
     *
     * @throws GoPatchException if it cannot have that runtime
     */
    public Path withClock(Program.GoPackage source) {
        return cache.exclusively(() -> new GoBuild(cache).buildWithClock(source));
    }

    /**
     * Builds a Go program so that a library can be preloaded into it.
     *
     * @throws Misfit if that fails
     */
    public Path dynamicallyLinked(Program.GoPackage source) {
        return cache.exclusively(() -> new GoBuild(cache).buildDynamic(source));
    }

    public boolean hasGo() {
        return Program.onPath(System.getenv(), "go").isPresent();
    }

    /**
     * The version of the Go that this folder selects. Compiles nothing.
     *
     * @throws GoPatchException if programs cannot get the patched runtime from it
     */
    public String patchedGoVersion(Path folder) {
        return cache.exclusively(() -> GoClock.onPath(cache).check(folder));
    }

    /** A script that moved to another folder, or is a copy from one, includes the helper by a wrong path. */
    private Sources sources(Path script) {
        try {
            return Sources.of(script);
        } catch (BuildException e) {
            throw !MISPLACED_HELPER.matcher(e.getMessage()).find() ? e : new BuildException(
                    e.getMessage() + "\nFrom there, the helper is: //SOURCES " + helper(script));
        }
    }

    /** What a script includes as its helper. */
    private String helper(Path script) {
        String path = script.getParent().relativize(jbang.home().resolve("Maelstrom.java")).toString();
        return path.matches("[\\w./-]+") ? path : "\"" + path + "\"";
    }

    /** An executable that starts a node directly. The first call takes two seconds, to make nodes start fast. */
    public Path launcher(Build build) {
        return cache.exclusively(() -> new FastStart(build, cache).launcher());
    }

    /** What starts a node of this build. It takes no preparation, so the node may start slowly. */
    public List<String> command(Build build) {
        try {
            return new FastStart(build, cache).command();
        } catch (IOException e) {
            throw new BuildException("cannot use the cache folder " + cache.folder() + ": " + e.getMessage());
        }
    }

    /** The library that gives a program virtual time. */
    public Path virtualTime() {
        return cache.exclusively(() -> new VirtualTime(cache).library()).file();
    }

    /** Where that library comes from, in words that follow "the library". */
    public String virtualTimeOrigin() {
        return cache.exclusively(() -> new VirtualTime(cache).library()).origin();
    }

    /** Puts it into a package. Returns the kinds of processors that it is for. */
    public List<String> packVirtualTime(Path folder) throws IOException {
        return new VirtualTime(cache).pack(folder);
    }

    /** Lets JBang fetch and build everything that it needs to run a script offline, by itself. */
    private void prepare(Path script) {
        cache.exclusively(() -> {
            jbang.build(script);
            return script;
        });
    }

    /**
     * Downloads and builds everything that any command may need later, so that all commands work offline, and prints
     * each step. It goes on after a script that does not build, because somebody may be in the middle of writing it,
     * and returns these scripts. Only the engine jepsen needs Maelstrom.
     */
    public List<Path> prefetch(Path home, RealMaelstrom maelstrom, PrintStream out) throws IOException {
        List<Path> notBuilt = new ArrayList<>();
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(home, "*.java")) {
            for (Path script : scripts) {
                out.println("building " + script.getFileName());
                try {
                    launcher(build(script));
                    prepare(script);
                } catch (BuildException e) {
                    out.println(e.getMessage());
                    notBuilt.add(script);
                }
            }
        }
        if (hasGo()) {
            out.println("compiling Go's own library for virtual time");
            prepareGo(home, out);
        }
        out.println("building the tests");
        prepare(home.resolve("tests/AllTests.java"));
        out.println("fetching Maelstrom");
        try {
            maelstrom.install();
        } catch (InstallException e) {
            out.println(e.getMessage() + " (the engines sim and live do not need it)");
        }
        if (!notBuilt.isEmpty()) {
            out.println("Not built: " + notBuilt.stream().map(script -> script.getFileName().toString())
                    .collect(Collectors.joining(", ")) + " (the reason is above). All other scripts are ready.");
        }
        return notBuilt;
    }

    private void prepareGo(Path folder, PrintStream out) {
        try {
            cache.exclusively(() -> {
                GoClock.onPath(cache).prepare(folder);
                return folder;
            });
        } catch (GoPatchException e) {
            out.println("Go programs cannot use the patched runtime: " + e.getMessage());
        }
    }

    /** JBang's information on the script; empty if the compiler in this process cannot build it. */
    private Optional<JBang.Info> resolve(Sources sources) throws IOException {
        if (sources.needsOnly(Runtime.version().feature(), JACKSON)) {
            List<Path> jackson = ownJackson();
            if (!jackson.isEmpty()) {
                return Optional.of(new JBang.Info(null, jackson, Build.Jdk.current().home(),
                        List.of("-g", "-parameters"), List.of()));
            }
        }
        Path answer = cache.place("answers", sources.directivesKey() + ".json");
        Optional<JBang.Info> info = known(answer);
        if (info.isEmpty()) {
            info = known(WholeFile.write(answer, jbang.info(sources.script)));
        }
        return info.filter(found -> found.jdk().equals(Build.Jdk.current()));
    }

    /** The bench's own copy of the helper's library: most scripts need no other, and so neither JBang nor a network. */
    private static List<Path> ownJackson() throws IOException {
        Path libraries = Path.of(System.getProperty("bench.build", "")).resolve("lib");
        if (!Files.exists(libraries.resolve("jackson-databind-" + JACKSON.replaceFirst(".*:", "") + ".jar"))) {
            return List.of();
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, "jackson-*.jar")) {
            return StreamSupport.stream(jars.spliterator(), false).sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static Optional<JBang.Info> known(Path answer) throws IOException {
        try {
            return Files.exists(answer)
                    ? Optional.of(JBang.Info.parse(Files.readString(answer))).filter(JBang.Info::complete)
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private Build compile(Sources sources, JBang.Info info) throws IOException {
        String key = sources.key(info.identity(), FastStart.OPTIONS);
        return publish(key, sources, info, jar -> {
            try {
                Compiler.compile(sources, info.resolvedDependencies(), info.compileOptions(), jar);
            } catch (BuildException e) {
                throw new BuildException(explained(e.getMessage(), sources, info));
            }
        });
    }

    /** What the compiler says. If a directive is missing, names it; without Jackson, the rest are 60 lines of noise. */
    private String explained(String messages, Sources sources, JBang.Info info) {
        Path script = sources.script;
        boolean hasJackson = info.resolvedDependencies().stream()
                .anyMatch(jar -> jar.getFileName().toString().startsWith("jackson-databind-3"));
        if (messages.contains("package tools.jackson") && !hasJackson) {
            return ShownPath.of(script) + ": the helper needs Jackson 3; to include it, add this line at the top of "
                    + "the script: //DEPS " + JACKSON;
        }
        String first = Compiler.firstErrors(messages);
        if (messages.contains("bad file name")) {
            return first + "\nThe file's name is also the name of a class: use only letters, digits and _, do not "
                    + "begin with a digit, and take no word that Java itself uses, such as throws";
        }
        Optional<Project> project = sources.packageLine().flatMap(_ -> Project.around(script));
        if (project.isPresent() && NOT_FOUND.matcher(messages).find()) {
            return first + "\n" + project.get().advice();
        }
        if (OLD_JACKSON.matcher(messages).find()) {
            return first + "\nThe helper brings Jackson 3: import tools.jackson instead of com.fasterxml.jackson";
        }
        if (UNKNOWN_HELPER.matcher(messages).find()) {
            String advice = "To include the helper, add this line at the top of the script: //SOURCES ";
            return first + "\n" + sources.hidingHelper().map(line -> (line.startsWith("import")
                    ? "Maelstrom is in no package, and needs no import" : "A class in a package cannot use Maelstrom")
                    + ": remove the line '" + line + "'").orElseGet(() -> advice + helper(script));
        }
        return first + UNKNOWN_CLASS.matcher(messages).results().map(unknown -> unknown.group(1) + ".java").distinct()
                .filter(name -> Files.exists(script.resolveSibling(name)))
                .map(name -> "\n%s lies beside the script: add //SOURCES %s".formatted(name, name))
                .collect(Collectors.joining());
    }

    private Build buildWithJBang(Sources sources) throws IOException {
        try {
            jbang.build(sources.script);
        } catch (BuildException e) {
            throw !e.getMessage().contains(NEW_SYNTAX) ? e : new BuildException(ShownPath.of(sources.script)
                    + ": the helper needs Java 25 or newer; write this line at the top of the script: //JAVA 25+");
        }
        JBang.Info info = JBang.Info.parse(jbang.info(sources.script));
        // The jar stands in for files that only JBang knows.
        String key = Cache.key(List.of(info.identity(), FastStart.OPTIONS, Files.readAllBytes(info.applicationJar())));
        return publish(key, sources, info, jar -> Files.copy(info.applicationJar(), jar));
    }

    private interface JarMaker {
        void make(Path jar) throws IOException;
    }

    private Build publish(String key, Sources sources, JBang.Info info, JarMaker maker) throws IOException {
        Path folder = cache.place("builds", key);
        Path jar = folder.resolve("script.jar");
        if (!isJar(jar)) {
            Path work = cache.workFolder();
            try {
                maker.make(work.resolve(jar.getFileName()));
                Cache.delete(folder);
                Files.move(work, folder, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Cache.delete(work);
            }
            cache.prune();
        }
        Files.setLastModifiedTime(folder, FileTime.from(Instant.now())); // it is in use, and stays in the cache
        List<String> options = Stream.concat(sources.needsPreview() ? Stream.of("--enable-preview") : Stream.empty(),
                info.runtimeOptions().stream()).toList();
        try (JarFile file = new JarFile(jar.toFile())) {
            return new Build(sources.script, jar, info.resolvedDependencies(),
                    file.getManifest().getMainAttributes().getValue(Name.MAIN_CLASS), options, info.jdk(),
                    file.getEntry("Maelstrom.class") != null);
        }
    }

    private static boolean isJar(Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.getManifest() != null;
        } catch (IOException e) {
            return false;
        }
    }
}

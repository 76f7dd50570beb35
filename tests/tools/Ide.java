///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../runner/TestProject.java

// Writes project files with which an IDE compiles the bench and its tests, and runs a single test:
//   lib/bin/jbang tests/tools/Ide.java
// Git ignores them. Run it again after adding a library, or a folder of tests.

static final String ECLIPSE_PROJECT = """
        <projectDescription>
          <name>bench</name>
          <buildSpec><buildCommand><name>org.eclipse.jdt.core.javabuilder</name></buildCommand></buildSpec>
          <natures><nature>org.eclipse.jdt.core.javanature</nature></natures>
          <linkedResources>
            <link><name>main</name><type>2</type><locationURI>virtual:/virtual</locationURI></link>
            <link>
              <name>main/Bench.java</name><type>1</type><locationURI>PROJECT_LOC/lib/bench/Bench.java</locationURI>
            </link>
          </linkedResources>
        </projectDescription>
        """;

/** Bench.java is in the unnamed package, which Eclipse refuses in lib/bench. So it gets the linked folder main. */
static final String ECLIPSE_CLASSPATH = """
        <classpath>
        <classpathentry kind="con" path="org.eclipse.jdt.launching.JRE_CONTAINER"/>
        <classpathentry kind="output" path=".ide/eclipse"/>
        <classpathentry kind="src" path="main"/>
        <classpathentry kind="src" path="lib" including="*.java|bench/" excluding="bench/Bench*.java"/>
        %s
        %s
        </classpath>
        """;

static final String ECLIPSE_TESTS = """
        <classpathentry kind="src" path="%s" including="*.java" excluding="%s" output=".ide/eclipse-tests">
          <attributes><attribute name="test" value="true"/></attributes>
        </classpathentry>""";

static final String ECLIPSE_COMPILER = """
        eclipse.preferences.version=1
        org.eclipse.jdt.core.compiler.codegen.methodParameters=generate
        org.eclipse.jdt.core.compiler.codegen.targetPlatform=25
        org.eclipse.jdt.core.compiler.compliance=25
        org.eclipse.jdt.core.compiler.source=25
        """;

static final String VS_CODE_WORKSPACE = """
        {
          "folders": [{"path": ".."}],
          "extensions": {"recommendations": ["vscjava.vscode-java-pack"]},
          "settings": {
            "java.configuration.runtimes": [{"name": "JavaSE-%s", "path": %s, "default": true}],
            "java.test.config": {"vmArgs": [%s]}
          }
        }
        """;

static final String IDEA_PROJECT = """
        <project version="4">
          <component name="ProjectModuleManager">
            <modules><module fileurl="file://$PROJECT_DIR$/bench.iml" filepath="$PROJECT_DIR$/bench.iml"/></modules>
          </component>
          <component name="ProjectRootManager" version="2" languageLevel="JDK_25" project-jdk-name="25"
                     project-jdk-type="JavaSDK">
            <output url="file://$PROJECT_DIR$/idea"/>
          </component>
          <component name="JavacSettings"><option name="ADDITIONAL_OPTIONS_STRING" value="-parameters"/></component>
          <component name="ProjectRunConfigurationManager">
            <configuration default="true" type="JUnit">
              <option name="VM_PARAMETERS" value="%s"/>
              <option name="WORKING_DIRECTORY" value="$PROJECT_DIR$/.."/>
            </configuration>
          </component>
        </project>
        """;

static final String IDEA_MODULE = """
        <module type="JAVA_MODULE" version="4">
        <component name="NewModuleRootManager" inherit-compiler-output="true">
        <content url="file://$MODULE_DIR$/..">
        <sourceFolder url="file://$MODULE_DIR$/../lib" isTestSource="false"/>
        %s
        %s
        </content>
        <orderEntry type="inheritedJdk"/>
        <orderEntry type="sourceFolder" forTests="false"/>
        <orderEntry type="module-library"><library><CLASSES>
        %s
        </CLASSES></library></orderEntry>
        </component>
        </module>
        """;

final TestProject project = TestProject.find();

void main() throws IOException, InterruptedException {
    Set<Path> jars = new LinkedHashSet<>(project.libraries("lib/bench/Bench.java"));
    jars.addAll(project.librariesOf(project.testClasses().values()));
    List<Path> roots = project.sourceRoots().stream().map(project.home()::relativize).toList();
    List<String> options = TestProject.jvmOptions().stream().map(this::quoted).toList();
    writeEclipseProject(roots, jars); // VS Code reads it, too
    write(".ide/bench.code-workspace", VS_CODE_WORKSPACE.formatted(Runtime.version().feature(),
            quoted(System.getProperty("java.home")), String.join(", ", options)));
    writeIdeaProject(roots, jars, options);
    IO.print("""
            VS Code:        code .ide/bench.code-workspace
            IntelliJ IDEA:  idea .ide/bench.ipr
            Eclipse:        import the repository's folder as an existing project
            """);
}

void writeEclipseProject(List<Path> roots, Set<Path> jars) throws IOException {
    StringJoiner tests = new StringJoiner("\n");
    for (Path root : roots) {
        String nested = roots.stream().filter(other -> other.startsWith(root) && !other.equals(root))
                .map(other -> root.relativize(other) + "/").collect(Collectors.joining("|"));
        tests.add(ECLIPSE_TESTS.formatted(xml(root), xml(nested)));
    }
    write(".project", ECLIPSE_PROJECT);
    write(".classpath", ECLIPSE_CLASSPATH.formatted(tests, each("<classpathentry kind='lib' path='%s'/>", jars)));
    write(".settings/org.eclipse.jdt.core.prefs", ECLIPSE_COMPILER);
}

void writeIdeaProject(List<Path> roots, Set<Path> jars, List<String> options) throws IOException {
    // Nodes and fixtures are compiled one by one, and many have the same names.
    List<Path> excluded = new ArrayList<>(Stream.of("lib/bin", "lib/examples", "lib/records", "store", ".ide",
            ".coverage").map(Path::of).toList());
    try (Stream<Path> files = Files.list(project.home().resolve("tests"))) {
        files.filter(Files::isDirectory).map(project.home()::relativize).filter(folder -> !roots.contains(folder))
                .sorted().forEach(excluded::add);
    }
    write(".ide/bench.ipr", IDEA_PROJECT.formatted(xml(String.join(" ", options))));
    write(".ide/bench.iml", IDEA_MODULE.formatted(
            each("<sourceFolder url='file://$MODULE_DIR$/../%s' isTestSource='true'/>", roots),
            each("<excludeFolder url='file://$MODULE_DIR$/../%s'/>", excluded),
            each("<root url='jar://%s!/'/>", jars)));
}

/** One XML element for each path. */
String each(String element, Collection<Path> paths) {
    return paths.stream().map(path -> element.formatted(xml(path))).collect(Collectors.joining("\n"));
}

String xml(Object text) {
    return text.toString().replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;").replace("'", "&apos;");
}

String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
}

void write(String name, String text) throws IOException {
    Path file = project.home().resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
}

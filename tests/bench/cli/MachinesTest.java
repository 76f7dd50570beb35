import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shell commands take machines as people have them: runners, company networks, small disks. */
@Tag("real")
class MachinesTest {

    @TempDir Path folder;
    BareMachine machine;
    Shell shell;

    @BeforeEach
    void aMachineWithoutJBang() throws IOException {
        folder = folder.toRealPath();
        machine = new BareMachine(folder);
        shell = machine.shell();
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            delimiter = '|',
            textBlock =
                    """
                    https_proxy | http://proxy.example:3128/       | proxy.example | 3128
                    HTTPS_PROXY | http://me:secret@10.0.0.1:8080   | 10.0.0.1      | 8080
                    ALL_PROXY   | proxy.example                    | proxy.example | 1080
                    all_proxy   | socks5://proxy.example:1080      | -             | -
                    """)
    void javaAsksTheProxyOfTheNetwork(String variable, String address, String host, String port) throws IOException {
        machine.program("bin/jbang", "echo \"$JBANG_JAVA_OPTIONS\"");
        Shell alone = shell;
        for (String other : new String[] {"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"}) {
            alone = alone.with(other, "");
        }
        String options =
                alone.with(variable, address)
                        .with("no_proxy", ".corp.example, 10.1.1.1")
                        .run("", BareMachine.BIN.resolve("jbang"), "version")
                        .out();
        assertFalse(options.contains("secret"), options);
        assertEquals(
                host != null,
                options.contains("-Dhttps.proxyHost=" + host + " -Dhttps.proxyPort=" + port + " "),
                options);
        assertEquals(host != null, options.contains("|*.corp.example|10.1.1.1|"), options);
    }

    /** Its start script ends with eval. */
    @Test
    void maven4GetsTheHostsThatNeedNoProxy() throws IOException {
        machine.program("bin/mvn", "eval exec \"bin/maven-jvm $MAVEN_OPTS\"");
        machine.program("bin/maven-jvm", "echo \"$JAVA_TOOL_OPTIONS $*\" >options; exit 1");
        machine.program("bin/curl", "exit 1");
        shell.with("https_proxy", "proxy.example:3128")
                .with("no_proxy", "mirror.example")
                .with("MAVEN_OPTS", "-Down=1")
                .with("JBANG_REPO", folder.resolve("repository"))
                .with("XDG_CACHE_HOME", folder.resolve("cache"))
                .run("", BareMachine.BIN.resolve("jbang"), "version");
        String options = Files.readString(folder.resolve("options"));
        assertTrue(options.contains("=localhost|127.*|mirror.example|") && options.contains(" -Down=1"), options);
    }

    @ParameterizedTest
    @CsvSource({"Darwin, 255", "Linux, 137"})
    void aJavaThatAMacKillsAtItsStartIsExplained(String system, int status) throws IOException {
        machine.program("bin/uname", "echo " + system);
        Path jdk = machine.jdk("jdk", 25);
        machine.program("jdk/bin/java", "kill -9 $$");
        Shell.Result result =
                shell.with("JAVA_HOME", jdk)
                        .with("XDG_CACHE_HOME", folder.resolve("cache"))
                        .run("", launcher(), "version");
        assertEquals(status, result.status(), result.err());
        assertEquals(
                system.equals("Darwin"),
                result.err().contains("xattr -dr com.apple.quarantine \"" + jdk + "\""),
                result.err());
    }

    /** That of a package without a bench. */
    private Path launcher() throws IOException {
        Path lib = folder.resolve("package/lib");
        Files.createFile(Files.createDirectories(lib.resolve("bench")).resolve("bench.jar"));
        Files.createDirectory(lib.resolve("bin"));
        Files.copy(BareMachine.BIN.resolve("common.sh"), lib.resolve("bin/common.sh"));
        return Files.copy(BareMachine.BIN.resolve("maelstrom"), lib.resolve("bin/maelstrom"));
    }

    /** Gradle, for example, often knows no newer one. */
    @Test
    void nodesGetTheJavaHomeOfTheirUser() throws IOException {
        Path old = machine.jdk("old", 21);
        Path jdk = machine.jdk("jdk", 26);
        machine.program("jdk/bin/java", "echo \"$JAVA_HOME\"");
        machine.program("bin/java", "exit 1"); // hides a new JDK on this machine's PATH
        assertEquals(
                old + "\n",
                shell.with("JAVA_HOME", old)
                        .with("JAVA_HOME_26_X64", jdk)
                        .with("XDG_CACHE_HOME", folder.resolve("cache"))
                        .run("", launcher(), "version")
                        .out());
    }

    @Test
    void withoutAJavaHomeNodesGetOursAndBuildToolsNone() throws IOException {
        Path old = machine.jdk("old", 21);
        Path jdk = machine.jdk("jdk", 26);
        machine.program("jdk/bin/java", "echo \"$JAVA_HOME [${MAELSTROM_USER_JAVA_HOME-unset}]\"");
        assertEquals(
                jdk + " []\n",
                shell.with("JAVA_HOME", "")
                        .with("JAVA_HOME_26_X64", jdk)
                        .with("PATH", old.resolve("bin") + ":" + Shell.path())
                        .with("XDG_CACHE_HOME", folder.resolve("cache"))
                        .run("", launcher(), "version")
                        .out());
    }

    @ParameterizedTest
    @CsvSource({"0, []", "1, [unset]"})
    void theJavaOfAMacCountsOnlyIfItFindsAJdk(int statusOfJavaHome, String forBuildTools) throws IOException {
        Path launcher = launcher();
        Path common = launcher.resolveSibling("common.sh");
        Files.writeString(
                common,
                Files.readString(common)
                        .replace("/usr/bin/java", "'" + machine.program("bin/java", "exit 1") + "'")
                        .replace("/usr/libexec/java_home", "./java_home"));
        machine.program("java_home", "exit " + statusOfJavaHome);
        Path jdk = machine.jdk("jdk", 26);
        machine.program("jdk/bin/java", "echo \"[${MAELSTROM_USER_JAVA_HOME-unset}]\"");
        assertEquals(
                forBuildTools + "\n",
                shell.with("JAVA_HOME", "")
                        .with("JAVA_HOME_26_X64", jdk)
                        .with("XDG_CACHE_HOME", folder.resolve("cache"))
                        .run("", launcher, "version")
                        .out());
    }

    /** Runs lib/bin/jbang where there is no JDK 25 until somebody moves the folder {@code remote} to {@code jdk}. */
    private Shell.Result jbangWithoutJdk() throws IOException {
        Path bin = launcher().getParent();
        Files.writeString(
                bin.resolve("common.sh"),
                "find_jdk() { jre=; JAVA_HOME=jdk; is_jdk jdk; }\n",
                StandardOpenOption.APPEND);
        machine.jdk("remote", 25);
        machine.program("remote/bin/java", "echo the new JDK");
        Files.createDirectories(folder.resolve("cache/gossip-glomers/jbang-0.132.1-all"));
        return shell.with("XDG_CACHE_HOME", folder.resolve("cache"))
                .run("", Files.copy(BareMachine.BIN.resolve("jbang"), bin.resolve("jbang")), "version");
    }

    @Test
    void anOlderJdkLetsJBangInstallANewOne() throws IOException {
        machine.program("bin/curl", "exit 1");
        machine.program(
                "bin/java",
                "case $* in --list-modules) echo jdk.compiler@17.0.9 ;; *'jdk install 25') mv remote jdk ;; esac");
        Shell.Result result = jbangWithoutJdk();
        assertEquals("the new JDK\n", result.out(), result.err());
    }

    @ParameterizedTest
    @CsvSource({
        "93baab61cd5805f4fc9496527b2842af9ae45a5281e67b50d185ca76ec4fe85c, 0, the new JDK",
        "0123, 1, checksum"
    })
    void withoutJavaAnIntactReleaseOfJBangInstallsIt(String sha256, int status, String printed) throws IOException {
        machine.program("bin/java", "exit 1");
        machine.program("bin/curl", "touch jbang.zip");
        machine.program("bin/unzip", "");
        machine.program("bin/sha256sum", "echo " + sha256);
        machine.program("bin/bash", "mv remote jdk");
        Shell.Result result = jbangWithoutJdk();
        assertEquals(status, result.status(), result.err());
        assertTrue((result.out() + result.err()).contains(printed), result.toString());
    }
}

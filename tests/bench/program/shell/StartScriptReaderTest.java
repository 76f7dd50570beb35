import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.node.LaunchSpec;
import bench.program.shell.StartScriptReader;
import bench.program.shell.StartScriptReader.OnlyStartsJava;
import bench.program.shell.StartScriptReader.Refused;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which texts show that a script only starts Java. No script is run here. */
@Tag("real")
class StartScriptReaderTest {

    /** One script a line, with ¶ for its line breaks. */
    private static final String ADMITTED =
            """
            exec java -jar "$(dirname "$0")/node.jar" "$@"
            set -euo pipefail¶cd "${0%/*}" || exit 1¶java -cp classes \\¶  Main # the node¶exit $?
            if [[ $BASH_SOURCE = */* ]]; then¶at=${BASH_SOURCE%/*}/¶else¶at=./¶fi¶exec java -jar "$at/node.jar"
            at=$( cd -- "$( dirname -- "${BASH_SOURCE[0]}" )" &> /dev/null && pwd )¶java -jar $at/node.jar
            me=$0¶while [ -L "$me" ]; do me=`readlink "$me"`; done¶java -jar "`dirname \\"$me\\"`/node.jar"
            for jar in lib/*.jar; do path=$path:$jar; done¶exec java -cp "$path" Main
            jar=$(ls -t target/*.jar | grep -v sources | head -n 1)¶exec java -jar "$jar"
            jar=$(find . -maxdepth 2 -name '*.jar' | sort -V | tail -1)¶exec java -jar "$jar"
            [ -f node.jar ] || { echo "don't run rm; build first"; exit 1; }¶java -jar node.jar
            fail() {¶local why=$1¶echo "$why" >&2¶exit 1¶}¶command -v java >/dev/null 2>&1 || fail "no java"¶java Main
            if [ $# -gt 1 ]; then¶cat >&2 <<END¶usage: $0 (it's simple)¶END¶exit 2¶fi¶java Main
            case "$(uname)" in¶Darwin|*BSD) heap=1g ;;¶*) heap=$((2 * 512))m¶esac¶java -Xmx$heap Main
            if [ -n "$JAVA_HOME" ]; then "$JAVA_HOME/bin/java" Main; else java Main; fi
            : "${JAVA:=java}"¶exec "$JAVA" Main
            [ -z "$JAVA" ] && JAVA=$(which java)¶exec $JAVA $OPTIONS -jar node.jar
            exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" Main
            line=(java¶-ea)¶line+=(Main)¶exec "${line[@]}"
            export PATH=$JAVA_HOME/bin:$PATH¶exec env A=1 nice -n 5 java Main
            mkdir -p logs¶exec 2>> "logs/$(date +%F).log"¶echo "$(date) starting" >&2¶java Main
            function main { java Main "$@"; }¶main "$@"
            java Main || { echo failed >&2; exit 1; }
            . "$(dirname "$0")/settings.sh"¶[ -f missing.sh ] && . ./missing.sh¶exec "$VM" -jar node.jar
            cd "$(dirname "$(readlink -f "$0")")" && exec ./start.sh Main
            sh -e "$(cd "$(dirname "$0")"; pwd)/start.sh" Main
            root=$(git -C "$(dirname "$0")" rev-parse --show-toplevel)¶exec java -jar "$root/node.jar"
            cd "$(git -C "$(dirname "$0")/lib" rev-parse --show-toplevel)"¶exec ./start.sh Main
            logs=logs/$(date +%F); mkdir -p "$logs"¶(( 10#$1 < 9 )) && java Main 2>> "$logs/node"
            java -Dthreads=$(( $(nproc) * (1 + 1) )) -Duser="$(whoami):$(id -u)" Main
            [ "$(ls lib | wc -l)" -gt 0 ] && java -cp "$(ls lib/*.jar | paste -sd: -)" Main
            java -version 2>&1 | grep -q 25 || exit¶major=$("$JAVA_HOME/bin/java" -Xint --version | head -1)¶java Main
            java -cp "$(< classpath.txt)" Main
            if (( $# > 1 || ${#1} <= 2 )); then exit 1; fi¶java Main
            [ "$(ulimit -n)" -gt 99 ] && [ "$(umask)" = 0022 ] && java Main
            at=$(echo "$0" | sed 's/[^/]*$//')¶v=$(sed -n -e 's|^v = ||p' -e 's/"//g; s/a/b/' f)¶java -jar "$at$v.jar"
            began=$SECONDS; log=$(date +%s).$RANDOM¶printf '%(%T)T %s' -1 $began >&2¶java Main 2>> "$log"
            PATH=$(pwd)/$(uname):$PATH; cd "$(dirname "$0")"¶. settings.sh¶$VM Main
            exec java -jar "$0"¶PK\0(('
            """;

    /** The second line of each is the reason. */
    private static final String REFUSED =
            """
            ¶trap 'kill 0' EXIT¶java Main
            ¶[ -d classes ] || mvn -q compile¶java Main
            ¶[ -d classes ] || java Build.java¶java Main
            ¶until mkdir lock; do :; done¶java Main
            ¶command -v java > remembered¶java Main
            ¶: &>> stamp¶java Main
            ¶exec 9> lock¶java Main
            ¶mkdir -p "$MAELSTROM_DISK/log"¶java Main
            ¶java Main 2> "${MAELSTROM_DISK:-.}/log"
            ¶MAELSTROM_DISK=. java Main
            ¶java -Dseed=$(date +%s) Main
            ¶echo "${A:-`touch x`}" >&2¶java Main
            ¶[[ -n $(touch x) ]]¶java Main
            ¶case $(touch x) in *) ;; esac¶java Main
            cat >&2 <<END¶$(touch x)¶END¶java Main
            ¶find . -name '*.pid' -delete¶java Main
            ¶sort -o list list¶java Main
            ¶eval java Main
            ¶sh -c 'java Main'
            ¶echo 'touch x' | sh¶java Main
            ¶env -i java Main
            ¶"$1"¶java Main
            ¶. "./$HOSTNAME.sh"¶java Main
            ¶for each in *.sh; do . "./$each"; done¶java Main
            tool=true; for i in 1 2; do¶$tool x; tool=touch; done¶java Main
            tool=touch; f() { local tool=true; }; f¶$tool x¶java Main
            tool=touch; (tool=true)¶$tool x¶java Main
            hash touch || touch() { :; }¶touch x¶java Main
            (exit)¶touch x¶java Main
            ¶f() { f; }¶f¶java Main
            ¶while true; do java Main; done
            ¶java Main | cat
            ¶java Main 2>&1
            ¶java Main < /dev/null
            ¶java Main 2> >(tee log)
            ¶java Main &¶wait
            ¶echo starting¶java Main
            java Main¶mkdir -p done
            "$(dirname "$0")/start.sh" Main¶rm -f node.pid
            exec 2> log; java Main¶echo ended >&2
            ¶"$(dirname "$0")/prepare.py"¶java Main
            ¶git pull¶java Main
            ¶git -c core.pager=x rev-parse HEAD¶java Main
            ¶sed -i s/a/b/ f¶java Main
            ¶sed s/a/b/ f -i¶java Main
            ¶x=$(sed 's/a/b/w copy' f)¶java Main
            ¶x=$(sed -e s/a/b/ -e 'w copy' f)¶java Main
            ¶x=$(sed 's/a/b/;w copy' f)¶java Main
            ¶x=$(sed s/a/b/ge f)¶java Main
            ¶ulimit -n 64¶java Main
            ¶umask 077¶java Main
            ¶(( $(touch x) > 1 ))¶java Main
            ¶(( n = 1 ))¶java Main
            ¶x=$(< "$(touch x)")¶java Main
            ¶java Main "$EPOCHSECONDS"
            ¶java -Dshard=$((RANDOM % 2)) Main
            ¶java Main $(printf '%(%s)T')
            ¶java Main $(echo $RANDOM | cut -c1)
            now=${EPOCHREALTIME%.*}; id=n$now¶java Main $id
            ¶if [ $RANDOM -gt 9 ]; then mode=a; fi¶java Main $mode
            for each in tools; do PATH=$each:$PATH; done¶source setup.sh¶java Main
            """;

    @TempDir Path folder;

    private final Map<String, String> environment =
            new HashMap<>(Map.of("PATH", Shell.path(), "JAVA_HOME", System.getProperty("java.home")));

    static Stream<String> admitted() {
        return ADMITTED.lines();
    }

    static Stream<String> refused() {
        return REFUSED.lines();
    }

    @BeforeEach
    void writeOtherScripts() throws IOException {
        Files.createDirectory(folder.resolve(".git"));
        Files.writeString(folder.resolve("settings.sh"), "VM=java\n");
        Files.writeString(folder.resolve("prepare.py"), "#!/usr/bin/env python3\n");
        Shell.program(folder.resolve("start.sh"), "exec java \"$@\"");
    }

    private StartScriptReader.Result read(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("run.sh"), script.replace('¶', '\n'));
        return StartScriptReader.read(List.of(file.toString()), folder.getRoot(), environment, LaunchSpec.DISK);
    }

    private void assertRefused(String script, String place) throws IOException {
        String reason = assertInstanceOf(Refused.class, read(script), script).reason();
        assertTrue(reason.startsWith(place + " ("), reason);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("admitted")
    void theseOnlyStartJava(String script) throws IOException {
        StartScriptReader.Result result = read(script);
        assertEquals(
                script.contains("2>>"),
                assertInstanceOf(OnlyStartsJava.class, result, result::toString).mayRedirectStderr());
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("refused")
    void anythingElseIsRefusedWithItsLine(String script) throws IOException {
        assertRefused(script, "run.sh:2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"./java", ". ./java", "source java", "bash java", "PATH=$PWD:$PATH"})
    void anotherScriptIsReadToo(String call) throws IOException {
        Shell.program(folder.resolve("java"), "touch x");
        assertRefused("cd \"$(dirname \"$0\")\"¶" + call + "¶java Main", "java:2");
    }

    @Test
    void onlyBashReadsTheFileOfBashEnv() throws IOException {
        environment.putAll(Map.of("HOME", folder.toString(), "BASH_ENV", "$HOME/first"));
        assertInstanceOf(OnlyStartsJava.class, read("#!/bin/bash¶java Main"));
        Files.writeString(folder.resolve("first"), "VM=java\n");
        assertInstanceOf(OnlyStartsJava.class, read("#!/usr/bin/env bash¶$VM Main"));
        Files.writeString(folder.resolve("first"), "touch x\n");
        assertInstanceOf(OnlyStartsJava.class, read("#!/bin/sh¶java Main"));
        assertRefused("#!/bin/bash¶java Main", "first:1");
        assertRefused("#!/bin/sh¶bash \"$HOME/start.sh\" Main", "first:1");
    }

    /** Whatever a typing error makes of a script, the reader ends, and without an exception. */
    @Tag("slow")
    @Test
    void aDamagedScriptIsAdmittedOnlyIfItStillStartsJava() throws IOException {
        Random random = new Random(1);
        String symbols = "\"'`$(){}[]<>|&;#\\ ¶";
        for (String script : admitted().toList()) {
            for (int i = 0; i < 20; i++) {
                int at = random.nextInt(script.length());
                String damaged =
                        script.substring(0, at)
                                + symbols.charAt(random.nextInt(symbols.length()))
                                + (random.nextBoolean() ? script.substring(at + 1) : "");
                assertTrue(read(damaged) instanceof Refused || damaged.matches("(?s).*(java|\\.sh).*"), damaged);
            }
        }
    }
}

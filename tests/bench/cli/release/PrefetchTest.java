import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.release.Prefetch;
import bench.engine.jepsen.RealMaelstrom;
import bench.program.Builder;
import bench.program.Cache;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code prefetch} prepares a machine for work offline, and tells whether it is ready for a workshop. */
class PrefetchTest {

    @Test
    void prefetchChecksTheMachineWithARealTest(@TempDir Path folder) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Builder builder =
                new Builder(
                        Contexts.printingTo(out, Contexts.in(folder)),
                        Contexts.cache(folder.resolve("cache")),
                        Shell.home().resolve("lib/bin/jbang"));
        assertEquals(Status.VALID, new Prefetch(builder).check());
        assertTrue(out.toString().contains("is ready"), out.toString());
        assertTrue(Files.notExists(folder.resolve("store")));
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void itGoesOnAfterABrokenScriptAndLeavesUpstreamMaelstromOut(@TempDir Path temporary) throws Exception {
        Path folder = temporary.toRealPath();
        Path home = Files.createDirectories(folder.resolve("home/tests")).getParent();
        Path broken = Files.writeString(home.resolve("a_broken.java"), "//SOURCES nowhere.java\nvoid main() {}");
        Path script = Files.writeString(home.resolve("hello.java"), "void main() { IO.println(\"hello\"); }");
        Files.copy(script, home.resolve("tests/AllTests.java"));
        Path failingGo = Shell.program(folder.resolve("bin/go"), "exit 1"); // a real one would take half a minute
        Context withoutGo = Contexts.withHome(home).with("PATH", failingGo.getParent() + ":" + Shell.path());
        Cache cache = Contexts.cache(folder.resolve("cache"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Builder online = new Builder(Contexts.printingTo(out, withoutGo), cache, Shell.home().resolve("lib/bin/jbang"));

        assertEquals(List.of(broken), new Prefetch(online).run());
        String printed = out.toString();
        assertTrue(printed.matches("(?s).*nowhere.java.*: a_broken.java [^\n]*ready.\\R"), printed);
        assertTrue(printed.matches("(?s).*cannot .*patched runtime.*Races .*"), printed);
        assertEquals(Optional.empty(), RealMaelstrom.inCache(cache));

        Builder offline = new Builder(Contexts.in(home), cache, Path.of("/nowhere/jbang"));
        assertEquals("hello\n", Shell.in(folder).run("", offline.launcher(offline.build(script))).out());
    }
}

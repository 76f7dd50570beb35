import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.explain.Explanations;
import bench.report.html.Headline;
import bench.run.storage.Store.StoredCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A command that a report offers works when somebody pastes it into a shell, in the folder of the run. */
@Tag("real")
class SuggestedCommandsTest {

    @TempDir private Path here;
    private Path folder;

    @BeforeEach
    void aRun() throws IOException {
        folder = Files.createDirectories(here.resolve("store/broadcast/20260101T000000.000"));
        ReportSample.write(folder, "7");
        Path maelstrom = Files.writeString(here.resolve("maelstrom"), "#!/bin/sh\nprintf '%s\\0' \"$@\"\n");
        maelstrom.toFile().setExecutable(true);
    }

    private List<String> commands(String engine, List<String> words, Headline run) throws IOException {
        Optional<StoredCommand> command = Optional.of(new StoredCommand(engine, words));
        Headline headline = new Headline(run.workload(), command, run.results(), run.findings());
        String page = Files.readString(ReportSample.page(headline, folder));
        int from = page.indexOf("id=\"head\">") + "id=\"head\">".length();
        JsonNode head = JsonMapper.shared().readTree(page.substring(from, page.indexOf("</script>", from)));
        return head.path("steps").valueStream().map(step -> step.path("command").asString()).toList();
    }

    /** What the command gets that somebody has pasted. */
    private List<String> pasted(String command) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).directory(here.toFile());
        shell.environment().merge("PATH", here + ":", (path, first) -> first + path);
        Process process = shell.start();
        String words = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), command);
        return List.of(words.split("\0"));
    }

    @Test
    void aFileWithAnyNameIsFoundAgain() throws IOException, InterruptedException {
        for (String name :
                List.of(
                        "node.py",
                        "nodes/my node.py",
                        "it's.py",
                        "-x.py",
                        "~.py",
                        "$(exit 3)",
                        "a\"b`c.py",
                        "\u202eyp.py",
                        "two\nlines")) {
            Path file = here.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "");
            String command =
                    commands("live", List.of("test", "-w", "echo", "--bin", file.toString()), ReportSample.run("lost"))
                            .getLast();
            List<String> words = pasted(command);
            assertEquals(List.of("test", "--engine", "live", "-w", "echo", "--bin"), words.subList(0, 6));
            assertEquals(file, here.resolve(words.getLast()).normalize(), command);
        }
    }

    @Test
    void aCommandStaysOneWordAndTheNodesOwnFilesStayWhole() throws IOException, InterruptedException {
        String command =
                commands(
                                "live",
                                List.of(
                                        "test",
                                        "--bin",
                                        "/usr/bin/python3 " + here + "/node.py",
                                        "--",
                                        "--data",
                                        here + "/my data"),
                                ReportSample.run("lost"))
                        .getLast();
        assertEquals(
                List.of(
                        "test",
                        "--engine",
                        "live",
                        "--bin",
                        "/usr/bin/python3 ./node.py",
                        "--",
                        "--data",
                        here + "/my data"),
                pasted(command));
    }

    @Test
    void aGoPackageStaysAPath() throws IOException, InterruptedException {
        String command =
                commands("sim", List.of("test", "--bin", "go run -race " + here + "/cmd/kv"), ReportSample.run("lost"))
                        .getLast();
        assertEquals("go run -race ./cmd/kv", pasted(command).getLast());
    }

    @Test
    void whatLiesInTheHomeOfTheUserDoesNotNameThem() throws IOException, InterruptedException {
        String home = System.getProperty("user.home");
        String command =
                commands("live", List.of("test", "--bin", home + "/some where/node.py"), ReportSample.run("lost"))
                        .getLast();
        assertEquals("maelstrom test --engine live --bin ~/'some where/node.py'", command);
    }

    @Test
    void onlyWhatHelpsIsOffered() throws IOException {
        List<String> test = List.of("test", "--seed", "3", "--bin", here + "/node.py");
        String again = "maelstrom test --engine sim --seed 3 --bin node.py";
        assertEquals(
                List.of("maelstrom hint", "maelstrom why --seed 3 --bin node.py", again),
                commands("sim", test, ReportSample.run("lost")));
        EdnMap tooMany = new EdnMap(Keyword.map("valid?", false, "limits", Keyword.map("valid?", false)));
        assertEquals(
                List.of("maelstrom hint", again),
                commands("sim", test, new Headline("broadcast", Optional.empty(), tooMany, Explanations.NONE)));
        assertEquals(
                List.of(again),
                commands(
                        "sim",
                        test,
                        new Headline(
                                "broadcast", Optional.empty(), EdnMap.NONE.with("valid?", true), Explanations.NONE)));
        Files.copy(
                StoredFiles.path("runs/unversioned/broadcast/20261218T182506.049/why.json"),
                folder.resolve("why.json"));
        assertEquals(
                List.of("maelstrom hint", again), commands("sim", test, ReportSample.run("lost")), "why has answered");
    }
}

import module java.base;

// Takes the workshop with an unpacked release or a clone, on any system and with only a JDK:
//
//     java tests/tools/Workshop.java FOLDER
//
// It prints a checksum of each level's history. These must be the same on all systems. A host can use this to check an
// untried kind of machine, such as Windows, before a workshop.

static final Map<String, String> LEVELS =
        new TreeMap<>(
                Map.of(
                        "1",
                        "echo.java",
                        "2",
                        "unique_ids.java",
                        "3a 3b 3c 3d 3e",
                        "broadcast.java",
                        "4",
                        "counter.java",
                        "5a 5b 5c",
                        "kafka.java",
                        "6a 6b 6c",
                        "txn.java"));

Path home;
Path folder;

void main(String[] args) throws IOException, InterruptedException {
    home = Path.of(args[0]).toAbsolutePath();
    folder = Files.createDirectory(Files.createTempDirectory("workshop").resolve("meine Übung"));
    run(0, "ready", "init", ".");
    watch();
    run(1, "Report: ", "junit", "tests/BroadcastTest.java");
    run(1, "dropped", "challenge", "3c", home.resolve("lib/examples/flooding.java").toString());
    run(1, "continuations fail", "why");
    run(0, "report.html", "report");
    for (Map.Entry<String, String> levels : LEVELS.entrySet()) {
        String script = levels.getValue();
        Files.write(folder.resolve(script), Files.readAllBytes(home.resolve(script)));
        for (String level : levels.getKey().split(" ")) {
            String store =
                    run(0, "is passed", "challenge", level, script, "--search-seed", "1", "--engine", "sim")
                            .lines()
                            .filter(line -> line.startsWith("Results "))
                            .toList()
                            .getLast()
                            .split(" +", 2)[1];
            IO.println(
                    "history of %s: %08x"
                            .formatted(
                                    level,
                                    Files.readAllLines(folder.resolve(store).resolve("history.edn")).hashCode()));
        }
    }
    run(0, "echo", "soak", "1", "--runs", "10");
    run(0, "1 passed", "junit", "tests/BroadcastTest.java");
    run(
            0,
            "Engine: live",
            "test",
            "-w",
            "broadcast",
            "--bin",
            "jbang ." + File.separator + "broadcast.java",
            "--engine",
            "live",
            "--node-count",
            "2",
            "--time-limit",
            "3");
    IO.println("All phases have passed, in " + folder);
}

void watch() throws IOException, InterruptedException {
    Process watch = start("watch");
    CompletableFuture.delayedExecutor(3, TimeUnit.MINUTES)
            .execute(() -> { // ends await if its text never comes
                watch.descendants().forEach(ProcessHandle::destroy);
                watch.destroy();
            });
    String correct = Files.readString(home.resolve("echo.java"));
    await(watch, "is not started");
    Files.writeString(folder.resolve("echo.java"), correct.replace("request.echo()", "7"));
    await(watch, "got 7 back");
    await(watch, "does not pass");
    Files.writeString(folder.resolve("echo.java"), correct);
    await(watch, "Level 1 is passed");
    watch.outputWriter().append('q').flush();
    finish(watch, 0, "");
}

void await(Process process, String text) {
    if (process.inputReader(StandardCharsets.UTF_8).lines().noneMatch(line -> line.contains(text))) {
        throw new AssertionError("the command ended before it printed: " + text);
    }
}

String run(int status, String text, String... arguments) throws IOException, InterruptedException {
    return finish(start(arguments), status, text);
}

Process start(String... arguments) throws IOException {
    IO.println("maelstrom " + String.join(" ", arguments));
    String launcher = "maelstrom" + (File.separatorChar == '/' ? "" : ".cmd");
    ProcessBuilder builder = new ProcessBuilder(home.resolve("lib/bin").resolve(launcher).toString());
    builder.command().addAll(List.of(arguments));
    return builder.directory(folder.toFile()).redirectErrorStream(true).start();
}

String finish(Process process, int status, String text) throws InterruptedException {
    String output = process.inputReader(StandardCharsets.UTF_8).lines().collect(Collectors.joining("\n"));
    if (process.waitFor() != status || !output.contains(text)) {
        throw new AssertionError(
                "expected status %d and \"%s\", but got %d:%n%s".formatted(status, text, process.exitValue(), output));
    }
    return output;
}

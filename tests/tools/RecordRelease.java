// Records what programs can read from the commands of tests/compatibility/commands.txt, as a commit of this repository
// runs them. The record goes to tests/compatibility/records/COMMIT.txt, where ReleasedCommandsTest finds it.
//
//     lib/bin/jbang tests/tools/Run.java RecordRelease COMMIT
//
// To record a new release:
//
// 1. Add its commit to tests/support/Releases.java.
// 2. Put the scripts that it changed, and its new public signatures, into tests/released/COMMIT.
// 3. Run this tool. It builds that commit, and stores the results that differ from the release before.
//
// Commands that the record already has are not run again, so after a change to the nodes or to what is observed, delete
// all records and make each again. It needs git, Linux and a C compiler.

import bench.base.Context;
import bench.base.io.TemporaryFolder;
import tools.jackson.databind.JsonNode;

void main(String... args) throws IOException {
    List<ReleaseRecord> records = ReleaseRecord.all();
    List<String> commits = records.stream().map(ReleaseRecord::commit).toList();
    if (args.length != 1 || !commits.contains(args[0])) {
        System.err.println("Name one of the releases " + String.join(", ", commits));
        System.exit(2);
    }
    int index = commits.indexOf(args[0]);
    records.set(index, complete(records.get(index)));
    RecordFiles.KEPT.write(records);
}

ReleaseRecord complete(ReleaseRecord known) throws IOException {
    List<TableRow> commands =
            TableRow.allCommands().stream()
                    .filter(command -> command.simVersion() <= known.release().simVersion())
                    .toList();
    SequencedMap<String, JsonNode> observations = new LinkedHashMap<>();
    try (TemporaryFolder checkout = TemporaryFolder.create("checkout-");
            TemporaryFolder work = TemporaryFolder.create("record-")) {
        Path home = checkout.path();
        succeed(Shell.in(Shell.home()), "git", "archive", "--output", home.resolve("files.tar"), known.commit());
        succeed(Shell.in(home), "tar", "-xf", "files.tar");
        succeed(Shell.in(home), home.resolve("lib/bin/maelstrom"), "version"); // builds the bench
        CommandSandbox sandbox = new CommandSandbox(work.path(), home, (shell, words) -> maelstrom(home, shell, words));
        for (TableRow command : commands) {
            JsonNode seen = known.observations().get(command.toString());
            if (seen == null) {
                seen = sandbox.observe(command);
                IO.println("status " + seen.get("status") + ": " + command);
            }
            observations.put(command.toString(), seen);
        }
    }
    return new ReleaseRecord(known.release(), observations);
}

/** On several processors, --seeds may run beyond the first failure. A command in the tests' JVM sees only one, too. */
Shell.Result maelstrom(Path home, Shell shell, String... arguments) {
    boolean isSweep = List.of(arguments).contains("--seeds");
    return shell.with(Context.JAVA_OPTIONS, isSweep ? "-XX:ActiveProcessorCount=1" : "")
            .run("", Stream.concat(Stream.of(home.resolve("lib/bin/maelstrom")), Stream.of(arguments)).toArray());
}

void succeed(Shell shell, Object... command) throws IOException {
    Shell.Result result = shell.run("", command);
    if (result.status() != 0) {
        throw new IOException(List.of(command) + " has failed: " + result.err());
    }
}

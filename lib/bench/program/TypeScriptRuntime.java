package bench.program;

import module java.base;
import bench.base.Context;

/** The runtimes for TypeScript, and the files that mark a project for each. Earlier ones are preferred. */
enum TypeScriptRuntime {
    BUN("bun run", "bun.lock", "bun.lockb", "bunfig.toml"),
    NODE("npx tsx", "package.json"),
    DENO("deno run --allow-all", "deno.json", "deno.jsonc", "deno.lock");

    private final String command;
    private final List<String> manifests;

    TypeScriptRuntime(String command, String... manifests) {
        this.command = command;
        this.manifests = List.of(manifests);
    }

    /**
     * The command that runs a source file. The nearest folder with a manifest decides, and the default is Node.js. If
     * that folder suits several runtimes, one that is installed comes first.
     */
    static String commandFor(Path source, Context context) {
        return Stream.iterate(source.getParent(), Objects::nonNull, Path::getParent)
                .flatMap(folder ->
                        Stream.of(values())
                                .filter(runtime -> runtime.isUsedIn(folder))
                                .sorted(Comparator.comparing(runtime -> runtime.isMissing(context))))
                .findFirst()
                .orElse(NODE)
                .command;
    }

    private boolean isMissing(Context context) {
        return context.onPath(command.split(" ")[0]).isEmpty();
    }

    private boolean isUsedIn(Path folder) {
        return manifests.stream().map(folder::resolve).anyMatch(Files::exists);
    }
}

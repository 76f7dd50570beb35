package bench.program;

import module java.base;

/** The runtimes for TypeScript, and the files that mark a project for each. In one folder, the first one wins. */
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

    /** The command that runs a source file. The nearest manifest decides, and the default is Node.js. */
    static String commandFor(Path source) {
        return Stream.iterate(source.getParent(), Objects::nonNull, Path::getParent)
                .flatMap(folder -> Stream.of(values()).filter(runtime -> runtime.isUsedIn(folder)))
                .findFirst().orElse(NODE).command;
    }

    private boolean isUsedIn(Path folder) {
        return manifests.stream().map(folder::resolve).anyMatch(Files::exists);
    }
}

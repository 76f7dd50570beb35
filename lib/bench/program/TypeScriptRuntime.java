package bench.program;

import module java.base;
import bench.base.Context;

/** The runtimes that can run a TypeScript file, in order of preference. */
enum TypeScriptRuntime {
    BUN("bun run", "bun.lock", "bun.lockb", "bunfig.toml"),
    NODE("npx tsx", "package.json"),
    DENO("deno run --allow-all", "deno.json", "deno.jsonc", "deno.lock");

    /** The command to which the source file is appended. */
    private final String command;

    /** Any of these files marks its folder as a project for this runtime. */
    private final List<String> manifests;

    TypeScriptRuntime(String command, String... manifests) {
        this.command = command;
        this.manifests = List.of(manifests);
    }

    /** Returns the command that runs a source file. The nearest project folder decides; the default is Node.js. */
    static String commandFor(Path source, Context context) {
        for (Path folder = source.getParent(); folder != null; folder = folder.getParent()) {
            Optional<TypeScriptRuntime> runtime = forProject(folder, context);
            if (runtime.isPresent()) {
                return runtime.get().command;
            }
        }
        return NODE.command;
    }

    /** Returns the runtime that has a manifest in this folder. If several do, an installed runtime is preferred. */
    private static Optional<TypeScriptRuntime> forProject(Path folder, Context context) {
        List<TypeScriptRuntime> suitable = Stream.of(values()).filter(runtime -> runtime.isUsedIn(folder)).toList();
        for (TypeScriptRuntime runtime : suitable) {
            if (runtime.isInstalled(context)) {
                return Optional.of(runtime);
            }
        }
        return suitable.stream().findFirst();
    }

    private boolean isUsedIn(Path folder) {
        return manifests.stream().map(folder::resolve).anyMatch(Files::exists);
    }

    private boolean isInstalled(Context context) {
        String executable = command.split(" ")[0];
        return context.onPath(executable).isPresent();
    }
}

package bench.program.discover;

import module java.base;
import bench.base.io.LenientText;
import bench.program.discover.FoundProgram.Kind;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.toml.TomlMapper;

/** Reads the named programs that a project declares in its {@code package.json} or {@code pyproject.toml}. */
final class ManifestEntryPoints {

    /** Matches an npm script that starts a JavaScript runtime, unless the script also mentions Maelstrom. */
    private static final Pattern NPM_SCRIPT_OF_PROGRAM =
            Pattern.compile("(node|npx|tsx|ts-node|bun|deno)\\s(?!.*\\bmaelstrom\\b).*");

    /** The tables of {@code pyproject.toml} that name programs, as JSON pointers. */
    private static final List<String> ENTRY_POINT_TABLES = List.of("/project/scripts", "/tool/poetry/scripts");

    /** Matches an entry point such as {@code nodes.echo:main}. */
    private static final Pattern PYTHON_ENTRY_POINT = Pattern.compile("(?<module>[\\w.]+):(?<function>[\\w.]+)");

    private ManifestEntryPoints() {}

    /** Returns the programs that a file declares, or none if the file is not such a manifest or cannot be read. */
    static List<FoundProgram> of(Path file) {
        try {
            return switch (file.getFileName().toString()) {
                case "package.json" -> ofPackageJson(file);
                case "pyproject.toml" -> ofPyproject(file);
                default -> List.of();
            };
        } catch (IOException | JacksonException | LenientText.Unreadable e) {
            return List.of(); // the programs' files may still be found without the manifest
        }
    }

    private static List<FoundProgram> ofPackageJson(Path manifest) throws IOException {
        JsonNode project = JsonMapper.shared().readTree(LenientText.readUtf8(manifest));
        Path folder = manifest.getParent();
        List<FoundProgram> programs = new ArrayList<>();

        // "bin" is either one file, which takes the name of the package, or an object that maps names to files.
        JsonNode bin = project.path("bin");
        if (bin.isString()) {
            programs.add(nodeJsProgram(project.path("name").asString(""), folder.resolve(bin.asString())));
        }
        for (Map.Entry<String, JsonNode> entry : bin.properties()) {
            programs.add(nodeJsProgram(entry.getKey(), folder.resolve(entry.getValue().asString(""))));
        }

        for (Map.Entry<String, JsonNode> script : project.path("scripts").properties()) {
            if (NPM_SCRIPT_OF_PROGRAM.matcher(script.getValue().asString("")).matches()) {
                List<String> command = List.of("npm", "--prefix", folder.toString(), "run", script.getKey());
                programs.add(new FoundProgram(script.getKey(), manifest, command, Kind.SCRIPT_OR_MODULE));
            }
        }
        return programs.stream().filter(program -> Files.isRegularFile(program.file())).toList();
    }

    private static FoundProgram nodeJsProgram(String name, Path file) {
        Path normalized = file.normalize();
        return new FoundProgram(name, normalized, List.of("node", normalized.toString()), Kind.ENTRY_POINT);
    }

    private static List<FoundProgram> ofPyproject(Path manifest) throws IOException {
        JsonNode project = TomlMapper.shared().readTree(LenientText.readUtf8(manifest));
        List<FoundProgram> programs = new ArrayList<>();
        for (String table : ENTRY_POINT_TABLES) {
            for (Map.Entry<String, JsonNode> script : project.at(table).properties()) {
                Matcher entryPoint = PYTHON_ENTRY_POINT.matcher(script.getValue().asString(""));
                if (entryPoint.matches()) {
                    programs.add(pythonProgram(script.getKey(), manifest, entryPoint));
                }
            }
        }
        return programs;
    }

    /** Returns a program that calls an entry point's function. Its module lies beside the manifest, or in src. */
    private static FoundProgram pythonProgram(String name, Path manifest, MatchResult entryPoint) {
        String module = entryPoint.group("module");
        String function = entryPoint.group("function");
        String importedName = function.replaceFirst("\\..*", ""); // for Node.main, this is Node

        String extendPath = "sys.path[:0] = [\"%1$s\", \"%1$s/src\"]".formatted(manifest.getParent());
        String code = "import sys; %s; from %s import %s; sys.exit(%s())";
        List<String> command = List.of("python3", "-c", code.formatted(extendPath, module, importedName, function));

        Path source = moduleFile(manifest, module).orElse(manifest);
        return new FoundProgram(name, manifest, command, Kind.ENTRY_POINT, source);
    }

    private static Optional<Path> moduleFile(Path manifest, String module) {
        String name = module.replace('.', '/') + ".py";
        return Stream.of(name, "src/" + name).map(manifest::resolveSibling).filter(Files::exists).findFirst();
    }
}

package bench.program.discover;

import module java.base;
import bench.base.io.LenientText;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the programs to which a project gives names: in {@code package.json}, and in {@code pyproject.toml}. */
final class ManifestEntryPoints {

    /** A script of npm that runs a program, and neither builds nor tests one. */
    private static final Pattern RUNS = Pattern.compile("(node|npx|tsx|ts-node|bun|deno)\\s(?!.*\\bmaelstrom\\b).*");

    private static final Pattern SECTION = Pattern.compile("\\s*\\[(.*?)]\\s*(?:#.*)?");
    private static final Set<String> SECTIONS = Set.of("project.scripts", "tool.poetry.scripts");
    private static final Pattern FUNCTION =
            Pattern.compile("\\s*[\"']?([\\w.-]+)[\"']?\\s*=\\s*[\"']([\\w.]+):([\\w.]+)[\"']\\s*(?:#.*)?");

    private ManifestEntryPoints() {}

    /** Those in a file; none if it is another one, or cannot be read. */
    static List<Found> of(Path file) {
        try {
            return switch (file.getFileName().toString()) {
                case "package.json" -> ofNpm(file);
                case "pyproject.toml" -> ofPython(file);
                default -> List.of();
            };
        } catch (IOException | JacksonException | LenientText.Unreadable e) {
            return List.of(); // the programs themselves may be found without it
        }
    }

    private static List<Found> ofNpm(Path file) throws IOException {
        JsonNode project = JsonMapper.shared().readTree(LenientText.read(file));
        Path folder = file.getParent();
        List<Found> found = new ArrayList<>();
        JsonNode bin = project.path("bin");
        if (bin.isString()) {
            found.add(ofNode(project.path("name").asString(""), folder.resolve(bin.asString())));
        }
        bin.properties()
                .forEach(each -> found.add(ofNode(each.getKey(), folder.resolve(each.getValue().asString("")))));
        project.path("scripts").properties().stream()
                .filter(script -> RUNS.matcher(script.getValue().asString("")).matches())
                .forEach(script ->
                        found.add(
                                new Found(
                                        script.getKey(),
                                        file,
                                        List.of("npm", "--prefix", folder.toString(), "run", script.getKey()),
                                        Sign.SOURCE)));
        return found.stream().filter(program -> Files.isRegularFile(program.file())).toList();
    }

    private static Found ofNode(String name, Path file) {
        return new Found(name, file.normalize(), List.of("node", file.normalize().toString()), Sign.CERTAIN);
    }

    /** An entry point is a function in a module, which lies beside the file or in {@code src}. */
    private static List<Found> ofPython(Path file) throws IOException {
        String folders = "sys.path[:0] = [\"%1$s\", \"%1$s/src\"]".formatted(file.getParent());
        List<Found> found = new ArrayList<>();
        String section = "";
        for (String line : LenientText.read(file).lines().toList()) {
            Matcher begin = SECTION.matcher(line);
            Matcher function = FUNCTION.matcher(line);
            if (begin.matches()) {
                section = begin.group(1).strip();
            } else if (SECTIONS.contains(section) && function.matches()) {
                String name = function.group(3).replaceFirst("\\..*", "");
                found.add(
                        new Found(
                                function.group(1),
                                file,
                                List.of(
                                        "python3",
                                        "-c",
                                        "import sys; %s; from %s import %s; sys.exit(%s())"
                                                .formatted(folders, function.group(2), name, function.group(3))),
                                Sign.CERTAIN,
                                moduleFile(file, function.group(2)).orElse(file)));
            }
        }
        return found;
    }

    private static Optional<Path> moduleFile(Path manifest, String module) {
        String name = module.replace('.', '/') + ".py";
        return Stream.of(name, "src/" + name).map(manifest::resolveSibling).filter(Files::exists).findFirst();
    }
}

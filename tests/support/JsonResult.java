import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The result of a command with {@code --json}, for assertions that do not depend on the wording of its output. */
record JsonResult(Shell.Result output, JsonNode json) {

    static JsonResult run(Path folder, String... arguments) {
        return run(Shell.in(folder), arguments);
    }

    static JsonResult run(Shell shell, String... arguments) {
        return of(withJson -> MaelstromCommand.run(shell, withJson), arguments);
    }

    /** Adds {@code --json} to the arguments, and gives them to a function that runs {@code maelstrom}. */
    static JsonResult of(Function<String[], Shell.Result> maelstrom, String... arguments) {
        try {
            Path file = Files.createTempFile("result", ".json");
            try {
                List<String> all = new ArrayList<>(List.of(arguments));
                all.addAll(all.contains("--") ? all.indexOf("--") : all.size(), List.of("--json", file.toString()));
                Shell.Result output = maelstrom.apply(all.toArray(String[]::new));
                return new JsonResult(output, JsonMapper.shared().readTree(file));
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int status() {
        return output.status();
    }

    String engine() {
        return json.required("engine").asString();
    }

    /** The codes of all findings, in their order. */
    List<String> codes() {
        return json.required("findings").valueStream().map(finding -> finding.get("code").asString()).toList();
    }

    /** The first finding with this code. Fails the test if there is none. */
    JsonNode finding(String code) {
        if (!codes().contains(code)) {
            throw new AssertionError("There is no finding " + code + " in " + this);
        }
        return json.get("findings").get(codes().indexOf(code));
    }

    @Override
    public String toString() {
        return (json.has("findings") ? codes() : "no JSON") + " " + output;
    }
}

package bench.program.go;

import module java.base;
import bench.base.io.AtomicFile;
import com.fasterxml.jackson.annotation.JsonProperty;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of a JSON file for {@code go build -overlay}, which makes Go read other files in place of some sources.
 * With it, the bench adds and changes code without touching the user's folder or Go's installation.
 *
 * @param replace maps the path that Go sees to the file that it reads
 */
public record GoOverlay(@JsonProperty("Replace") Map<String, String> replace) {

    public GoOverlay {
        replace = Objects.requireNonNullElse(replace, Map.of()); // an overlay file may lack the field
    }

    /** Writes each text into a file in the folder, and returns the overlay that puts these files at the given paths. */
    public static GoOverlay ofTexts(Map<Path, String> texts, Path folder) throws IOException {
        Map<String, String> replace = new TreeMap<>();
        for (Map.Entry<Path, String> text : new TreeMap<>(texts).entrySet()) {
            Path copy = folder.resolve(replace.size() + "-" + text.getKey().getFileName());
            replace.put(text.getKey().toString(), Files.writeString(copy, text.getValue()).toString());
        }
        return new GoOverlay(replace);
    }

    public static GoOverlay read(Path file) {
        return JsonMapper.shared().readValue(file, GoOverlay.class);
    }

    /** Returns an overlay with the replacements of both. If both replace the same file, the other one wins. */
    public GoOverlay with(GoOverlay other) {
        Map<String, String> merged = new TreeMap<>(replace);
        merged.putAll(other.replace);
        return new GoOverlay(merged);
    }

    /** Writes the overlay to a file, and returns that file. A build that is reading it sees no partial content. */
    public Path writeTo(Path file) throws IOException {
        AtomicFile.write(file, JsonMapper.shared().writeValueAsString(this));
        return file;
    }
}

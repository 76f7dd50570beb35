package bench.report.html;

import module java.base;
import bench.base.io.AtomicFile;
import bench.base.io.Resource;

/** Bundles a web page of the folder {@code page} with its styles, scripts and libraries, so that it is one file. */
public final class PageTemplate {

    private static final String SOURCES = "bench/report/html/page/";
    private static final String REPORT = "report.html";
    private static final Pattern STYLE = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");
    private static final Pattern SCRIPT = Pattern.compile("<script src=\"([^\"]+)\"></script>");

    private PageTemplate() {}

    /**
     * Returns the report page without a run. Assembling it takes a cold JVM 100 ms, too much for a run of 500 ms. So
     * the training run after a build stores it, and a package has it: those who use a package may not write into it.
     *
     * @param build the folder of the compiled bench, which keeps the template
     */
    static String ofReport(Optional<Path> build) throws IOException {
        if (build.isEmpty()) {
            return assemble(REPORT);
        }
        Path kept = build.get().resolve(REPORT);
        if (Files.notExists(kept) && Files.isWritable(build.get())) {
            storeIn(build.get());
        }
        return Files.isReadable(kept) ? Files.readString(kept) : assemble(REPORT);
    }

    /** Writes the report page without a run into the folder of a compiled bench. */
    public static void storeIn(Path build) throws IOException {
        AtomicFile.write(build.resolve(REPORT), assemble(REPORT));
    }

    /** Returns a page with its styles and scripts inside. */
    static String assemble(String page) {
        String html = Resource.text(SOURCES + page);
        html = STYLE.matcher(html).replaceAll(link -> inside("style", link.group(1)));
        return SCRIPT.matcher(html).replaceAll(link -> inside("script", link.group(1)));
    }

    private static String inside(String tag, String name) {
        String text = name.contains("/") ? library(name) : Resource.text(SOURCES + name);
        return Matcher.quoteReplacement("<" + tag + ">\n" + text + "\n</" + tag + ">");
    }

    /** A file of a library, by the WebJar's group and artifact, and its path there. Each copy needs the licence. */
    private static String library(String name) {
        String[] parts = name.split("/", 3);
        String version =
                Resource.text("META-INF/maven/" + parts[0] + "/" + parts[1] + "/pom.properties")
                        .lines()
                        .filter(line -> line.startsWith("version="))
                        .findFirst()
                        .orElseThrow()
                        .substring("version=".length());
        String folder = "META-INF/resources/webjars/" + parts[1] + "/" + version + "/";
        return "/*\n" + Resource.text(folder + "LICENSE").strip() + "\n*/\n" + Resource.text(folder + parts[2]);
    }
}

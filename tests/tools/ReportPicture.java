///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.55.0
//SOURCES ../support/Chromium.java
//SOURCES ../support/MissingTool.java

import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;

// Makes the pictures of reports in lib/docs: the README's lost value, and the guide's grid and hub.
// Run it from the repository's folder: lib/bin/jbang tests/tools/ReportPicture.java

static final Path HOME = Path.of("").toAbsolutePath();

/** The width of the guide's two pictures, which stand side by side. */
static final int CLUSTER_PIXELS = 720;

void main() throws Exception {
    ChromeDriver browser = Chromium.start();
    try {
        browser.manage().timeouts().implicitlyWait(Duration.ofSeconds(30));
        browser.executeCdpCommand("Emulation.setScrollbarsHidden", Map.of("hidden", true));

        // These are the commands that the README and the guide show.
        drawFailure(browser, report("3c", "flooding.java", "--seed", "4"), "report.png");
        drawCluster(browser, report("3d", "neighbours.java", "--seed", "1", "--topology", "grid"), "grid.png");
        drawCluster(browser, report("3d", "hub.java", "--seed", "1"), "hub.png");
    } finally {
        browser.quit();
    }
}

/** Tests an example on a level, and returns the address of the report. */
String report(String level, String example, String... options) throws IOException, InterruptedException {
    // The script is linked into the folder of the run, so that the picture shows no path of this machine.
    Path folder = Files.createTempDirectory("picture");
    Path script = Files.createSymbolicLink(folder.resolve(example), HOME.resolve("lib/examples").resolve(example));

    String maelstrom = HOME.resolve("lib/bin/maelstrom").toString();
    List<String> command = new ArrayList<>(List.of(maelstrom, "challenge", level, script.toString()));
    command.addAll(List.of(options));
    new ProcessBuilder(command).directory(folder.toFile()).inheritIO().start().waitFor();
    return folder.toRealPath().resolve("store/latest/report.html").toUri().toString();
}

void drawFailure(ChromeDriver browser, String report, String name) throws IOException {
    browser.get(report);
    browser.findElement(By.cssSelector("#sequence em.fault")).click(); // the dropped message
    int height = browser.findElement(By.id("first")).getLocation().getY();
    Object png = browser.executeCdpCommand("Page.captureScreenshot", Map.of("clip",
            Map.of("x", 0, "y", 0, "width", 1280, "height", height, "scale", 1))).get("data");
    save(name, Base64.getDecoder().decode((String) png));
}

void drawCluster(ChromeDriver browser, String report, String name) throws IOException {
    browser.executeCdpCommand("Emulation.setDeviceMetricsOverride",
            Map.of("width", CLUSTER_PIXELS, "height", 820, "deviceScaleFactor", 1, "mobile", false));
    browser.get(report);
    browser.findElement(By.cssSelector("#cluster .arrivals path")); // waits until the value is drawn
    browser.executeScript("byId('cluster').style.height = '600px'; page.player.picture.arrange(0)");
    save(name, browser.findElement(By.id("cluster")).getScreenshotAs(OutputType.BYTES));
}

void save(String name, byte[] png) throws IOException {
    Path picture = Path.of("lib/docs", name);
    Files.write(picture, png);
    IO.println(picture + ", " + png.length / 1000 + " kB");
}

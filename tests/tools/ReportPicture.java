///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.55.0
//SOURCES ../support/Chromium.java
//SOURCES ../support/MissingTool.java

import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;

// Makes the README's picture of a report, lib/docs/report.png: a broadcast that is sent once meets a partition.
// Run it from the repository's folder: lib/bin/jbang tests/tools/ReportPicture.java

static final Path PICTURE = Path.of("lib/docs/report.png");

/** The command that the README shows above the picture. */
static final List<String> RUN = List.of("challenge", "3c", "--seed", "4v6");

void main() throws Exception {
    Path home = Path.of("").toAbsolutePath();
    Path folder = Files.createTempDirectory("picture");
    List<String> command = new ArrayList<>(List.of(home.resolve("lib/bin/maelstrom").toString()));
    command.addAll(RUN);
    // In the folder of the run, so that the picture shows no path of this machine.
    Path script = Files.createSymbolicLink(folder.resolve("flooding.java"),
            home.resolve("lib/examples/flooding.java"));
    command.add(script.toString());
    new ProcessBuilder(command).directory(folder.toFile()).inheritIO().start().waitFor();
    ChromeDriver browser = Chromium.start();
    try {
        browser.manage().timeouts().implicitlyWait(Duration.ofSeconds(30));
        browser.executeCdpCommand("Emulation.setScrollbarsHidden", Map.of("hidden", true));
        browser.get(folder.toRealPath().resolve("store/latest/report.html").toUri().toString());
        browser.findElement(By.cssSelector("#sequence em.fault")).click(); // the dropped message
        int height = browser.findElement(By.id("first")).getLocation().getY();
        Object png = browser.executeCdpCommand("Page.captureScreenshot", Map.of("clip",
                Map.of("x", 0, "y", 0, "width", 1280, "height", height, "scale", 1))).get("data");
        Files.write(PICTURE, Base64.getDecoder().decode((String) png));
    } finally {
        browser.quit();
    }
    IO.println(PICTURE + ", " + Files.size(PICTURE) / 1000 + " kB");
}

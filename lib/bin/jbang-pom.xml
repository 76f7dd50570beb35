<!--
  With this file, lib/bin/jbang lets Maven download JBang. Maven downloads the dependencies of each plugin that it runs,
  so the help of a small plugin is enough. The usual dependency:get would first download over 200 files for itself.
  lib/bench/BenchLibraries.java uses it, too, with the bench's libraries in place of the dependency.
-->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>gossip-glomers</groupId>
  <artifactId>download-jbang</artifactId>
  <version>1</version>
  <build>
    <defaultGoal>org.apache.maven.plugins:maven-clean-plugin:help</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
        <dependencies>
          <dependency>
            <groupId>dev.jbang</groupId>
            <artifactId>jbang-cli</artifactId>
            <version>${jbang.version}</version>
            <classifier>all</classifier>
            <exclusions>
              <exclusion>
                <groupId>*</groupId>
                <artifactId>*</artifactId>
              </exclusion>
            </exclusions>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>

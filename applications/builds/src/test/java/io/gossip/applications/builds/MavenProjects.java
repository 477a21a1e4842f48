package io.gossip.applications.builds;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes a user's POM for each combination of starters, and asks Maven for their class paths, all in one build. */
final class MavenProjects {

    private MavenProjects() {}

    static Map<Set<Starter>, List<String>> withGossip(List<Set<Starter>> combinations)
            throws IOException, InterruptedException {
        return resolve(combinations, """
                <dependency>
                  <groupId>io.gossip</groupId><artifactId>gossip-spring-boot-starter</artifactId><version>%s</version>
                </dependency>
                """.formatted(ours("version")));
    }

    static List<String> withoutGossip(Set<Starter> combination) throws IOException, InterruptedException {
        return resolve(List.of(combination), "").get(combination);
    }

    private static Map<Set<Starter>, List<String>> resolve(List<Set<Starter>> combinations, String gossip)
            throws IOException, InterruptedException {
        Path root = Files.createTempDirectory(Path.of("target"), "projects");
        StringBuilder modules = new StringBuilder();
        for (int i = 0; i < combinations.size(); i++) {
            String starters =
                    combinations.get(i).stream().map(Starter::dependencies).collect(joining("\n"));
            write(root.resolve("application" + i), "", starters + gossip);
            modules.append("<module>application").append(i).append("</module>");
        }
        write(root, modules.toString(), "");
        Command.run(root, "mvn", "-B", "-q", "dependency:build-classpath", "-Dmdep.outputFile=classpath");

        Map<Set<Starter>, List<String>> classPaths = new LinkedHashMap<>();
        for (int i = 0; i < combinations.size(); i++) {
            String jars = Files.readString(root.resolve("application" + i).resolve("classpath"));
            classPaths.put(combinations.get(i), List.of(jars.split(File.pathSeparator, -1)));
        }
        return classPaths;
    }

    private static void write(Path folder, String modules, String dependencies) throws IOException {
        String boot = ours("spring-boot.version");
        String cloud = ours("spring-cloud.version");
        String pom = """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <parent>
                    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
                    <version>%s</version><relativePath/>
                  </parent>
                  <groupId>example</groupId><artifactId>%s</artifactId><packaging>pom</packaging>
                  <modules>%s</modules>
                  <dependencyManagement><dependencies><dependency>
                    <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-dependencies</artifactId>
                    <version>%s</version><type>pom</type><scope>import</scope>
                  </dependency></dependencies></dependencyManagement>
                  <dependencies>
                    <dependency>
                      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId>
                    </dependency>
                    %s
                  </dependencies>
                </project>
                """.formatted(boot, folder.getFileName(), modules, cloud, dependencies);
        Files.writeString(Files.createDirectories(folder).resolve("pom.xml"), pom);
    }

    private static String ours(String element) throws IOException {
        return Checkout.elements("pom.xml", element).get(0);
    }
}

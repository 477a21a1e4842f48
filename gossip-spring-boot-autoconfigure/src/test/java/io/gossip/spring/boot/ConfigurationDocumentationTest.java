package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The metadata for IDEs, from which the agent's {@code PropertiesReferenceTest} generates the list of properties. */
class ConfigurationDocumentationTest {

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    @Test
    void bothMetadataFilesAreInTheJar() {
        assertThat(getClass().getClassLoader().getResource(METADATA)).isNotNull();
        assertThat(getClass().getResource("/META-INF/spring-autoconfigure-metadata.properties"))
                .isNotNull();
    }

    @Test
    void everyPropertyHasADescriptionAndAType() throws IOException {
        for (JsonNode property : metadata().get("properties")) {
            String name = property.get("name").stringValue();
            assertThat(property.path("description").stringValue(""))
                    .as(name)
                    .isNotBlank()
                    .doesNotEndWith(".\n");
            assertThat(property.path("type").stringValue("")).as(name).isNotBlank();
        }
    }

    private static JsonNode metadata() throws IOException {
        try (InputStream json =
                ConfigurationDocumentationTest.class.getClassLoader().getResourceAsStream(METADATA)) {
            return JsonMapper.shared().readTree(json);
        }
    }
}

package io.gossip.agent.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.agent.internal.Http;
import io.gossip.spring.boot.internal.export.Exporters;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** What importers of all releases rely on. */
class ExportServletTest {

    private static final Map<String, List<Export.Entry>> SERVICES =
            Map.of("billing", List.of(new Export.Entry("a", "h", 80, false, Map.of())));
    private static final String JSON =
            "{\"billing\":[{\"id\":\"a\",\"host\":\"h\",\"port\":80,\"secure\":false,\"metadata\":{}}]}";

    private final ExportServlet servlet =
            new ExportServlet(List.of("sesame", "old"), new SimpleMeterRegistry().counter("refused"));

    @Test
    void aPartialExportHasNeitherTheStatusNorTheTagNorTheFieldOfAWholeOne() throws IOException {
        servlet.publish(new Export.View(SERVICES, true));
        MockHttpServletResponse whole = get("sesame", "");
        assertThat(whole.getStatus()).isEqualTo(200);
        assertThat(whole.getContentAsString()).isEqualTo("{\"services\":" + JSON + "}");

        servlet.publish(new Export.View(SERVICES, false));

        MockHttpServletResponse partial = get("sesame", whole.getHeader("ETag"));
        assertThat(partial.getStatus()).isEqualTo(503);
        assertThat(partial.getHeader("ETag")).isNull();
        assertThat(partial.getContentAsString()).isEqualTo("{\"live\":" + JSON + "}");
    }

    @Test
    void bothPasswordsOfAChangeAreAcceptedAndNoOther() throws IOException {
        servlet.publish(new Export.View(SERVICES, true));

        assertThat(get("sesame", "").getStatus()).isEqualTo(200);
        assertThat(get("old", "").getStatus()).isEqualTo(200);
        assertThat(get("sesame,old", "").getStatus()).isEqualTo(401);
        assertThat(get("", "").getStatus()).isEqualTo(401);
    }

    @Test
    void theHealthCheckNeedsNoPasswordAndTellsNothingButWhetherThereIsAList() throws IOException {
        assertThat(health()).isEqualTo(503);
        servlet.publish(new Export.View(SERVICES, false));
        assertThat(health()).isEqualTo(200);
        servlet.publish(new Export.View(SERVICES, true));
        assertThat(health()).isEqualTo(200);
        servlet.publish(null);
        assertThat(health()).isEqualTo(503);
    }

    private int health() throws IOException {
        MockHttpServletResponse response = new MockHttpServletResponse();
        servlet.service(new MockHttpServletRequest("GET", "/v1/health"), response);
        assertThat(response.getContentAsString()).isEmpty();
        assertThat(response.getHeaderNames()).containsExactly("Cache-Control");
        return response.getStatus();
    }

    @Test
    void aPartialExportNeedsThePassword() throws IOException {
        servlet.publish(new Export.View(SERVICES, false));

        MockHttpServletResponse refused = get("barley", "");

        assertThat(refused.getStatus()).isEqualTo(401);
        assertThat(refused.getContentAsString()).isEmpty();
    }

    @Test
    void anAgentThatHasLeftSendsNoDocument() throws IOException {
        servlet.publish(new Export.View(SERVICES, true));
        servlet.publish(null);

        MockHttpServletResponse answer = get("sesame", "");

        assertThat(answer.getStatus()).isEqualTo(503);
        assertThat(answer.getContentAsString()).isEmpty();
    }

    private MockHttpServletResponse get(String password, String known) throws IOException {
        MockHttpServletRequest request = new MockHttpServletRequest("GET", Exporters.PATH);
        request.addHeader("Authorization", Http.basic("importer:" + password));
        request.addHeader("If-None-Match", known);
        MockHttpServletResponse response = new MockHttpServletResponse();
        servlet.service(request, response);
        return response;
    }
}

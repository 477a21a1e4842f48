package io.gossip.agent.reference;

import static io.gossip.agent.reference.Page.code;
import static io.gossip.agent.reference.Page.codes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceInstance;
import io.gossip.micrometer.MicrometerMetrics;
import io.gossip.serf.Cause;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.actuate.GossipEndpoint;
import io.gossip.spring.boot.internal.export.Exporters;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.EndpointExtension;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/** Generates {@code docs/reference/endpoints.md}. */
class EndpointsReferenceTest {

    private static final String ACTUATE = "spring.boot.actuate.";

    private static final Map<Class<? extends Annotation>, String> METHODS =
            Map.of(ReadOperation.class, "GET", WriteOperation.class, "POST", DeleteOperation.class, "DELETE");

    private final Page page = new Page("endpoints.md");
    private final Serf node = Code.node(new MicrometerMetrics(new SimpleMeterRegistry(), Tags.empty()));

    @Test
    void thePageListsTheEndpointsOfTheStarterAndTheAgent() throws IOException {
        putRequests();
        putCluster();
        putOperations();
        putHealthAndInfo();
        putTargets();
        putWebPort();
        putExportPort();
        putEurekaPort();

        page.check();
    }

    private void putRequests() {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Endpoint.class));
        scanner.addIncludeFilter(new AnnotationTypeFilter(EndpointExtension.class));
        Stream.of("io.gossip.spring.boot", "io.gossip.agent")
                .flatMap(name -> scanner.findCandidateComponents(name).stream())
                .map(bean -> ClassUtils.resolveClassName(bean.getBeanClassName(), null))
                .forEach(this::putRequestsOf);
    }

    private void putRequestsOf(Class<?> type) {
        EndpointExtension extension = AnnotatedElementUtils.findMergedAnnotation(type, EndpointExtension.class);
        String id = AnnotatedElementUtils.findMergedAnnotation(
                        extension == null ? type : extension.endpoint(), Endpoint.class)
                .id();
        for (Method method : type.getDeclaredMethods()) {
            METHODS.forEach((annotation, verb) -> {
                if (method.isAnnotationPresent(annotation)) {
                    String rest = restOfUrl(method);
                    page.put("request " + id + " " + verb + rest, code(id), code(verb + " /actuator/" + id + rest));
                }
            });
        }
    }

    /** The other parameters of a POST are the fields of its operations. */
    private static String restOfUrl(Method method) {
        StringBuilder rest = new StringBuilder();
        for (Parameter parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(Selector.class)) {
                rest.append("/<").append(parameter.getName()).append('>');
            } else if (!method.isAnnotationPresent(WriteOperation.class)) {
                rest.append(rest.indexOf("?") < 0 ? '?' : '&').append(parameter.getName());
            }
        }
        return rest.toString();
    }

    private void putCluster() {
        putFields("", ResolvableType.forClass(GossipEndpoint.ClusterDescriptor.class));
        putFields("", ResolvableType.forClass(Code.type(ACTUATE + "PageState$CallsDescriptor")));
        page.putAll("reason", Code.words(Cause.Reason.class));
        page.put("node-states", codes(Code.words(node.state().getDeclaringClass()), "or"));
        page.put("member-states", codes(Code.words(MemberStatus.class), "or"));
        List<String> reasons = Code.words(Code.type("spring.boot.loadbalancer.internal.sickness.MoveReason")).stream()
                .filter(reason -> !reason.equals("zone"))
                .toList();
        page.put("avoidance-reasons", codes(reasons, "or"));
    }

    private void putFields(String path, ResolvableType type) {
        if (type.toClass() == List.class) {
            putFields(path + "[]", type.getGeneric(0));
        } else if (type.toClass() == Map.class) {
            putFields(path + ".*", type.getGeneric(1));
        } else if (type.toClass().isRecord()) {
            for (RecordComponent component : type.toClass().getRecordComponents()) {
                String field = (path.isEmpty() ? "" : path + ".") + component.getName();
                page.put("field " + field, code(field));
                putFields(field, ResolvableType.forType(component.getGenericType()));
            }
        }
    }

    private void putOperations() {
        String operations = ACTUATE + "GossipOperations";
        for (Object operation : Code.type(operations + "$Operation").getEnumConstants()) {
            String name = Code.word(operation);
            page.put(
                    "operation " + name,
                    code(name),
                    codes(Code.texts(ReflectionTestUtils.getField(operation, "fields"))));
        }
        List<String> own = ((Set<?>) Code.constant(operations, "OF_THIS_INSTANCE"))
                .stream().map(Code::word).sorted().toList();
        page.put("own-operations", codes(own, "and"));
        List<String> parameters = Code.texts(Code.constant(operations, "ALWAYS_TAKEN")).stream()
                .filter(name -> !name.equals("operation"))
                .sorted()
                .toList();
        page.put("security-parameters", codes(parameters, "and"));
    }

    private void putHealthAndInfo() {
        page.putAll("health", Code.find("GossipHealthIndicator", "withDetail\\(\\s*\"(\\w+)\""));
        Info.Builder info = new Info.Builder();
        ((InfoContributor) Code.create(ACTUATE + "GossipInfoContributor", node)).contribute(info);
        page.putAll("info", Code.texts(((Map<?, ?>) info.build().get("gossip")).keySet()));
    }

    private void putTargets() {
        String instances = ACTUATE + "MonitoredInstances";
        Class<?> states = Code.type(instances + "$State");
        ServiceInstance instance = new ServiceInstance("a", "billing", "a", 80, false, Map.of("zone", "a"), "a");
        Object target = Code.create(instances + "$Monitored", instance, states.getEnumConstants()[0]);
        Map<?, ?> labels = (Map<?, ?>) Code.call(Code.type(ACTUATE + "GossipTargetsEndpoint"), "labels", target);
        page.putAll(
                "label",
                Code.texts(labels.keySet()).stream()
                        .map(label -> label.replace("metadata_zone", "metadata_<key>"))
                        .toList());
        page.put("target-states", codes(Code.words(states), "or"));
        page.put("kept-minutes", ((Duration) Code.constant(instances, "KEPT_FOR")).toMinutes());
    }

    private void putWebPort() {
        Map<?, ?> defaults = (Map<?, ?>) Code.constant("agent.AgentDefaults", "GENERAL");
        page.put("port web", defaults.get("server.port"));
        page.putAll("web", Code.find("RouterFunctions.route()", "\\.(?:GET|POST|PUT|DELETE)\\(\\s*\"([^\"]+)\""));
        String exposed = (String) defaults.get("management.endpoints.web.exposure.include");
        page.putAll(
                "web",
                Stream.of(exposed.split(",", -1)).map(id -> "/actuator/" + id).toList());
    }

    private void putExportPort() {
        page.put("port export", Code.constant("agent.clusters.ExportSettings", "DEFAULT_PORT"));
        page.putAll("export", Code.find("class ExportServlet", "\"(/[^\"]+)\""));
        page.putAll("export", List.of(Exporters.PATH));
        page.put("list whole", code(Exporters.field(true)));
        page.put("list partial", code(Exporters.field(false)));
        page.put("export-wait", Exporters.MAX_WAIT.toSeconds());
        List<String> fields = Stream.of(Code.type("agent.clusters.Export$Entry").getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        page.put("export-fields", codes(fields, "and"));
    }

    private void putEurekaPort() {
        Object defaults = new Binder().bindOrCreate("eureka", Code.type("agent.eureka.EurekaProperties"));
        page.put("port eureka", Code.call(defaults, "port"));
        for (String route : Code.find("class EurekaServlet", "case \"((?:[A-Z]+ )?/[^\"]+)\"")) {
            String request = route.startsWith("/") ? "GET " + route : route;
            String named = request.replace("/apps/*", "/apps/<app>")
                    .replace("vips/*", "vips/<name>")
                    .replace("*", "<id>");
            page.put("eureka " + request, code(named));
        }
        assertThat((Pattern) Code.constant("agent.eureka.EurekaServlet", "HEALTH"))
                .as("the paths that this test lists next")
                .hasToString("/|/actuator/health(/liveness|/readiness)?/?");
        page.putAll(
                "eureka-health",
                List.of("/", "/actuator/health", "/actuator/health/liveness", "/actuator/health/readiness"));
    }
}

package io.gossip.applications.kubernetes;

import static io.gossip.applications.kubernetes.Calls.GOSSIP;
import static io.gossip.applications.kubernetes.Namespace.patiently;
import static io.gossip.applications.kubernetes.Namespace.shell;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.applications.kubernetes.Calls.Call;
import io.gossip.applications.kubernetes.Calls.Period;
import io.gossip.applications.kubernetes.Namespace.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A service of three pods under load, through the starter and through a ClusterIP. The tests share the pods, which are slow to start, and
 * run in order. Their deadlines are generous; the figures go into {@code target/calls.md}.
 */
@EnabledIfEnvironmentVariable(
        named = "GOSSIP_TEST_KUBERNETES",
        matches = "true",
        disabledReason = "needs applications/kubernetes/run")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
@Timeout(600)
class KubernetesIT {

    private static final Duration FAULT = ofSeconds(12);
    private static final String MERGED = "Two clusters that did not know each other have merged";

    private final List<String> table = new ArrayList<>(List.of(
            "| | calls each way | Gossip: failed `GET` + `POST` | last one began after | `ClusterIP`: failed | last one began after |",
            "| --- | ---: | ---: | ---: | ---: | ---: |"));

    private Namespace shop;
    private Calls calls;
    private List<Pod> pods;

    @BeforeAll
    @Timeout(600)
    void startOnTheRelease() {
        shop = Namespace.create("shop");
        shop.deploy("work", "work", 3, manifest -> manifest.replace("work:local", "released:local"));
        shop.deploy("caller", "caller", 1, identity());
        pods = shop.awaitReady("work", 3);
        calls = new Calls(shop.awaitReady("caller", 1).get(0), ofSeconds(2));
    }

    @BeforeEach
    @Timeout(600)
    void allPodsAnswer() {
        if (!pods.isEmpty()) {
            calls.awaitAnswersOf(pods);
            calls.spreadOver(pods);
        }
    }

    @AfterAll
    void writeTheTable() throws IOException {
        Files.write(Path.of("target/calls.md"), table);
    }

    @Test
    @Order(1)
    void aRollingUpdateFromTheReleaseFailsNoCall() {
        assertNoFailure("rolling update from the release", () -> shop.deploy("work", "work", 3, identity()));
    }

    @Test
    @Order(2)
    void aRollingUpdateFailsNoCall() {
        assertNoFailure("rolling update", () -> shop.kubectl("rollout restart deployment/work"));
    }

    @Test
    @Order(3)
    void deletingAPodFailsNoCall() {
        assertNoFailure(
                "a pod is deleted",
                () -> shop.kubectl("delete pod " + pods.get(0).name()));
    }

    private void assertNoFailure(String situation, Runnable change) {
        List<Pod> before = pods;
        Period period = measure(situation, ZERO, () -> {
            change.run();
            pods = shop.awaitReady("work", 3);
        });
        assertThat(pods).doesNotContain(before.get(0));
        assertThat(period.via(GOSSIP)).hasSizeGreaterThan(40);
        assertThat(period.failed(GOSSIP)).isEmpty();
    }

    @Test
    @Order(4)
    void callersAvoidAPodThatLosesItsNetwork() {
        String link = pods.get(0).link();
        assertAvoided(
                "a pod loses its network",
                () -> shell("ip link set " + link + " nomaster"),
                () -> shell("ip link set " + link + " master cni0"));
    }

    @Test
    @Order(5)
    void callersAvoidAFrozenPod() {
        long pid = pods.get(1).pid();
        assertAvoided("a pod freezes", () -> shell("kill -STOP " + pid), () -> shell("kill -CONT " + pid));
    }

    private void assertAvoided(String situation, Runnable fault, Runnable repair) {
        Period period = measure(situation, FAULT, fault);
        repair.run();
        assertThat(period.failed(GOSSIP)).isNotEmpty();
        assertThat(period.failingFor(GOSSIP)).isLessThan(ofSeconds(8));
    }

    /** Tomcat closes the connection after a 500, so the ClusterIP chooses again. It keeps the connection after a 502. */
    @ParameterizedTest
    @ValueSource(ints = {500, 502})
    @Order(6)
    void aFailingPodGetsFarLessThanItsThird(int status) {
        Pod failing = pods.get(status == 500 ? 2 : 0);
        Period period = measure(
                "a pod answers " + status + ", and stays ready", FAULT, () -> failing.post("/status/" + status));
        failing.post("/status/200");
        assertThat(period.failed(GOSSIP)).hasSizeBetween(1, period.via(GOSSIP).size() / 8);
    }

    @Test
    @Order(7)
    void aReusedAddressBringsNoCallToAnotherNamespace() {
        try (Namespace staging = Namespace.create("staging").withoutPolicies()) {
            staging.deploy("other", "work", 1, identity());
            List<Pod> strangers = new ArrayList<>();
            Period period = measure("another namespace reuses an address", ZERO, () -> {
                staging.awaitReady("other", 1);
                strangers.add(reuseAnAddress(shop, "work", staging, identity()));
                patiently().until(() -> strangers.get(0).log().contains("the label of another cluster"));
            });
            assertThat(period.via(GOSSIP))
                    .allMatch(Call::ok)
                    .noneMatch(call -> call.text().startsWith("other"));
            assertThat(shop.pods("late").get(0).get(8080, "/actuator/health")).contains("UP");
            assertThat(strangers.get(0).log()).doesNotContain(MERGED, "runs on Kubernetes without");
            shop.kubectl("delete deployment late");
            pods = shop.pods("work");
        }
    }

    /**
     * Removes a pod of an application, gives its address to a second pod of {@code other} in another namespace, and starts a pod
     * {@code late} whose seeds still include that address, as they do while DNS has it cached.
     *
     * @return the pod that has the address now
     */
    private static Pod reuseAnAddress(Namespace ours, String app, Namespace theirs, UnaryOperator<String> change) {
        List<Pod> gone = new ArrayList<>(ours.pods(app));
        int rest = gone.size() - 1;
        ours.kubectl("scale deployment/" + app + " --replicas=" + rest);
        List<Pod> remaining = ours.awaitReady(app, rest);
        gone.removeAll(remaining);
        String address = gone.get(0).ip();
        Path addresses = Path.of("/var/lib/cni/networks/pods");
        patiently().until(() -> Files.notExists(addresses.resolve(address)));
        int last = address.lastIndexOf('.') + 1;
        String previous = address.substring(0, last) + (Integer.parseInt(address.substring(last)) - 1);
        shell("printf " + previous + " >" + addresses.resolve("last_reserved_ip.0"));
        theirs.kubectl("scale deployment/other --replicas=2");
        Pod successor = theirs.awaitReady("other", 2).stream()
                .filter(pod -> pod.ip().equals(address))
                .findAny()
                .orElseThrow();
        String cached =
                "      hostAliases: [{ ip: %s, hostnames: [gossip] }, { ip: %s, hostnames: [gossip] }]\n      containers:"
                        .formatted(remaining.get(0).ip(), address);
        ours.deploy("late", "late", 1, manifest -> change.apply(manifest).replace("      containers:", cached));
        assertThat(ours.awaitReady("late", 1).get(0).get(8080, "/seeds"))
                .contains(remaining.get(0).ip(), address);
        return successor;
    }

    @Test
    @Order(8)
    void callsReturnAfterScalingToZeroAndBack() {
        shop.kubectl("scale deployment/work --replicas=0");
        shop.awaitReady("work", 0);
        shop.kubectl("scale deployment/work --replicas=2");
        assertAnswersWhenReady("scaled to zero and back; from when the pods are ready", "work", 2);
    }

    @Test
    @Order(9)
    void callsReturnAfterAStatefulSetRestartsAsAWhole() {
        shop.kubectl("delete deployment work");
        shop.deploy(
                "set",
                "work",
                3,
                manifest -> withVariable(
                                manifest,
                                "name: GOSSIP_NODE_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } }")
                        .replace("kind: Deployment", "kind: StatefulSet")
                        .replaceFirst("  strategy:\n.*\n", "")
                        .replace("  replicas:", "  serviceName: gossip\n  podManagementPolicy: Parallel\n  replicas:"));
        shop.kubectl("set selector service/work app=set");
        List<Pod> before = shop.awaitReady("set", 3);
        calls.awaitAnswersOf(before);
        // Killed, so that the old addresses are still listed when the names return.
        List<Long> pids = before.stream().map(Pod::pid).toList();
        pids.forEach(pid -> shell("kill -STOP " + pid));
        // If kubectl 1.34 waits, it may take a new pod for the deleted one of the same name, and wait for a week.
        shop.kubectl("delete pods -l app=set --grace-period=1 --wait=false");
        assertAnswersWhenReady("a `StatefulSet` is killed as a whole; from when the pods are ready", "set", 3);
        assertThat(pods).extracting(Pod::name).containsExactly("set-0", "set-1", "set-2");
        assertThat(pods).doesNotContainAnyElementsOf(before);
        shop.close();
        pods = List.of();
    }

    private void assertAnswersWhenReady(String situation, String app, int count) {
        pods = shop.awaitReady(app, count);
        Period period = measure(situation, ZERO, () -> calls.awaitAnswersOf(pods));
        assertThat(period.failingFor(GOSSIP)).isLessThan(ofSeconds(10));
    }

    @Test
    @Order(10)
    void withoutLabelAndKeyEveryLogWarnsBeforeAndAfterAMerge() {
        // The warning needs a push/pull between the two old pods. With the default interval, that can take minutes.
        UnaryOperator<String> open = manifest -> withVariable(manifest, "name: PUSH_PULL_INTERVAL, value: 2s")
                .replaceAll(" +- name: GOSSIP_(LABEL|ENCRYPTION_KEY).*\n.*\n", "");
        try (Namespace one = Namespace.create("one").withoutPolicies();
                Namespace two = Namespace.create("two").withoutPolicies()) {
            one.deploy("work", "work", 2, open);
            two.deploy("other", "work", 2, open);
            one.awaitReady("work", 2);
            two.awaitReady("other", 2);
            // A cluster merges without a warning in its first ten seconds.
            long young = System.nanoTime() + ofSeconds(10).toNanos();
            patiently()
                    .until(() -> one.pods("work").get(0).log().contains("joined")
                            && two.pods("other").get(0).log().contains("joined"));
            two.kubectl("scale deployment/other --replicas=1");
            patiently().until(() -> System.nanoTime() - young > 0);
            two.awaitReady("other", 1);
            reuseAnAddress(one, "work", two, open);
            List<Pod> all = new ArrayList<>(one.pods("work"));
            all.addAll(two.pods("other"));
            patiently()
                    .untilAsserted(() -> assertThat(all)
                            .allSatisfy(pod ->
                                    assertThat(pod.log()).contains("runs on Kubernetes without a label", MERGED)));
        }
    }

    @Test
    @Order(11)
    void theManifestsRunTheSampleAndTwoAgents() {
        Namespace sample = Namespace.create("sample");
        // One after the other, since six JVMs that start together can outlast their startup probes on a busy machine.
        sample.kubectl("apply -f " + Namespace.MANIFESTS.resolve("inventory.yaml"));
        List<Pod> inventories = sample.awaitReady("inventory", 2);
        sample.kubectl("apply -f " + Namespace.MANIFESTS.resolve("storefront.yaml"));
        Pod storefront = sample.awaitReady("storefront", 2).get(0);
        sample.kubectl("apply -k " + Namespace.MANIFESTS);
        List<Pod> agents = sample.awaitReady("gossip-agent", 2);
        patiently().untilAsserted(() -> {
            assertThat(storefront.get(8080, "/api/products/milk-jug")).contains("in stock");
            assertThat(agents)
                    .allSatisfy(agent -> assertThat(agent.get(7980, "/actuator/gossiptargets"))
                            .contains(
                                    storefront.ip(),
                                    inventories.get(0).ip(),
                                    inventories.get(1).ip(),
                                    agents.get(0).ip(),
                                    agents.get(1).ip()));
        });
        assertThat(agents.get(0).get(7980, "/actuator/gossip")).contains("\"label\":\"sample\"");
        assertThat(shell("cat /proc/" + agents.get(0).pid() + "/cmdline")).contains("ExitOnOutOfMemoryError");
        assertThat(shell("cat /proc/" + storefront.pid() + "/cmdline")).doesNotContain("ExitOnOutOfMemoryError");
        assertThat(shell("grep ^Uid /proc/" + storefront.pid() + "/status")).contains("10001");
        assertThat(shell("grep ' / ' /proc/" + storefront.pid() + "/mounts")).contains(" ro,");

        // The autoscaler has added the second pod, and applying the manifests again has not removed it.
        assertThat(sample.pods("inventory")).isEqualTo(inventories);
        sample.kubectl("delete horizontalpodautoscaler --all");

        // OpenShift assigns an id that the image does not know, in the root group.
        sample.kubectl("""
                patch deployment gossip-agent --patch '{"spec": {"replicas": 1, "template": {"spec":
                    {"securityContext": {"runAsUser": 1000680000, "runAsGroup": 0}}}}}'""");
        Pod assigned = sample.awaitReady("gossip-agent", 1).get(0);
        assertThat(shell("grep ^Uid /proc/" + assigned.pid() + "/status")).contains("1000680000");
        patiently()
                .untilAsserted(() -> assertThat(assigned.get(7980, "/actuator/gossiptargets"))
                        .contains(storefront.ip()));
        sample.close();
    }

    static String withVariable(String manifest, String fields) {
        return manifest.replace("          env:\n", "          env:\n            - { " + fields + " }\n");
    }

    private Period measure(String situation, Duration least, Runnable action) {
        Period period = calls.during(least, action);
        table.add(period.row(situation));
        return period;
    }
}

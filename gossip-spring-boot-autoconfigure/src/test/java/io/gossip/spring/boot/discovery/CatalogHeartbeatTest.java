package io.gossip.spring.boot.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.Members;
import io.gossip.spring.boot.internal.ReportsChangedEvent;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.source.InstanceSource.Kind;
import io.gossip.spring.boot.internal.source.InstanceSources;
import io.gossip.spring.boot.internal.source.KeptLists;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatMonitor;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.support.GenericApplicationContext;

class CatalogHeartbeatTest {

    private static final Map<String, String> BILLING = Map.of("service", "billing", "port", "8080");

    private final Member billing = Members.alive("a", BILLING);
    private final Member nothing = Members.alive("b", Map.of());
    private final List<Object> beats = new CopyOnWriteArrayList<>();
    private final Semaphore looks = new Semaphore(0);
    private final Semaphore hangs = new Semaphore(1);
    private final List<Runnable> subscribers = new CopyOnWriteArrayList<>();

    private volatile List<Member> members = List.of();
    private final ServiceCatalog catalog = new ServiceCatalog(this::look);
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final KeptLists kept = new KeptLists(true);
    private final CatalogHeartbeat heartbeat = new CatalogHeartbeat(
            catalog,
            new InstanceSources(Map.of(Kind.KEPT_LISTS, kept)),
            subscriber -> {
                subscribers.add(subscriber);
                return () -> subscribers.remove(subscriber);
            },
            context);

    @BeforeEach
    void listen() {
        context.refresh();
        context.addApplicationListener(event -> {
            if (event instanceof HeartbeatEvent beat) {
                hangs.acquireUninterruptibly();
                hangs.release();
                beats.add(beat.getValue());
                if (beats.size() == 1) {
                    throw new IllegalStateException("a listener that fails, on purpose");
                }
            }
        });
    }

    @AfterEach
    void destroy() {
        heartbeat.destroy();
    }

    @Test
    void publishesAnEventOnlyIfAServiceChanges() throws Exception {
        heartbeat.start();
        assertThat(looks.tryAcquire(5, TimeUnit.SECONDS)).isTrue();
        change(nothing);
        change(billing, nothing);
        await().untilAsserted(() -> assertThat(beats).containsExactly(1L));

        change(billing);
        change(Members.member("a", BILLING, MemberStatus.LEAVING));
        await().untilAsserted(() -> assertThat(beats)
                .as("one for the leave, none for the member without a service, despite the listener's failure")
                .containsExactly(1L, 2L));

        change(Members.member("a", BILLING, MemberStatus.LEFT));
        change(billing);
        await().untilAsserted(() ->
                assertThat(beats).as("no event at the end of the leave").containsExactly(1L, 2L, 3L));
    }

    @Test
    void aListenerNeverTakesAHeartbeatForARepetitionOfEurekas() throws Exception {
        HeartbeatMonitor monitor = new HeartbeatMonitor();
        List<Boolean> noticed = new CopyOnWriteArrayList<>();
        context.addApplicationListener(event -> {
            if (event instanceof HeartbeatEvent beat) {
                noticed.add(monitor.update(beat.getValue()));
            }
        });
        beats.add("so that the first listener does not fail");
        heartbeat.start();

        context.publishEvent(new HeartbeatEvent("Eureka", 1L));
        change(billing);

        await().untilAsserted(() -> assertThat(noticed).containsExactly(true, true));
    }

    @Test
    void publishesAnEventWhenKeptListsComeAndGo() {
        heartbeat.start();

        kept.keep(Catalog.of(List.of(billing)));
        await().untilAsserted(() -> assertThat(beats).containsExactly(1L));
        kept.releaseAll();
        await().untilAsserted(() -> assertThat(beats).containsExactly(1L, 2L));
    }

    @Test
    void aReportOfAnInstanceCausesNoHeartbeat() throws Exception {
        List<Object> reports = new CopyOnWriteArrayList<>();
        context.addApplicationListener(event -> {
            if (event instanceof ReportsChangedEvent) {
                reports.add(event);
            }
        });
        heartbeat.start();
        assertThat(looks.tryAcquire(5, TimeUnit.SECONDS)).isTrue();
        change(billing);
        change(billing, nothing);

        for (String key : List.of(SelfReport.UNHEALTHY, SelfReport.FAILING, SelfReport.WARMTH)) {
            change(billingWith(key));
        }
        await().until(() -> reports.size() == 3);
        assertThat(beats).containsExactly(1L);

        change(Members.suspected(billing));
        change(Members.suspected(billingWith("version")));
        await().untilAsserted(() -> assertThat(beats).containsExactly(1L, 2L, 3L));
    }

    /** The listener may have read the services while the instance was gone. */
    @Test
    void aReportDuringAHeartbeatCausesAnother() throws Exception {
        heartbeat.start();
        assertThat(looks.tryAcquire(5, TimeUnit.SECONDS)).isTrue();
        hangs.acquire();
        change(billing);
        members = List.of(billingWith(SelfReport.FAILING));
        subscribers.forEach(Runnable::run);
        hangs.release();

        await().untilAsserted(() -> assertThat(beats).containsExactly(1L, 2L));
    }

    private static Member billingWith(String key) {
        return Members.alive("a", Map.of("service", "billing", "port", "8080", key, "true"));
    }

    /** Changes while a listener hangs are merged into one event. */
    @Test
    void readsTheMembersOnceAfterAListenerHung() throws Exception {
        heartbeat.start();
        assertThat(looks.tryAcquire(5, TimeUnit.SECONDS)).isTrue();
        hangs.acquire();
        change(billing);
        for (int i = 0; i < 100; i++) {
            members = i % 2 == 0 ? List.of() : List.of(billing);
            subscribers.forEach(Runnable::run);
        }
        members = List.of();
        hangs.release();
        await().untilAsserted(() -> assertThat(beats).containsExactly(1L, 2L));
        assertThat(looks.availablePermits()).isOne();
    }

    @Test
    void announcesAChangeThatAListenerHasSeenAndThatWasUndone() throws Exception {
        members = List.of(billing);
        hangs.acquire();
        heartbeat.start();
        await().until(hangs::hasQueuedThreads);

        members = List.of();
        assertThat(catalog.services()).as("what the slow listener reads").isEmpty();
        members = List.of(billing);
        subscribers.forEach(Runnable::run);
        hangs.release();

        await().untilAsserted(() -> assertThat(beats).containsExactly(1L, 2L));
    }

    /** As Spring Boot Admin does: it removes what it has not found, and so also what a heartbeat has added since. */
    @Test
    void correctsAListenerThatReadTheServicesWhileTheApplicationRegistered() {
        AtomicReference<List<String>> copy = new AtomicReference<>();
        beats.add(0L); // so that no listener fails
        context.addApplicationListener(event -> {
            List<String> read = catalog.services();
            if (event instanceof InstanceRegisteredEvent) {
                members = List.of(billing);
                subscribers.forEach(Runnable::run);
                await().until(() -> List.of("billing").equals(copy.get()));
            }
            copy.set(read);
        });
        heartbeat.start();

        context.publishEvent(new InstanceRegisteredEvent<>(this, "billing"));

        await().untilAsserted(() -> assertThat(copy).hasValue(List.of("billing")));
    }

    @Test
    void announcesServicesFoundBeforeTheStart() {
        members = List.of(billing);
        heartbeat.start();
        await().untilAsserted(() -> assertThat(beats).containsExactly(1L));
    }

    @Test
    void subscribesOnlyWhileRunning() {
        assertThat(heartbeat.isRunning()).isFalse();
        heartbeat.start();
        assertThat(subscribers).hasSize(1);
        assertThat(heartbeat.isRunning()).isTrue();

        heartbeat.stop();

        assertThat(subscribers).isEmpty();
        assertThat(heartbeat.isRunning()).isFalse();
    }

    private List<Member> look() {
        List<Member> seen = members;
        looks.release();
        return seen;
    }

    private void change(Member... now) throws InterruptedException {
        members = List.of(now);
        subscribers.forEach(Runnable::run);
        // The heartbeat reads the members on its own thread; wait until it has read this change.
        assertThat(looks.tryAcquire(5, TimeUnit.SECONDS)).isTrue();
    }
}

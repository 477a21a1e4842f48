package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.http.HttpMethod;

/** Three zones, each with a calling application and three instances. */
class ZonesIT {

    private static final List<String> ZONES = List.of("a", "b", "c");

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final List<Sender> senders = new ArrayList<>();

    @AfterEach
    void stopAll() throws Exception {
        Collections.reverse(running);
        for (AutoCloseable part : running) {
            part.close();
        }
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void afterTwoInstancesOfAZoneAreKilledTheSurvivorIsNotOverloaded() throws Exception {
        String seed = startInstance("survivor", "a").address();
        for (String name : List.of("b1", "b2", "b3", "c1", "c2", "c3")) {
            startInstance(name, name.substring(0, 1), seed);
        }
        List<Victim> victims = List.of(keep(new Victim(seed, "a1", "a")), keep(new Victim(seed, "a2", "a")));
        victims.forEach(victim -> ports.add(victim.port()));
        startCallers(seed);
        assertThat(callInEachZone(6)).contains("survivor", Victim.NAME);

        victims.forEach(Victim::kill);
        callInEachZone(6); // each victim has had its turn

        List<String> answers = callInEachZone(140);
        double load = 7.0 * Collections.frequency(answers, "survivor") / answers.size();
        System.out.printf("The survivor gets %.2f times the average%n", load);
        assertThat(answers).allMatch(name -> name.matches("survivor|[bc]\\d"));
        assertThat(load).isBetween(1.1, 1.3);
    }

    private Member startInstance(String name, String zone, String... seeds) {
        Server server = keep(new Server(name));
        Member member = keep(new Member(name, seeds));
        member.offer(server, Map.of("zone", zone));
        ports.add(server.port());
        return member;
    }

    private void startCallers(String seed) {
        List<Caller> callers = ZONES.stream()
                .map(zone -> keep(new Caller(
                        false,
                        Retry.NO_RETRY,
                        seed,
                        "--gossip.zone=" + zone,
                        "--gossip.loadbalancer.zone-overload=1.25")))
                .toList();
        for (Caller caller : callers) {
            caller.awaitInstances(ports.toArray(Integer[]::new));
            caller.awaitCallers(callers.size());
            senders.add(caller.sender(new Client(Api.REST_CLIENT, Library.APACHE), Service.PLAIN));
        }
    }

    /** The callers take turns, so that they are equally busy on any machine. */
    private List<String> callInEachZone(int calls) {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            senders.forEach(sender -> answers.add(sender.outcomeOf(new Call(HttpMethod.GET, Body.NONE))));
        }
        return answers;
    }

    private <T extends AutoCloseable> T keep(T part) {
        running.add(part);
        return part;
    }
}

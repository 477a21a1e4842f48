package io.gossip.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.simulator.faults.FaultParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** To a neighbour, a live member behind a firewall that rejects looks like a killed process. */
class RejectingFirewallTest {

    @ParameterizedTest
    @ValueSource(ints = {3, 10, 30})
    void aMemberIsNeitherAvoidedNorDeclaredDeadWhileOthersReachIt(int nodes) {
        Simulation simulation = Simulation.fast(new Chance(nodes), MemberlistConfig::lan);
        simulation.formed(nodes);
        simulation.advance(Duration.ofSeconds(5));
        List<String> refused = new ArrayList<>();
        List<String> gone = new ArrayList<>();
        simulation.listen(new SimulationListener() {
            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (kind == Kind.REFUSED) {
                    refused.add(node.name());
                } else if (kind == Kind.LEFT) {
                    gone.add(node.name());
                }
            }
        });
        for (String link : List.of("from n1 to n2", "from n2 to n1")) {
            simulation.begin(FaultParser.fault("loss 100% " + link));
            simulation.begin(FaultParser.fault("refuse " + link));
        }
        simulation.advance(Duration.ofMinutes(5));

        assertThat(refused).isEmpty();
        assertThat(gone).isEmpty();
    }
}

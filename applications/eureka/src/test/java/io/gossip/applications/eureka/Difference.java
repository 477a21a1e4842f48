package io.gossip.applications.eureka;

import static io.gossip.applications.eureka.Endpoint.instance;

import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The deliberate differences between the agents and a Eureka server: the rows of the table in docs/reference/registries.md. Each has an example,
 * which shows that the difference exists. {@link RandomClient} leaves out these situations, and no others.
 */
enum Difference {
    OWN_STATUS("a registration changes the status between `UP` and `OUT_OF_SERVICE`", "UP", "OUT_OF_SERVICE") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()));
            at.register(instance(name()).put("status", "OUT_OF_SERVICE"));
            return at.fields(path()).get("status");
        }
    },
    OVERRIDE_WITHOUT_A_CHANGE(
            "you set `OUT_OF_SERVICE` on an instance that already has that status", "UNKNOWN", "OUT_OF_SERVICE") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()).put("status", "OUT_OF_SERVICE"));
            at.status("PUT", path() + "/status?value=OUT_OF_SERVICE");
            return at.fields(path()).get("overriddenStatus");
        }
    },
    OVERRIDE_UNKNOWN("you set the status `UNKNOWN`", "UNKNOWN", "UP") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()));
            at.status("PUT", path() + "/status?value=UNKNOWN");
            at.register(instance(name()));
            return at.fields(path()).get("status");
        }
    },
    SHARED_ID("instances of two applications have the same id, and one has an override", "OUT_OF_SERVICE", "UP") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name() + "-2").put("instanceId", "shared"));
            at.status("PUT", "apps/" + name() + "-2/shared/status?value=OUT_OF_SERVICE");
            at.register(instance(name()).put("instanceId", "shared"));
            return at.fields("apps/" + name() + "/shared").get("status");
        }
    },
    ONE_INSTANCE_IN_XML(
            "you fetch a single instance in XML that is `OUT_OF_SERVICE` or `UNKNOWN`", "DOWN", "OUT_OF_SERVICE") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()).put("status", "OUT_OF_SERVICE"));
            return at.send(new Endpoint.Request("GET", path(), true, ""))
                    .instances()
                    .get(name() + "/one")
                    .get("status");
        }
    },
    MISSING_PORT("a registration has no `port` or `securePort`", "7001", "0") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()).without("port"));
            return at.fields(path()).get("port/$");
        }
    },
    SPELLING("a status, a `vipAddress` or an `appGroupName` has other capitals", "UNKNOWN, 0 found", "UP, 1 found") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()).put("status", "up"));
            return at.fields(path()).get("status") + ", "
                    + (at.fields("vips/spelling").isEmpty() ? 0 : 1) + " found";
        }
    },
    MALFORMED("a request is malformed", "500", "400") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()));
            return at.status("PUT", path() + "/status?value=ASLEEP");
        }
    },
    SIZE("a name has more than 512 characters, or an instance exceeds the limits below", "204 204", "400 413") {
        @Override
        Object example(Endpoint at) {
            ObjectNode large = instance(name());
            large.putObject("metadata").put("text", "x".repeat(16_000));
            return at.register(instance(name()).put("instanceId", "x".repeat(513))) + " " + at.register(large);
        }
    },
    FIELDS(
            "`sid`, `countryId`, `actionType`, the data centre `Netflix`, and times that the client does not send",
            "7 true",
            "1 false") {
        @Override
        Object example(Endpoint at) {
            at.register(instance(name()).put("countryId", 7).put("sid", "s"));
            Map<String, String> fields = at.fields(path());
            return fields.get("countryId") + " "
                    + (Long.parseLong(fields.get("leaseInfo/lastRenewalTimestamp")) > 1000);
        }
    },
    OTHER_PATHS("you ask for the dashboard, `/eureka/status`, regions or replication", "200", "404") {
        @Override
        Object example(Endpoint at) {
            return at.send(new Endpoint.Request("HEAD", "status", true, "")).status();
        }
    };

    /** See {@link #FIELDS}. */
    static final Set<String> FIELDS_NOT_KEPT = Set.of(
            "sid",
            "countryId",
            "actionType",
            "lastUpdatedTimestamp",
            "leaseInfo/registrationTimestamp",
            "leaseInfo/lastRenewalTimestamp",
            "leaseInfo/evictionTimestamp",
            "leaseInfo/serviceUpTimestamp");

    final String situation;
    private final String atEureka;
    private final String atAgent;

    Difference(String situation, String atEureka, String atAgent) {
        this.situation = situation;
        this.atEureka = atEureka;
        this.atAgent = atAgent;
    }

    /** What the example gives at Eureka and at an agent. */
    List<String> results() {
        return List.of(atEureka, atAgent);
    }

    abstract Object example(Endpoint at);

    String path() {
        return "apps/" + name() + "/one";
    }
}

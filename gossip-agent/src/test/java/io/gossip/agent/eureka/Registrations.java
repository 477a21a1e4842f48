package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import tools.jackson.databind.node.ObjectNode;

/** Registrations as Spring's client sends them. */
final class Registrations {

    private Registrations() {}

    static ObjectNode json(String id) {
        return json("""
                {"app": "BILLING", "hostName": "billing.example", "ipAddr": "192.0.2.7", "status": "UP",
                 "overriddenStatus": "UNKNOWN", "vipAddress": "billing", "secureVipAddress": "billing",
                 "port": {"$": 8080, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"},
                 "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
                 "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 90},
                 "healthCheckUrl": "http://billing.example:8080/actuator/health",
                 "metadata": {"zone": "a"}, "lastDirtyTimestamp": "1000"}
                """, id);
    }

    static ObjectNode json(String text, String id) {
        return ((ObjectNode) InstanceReader.parse(text.getBytes(UTF_8))).put("instanceId", id);
    }

    static Instance instance(String id) {
        return InstanceReader.read(json(id));
    }
}

package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.discovery.internal.ProxiedInstance;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * What agents tell each other, and all members, about a registration.
 *
 * @param version grows with every change and with every new holder, but not with renewals or at expiry
 * @param holder name of the agent that heard from the client last
 */
record Lease(Instance instance, long version, String holder, State state) {

    enum State {
        LASTING,
        EXPIRED,
        CANCELLED
    }

    /** The note with the instance in Eureka's JSON. */
    static final String EUREKA = "eureka";

    Key key() {
        return instance.key();
    }

    boolean lasts() {
        return state == State.LASTING;
    }

    /** A total order, so that all agents keep the same one of two. */
    boolean replaces(Lease other) {
        if (version != other.version) {
            return version > other.version;
        }
        if (state != other.state) {
            return state.compareTo(other.state) > 0;
        }
        return !equals(other) && toString().compareTo(other.toString()) > 0;
    }

    ProxiedInstance toProxied() {
        ObjectNode json = Format.JSON.tree(instance);
        json.remove(List.of(
                "metadata", "countryId", "isCoordinatingDiscoveryServer", "lastUpdatedTimestamp", "actionType"));
        json.putObject("leaseInfo")
                .put("renewalIntervalInSecs", instance.renewalSeconds())
                .put("durationInSecs", instance.leaseSeconds());
        json.withObjectProperty("dataCenterInfo").remove("@class");
        boolean callable = instance.isCallable();
        Status status = callable ? instance.status() : Status.UNKNOWN;
        return new ProxiedInstance(
                instance.service(),
                key().id(),
                callable ? instance.hostName() : "invalid",
                instance.ipAddr(),
                callable ? instance.calledPort() : 0,
                instance.securePort().enabled(),
                lasts() ? status.name() : state.name(),
                // An expiry may be a mistake, so members go on calling the instance until all agents agree.
                state == State.EXPIRED ? 0 : version,
                instance.metadata(),
                Map.of(
                        EUREKA,
                        json.toString(),
                        "version",
                        Long.toString(version),
                        "holder",
                        holder,
                        "state",
                        state.name()));
    }

    /** Throws a {@link RejectedRequestException} or an {@link IllegalArgumentException} if the notes are invalid. */
    static Lease of(ProxiedInstance proxied) {
        Map<String, String> notes = proxied.notes();
        return new Lease(
                InstanceReader.read(InstanceReader.parse(
                                notes.getOrDefault(EUREKA, "").getBytes(UTF_8)))
                        .withMetadata(proxied.metadata()),
                Long.parseLong(notes.getOrDefault("version", "")),
                notes.getOrDefault("holder", ""),
                State.valueOf(notes.getOrDefault("state", "")));
    }
}

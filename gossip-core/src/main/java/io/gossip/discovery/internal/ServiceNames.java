package io.gossip.discovery.internal;

import java.util.List;

/** Callers use the name of a service as a host name, so its case matters only if two services differ in nothing else. */
public final class ServiceNames {

    private ServiceNames() {}

    /**
     * Finds out how a name is spelled in a catalog.
     *
     * @param wanted a name in any case
     * @param listed the names of all services
     * @return the wanted name if it is listed, or if no other spelling is
     */
    public static String asListed(String wanted, List<String> listed) {
        return listed.contains(wanted)
                ? wanted
                : listed.stream().filter(wanted::equalsIgnoreCase).findFirst().orElse(wanted);
    }
}

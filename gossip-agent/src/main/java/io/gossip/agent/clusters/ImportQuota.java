package io.gossip.agent.clusters;

import io.gossip.spring.boot.internal.export.Exporters;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * How much one import may hold. An agent's list has a limit, and the imports get equal parts of it, so that no other cluster
 * can crowd out another one, or the Eureka clients of this one.
 */
record ImportQuota(int instances, int bytes) {

    static final ImportQuota ALL = new ImportQuota(Exporters.MAX_INSTANCES, Exporters.MAX_BYTES);

    /** Eureka clients may take as much as all imports, and the list has room for a fifth more. */
    private static final int SHARE_BESIDE_EUREKA = 5;

    static ImportQuota forEach(int imports, Binder binder) {
        boolean eureka =
                !TextProperties.text(binder, "gossip.agent.eureka.enabled").matches("(?i)|false|off|no|0");
        int parts = imports * (eureka ? SHARE_BESIDE_EUREKA : 1);
        return new ImportQuota(ALL.instances / parts, ALL.bytes / parts);
    }
}

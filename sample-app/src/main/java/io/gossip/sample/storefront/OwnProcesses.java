package io.gossip.sample.storefront;

import io.gossip.sample.inventory.Condition;
import java.util.List;

/** Instances that this application has started. Only the demo has them. */
public interface OwnProcesses {

    /**
     * The instances that have not ended.
     *
     * @return in the order of their start
     */
    List<OwnProcess> running();

    /**
     * An instance.
     *
     * @param name name of its node
     * @param pid process id
     * @param stopping whether it has been told to stop
     * @param condition how it has been told to treat its calls
     */
    record OwnProcess(String name, long pid, boolean stopping, Condition condition) {}
}

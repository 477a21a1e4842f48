package io.gossip.simulator.faults;

import java.util.List;

/** Makes the list of faults available to tests in other packages. */
public final class FaultTypes {

    private FaultTypes() {}

    /** The simple class names of all faults. */
    public static List<String> names() {
        return RecordText.FAULTS.stream().map(Class::getSimpleName).toList();
    }
}

package io.gossip.simulator.faults;

import io.gossip.internal.Internal;

/**
 * The syntax of one kind of fault.
 *
 * @param keyword the first word
 * @param parameters the words after it; those in brackets are optional
 * @param meaning what goes wrong, in one line
 */
@Internal
public record FaultForm(String keyword, String parameters, String meaning) {

    /** {@return the whole syntax, for instance {@code loss <share> [links]}} */
    @Override
    public String toString() {
        return keyword + " " + parameters;
    }
}

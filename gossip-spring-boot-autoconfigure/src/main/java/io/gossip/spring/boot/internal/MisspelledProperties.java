package io.gossip.spring.boot.internal;

import java.util.List;

/** Tells the cluster page which properties have no effect. */
@FunctionalInterface
public interface MisspelledProperties {

    /**
     * Searches the environment.
     *
     * @return a sentence for each property, with its name and without its value
     */
    List<String> find();
}

package io.gossip.spring.boot.internal.calls;

import io.gossip.serf.internal.CallReport.Row;
import java.util.List;

/** Tells the survey, which works without Spring Cloud, which services this application calls. */
@FunctionalInterface
public interface CalledServices {

    /** A row for each service that has had an instance. Other names may come from requests to a gateway. */
    List<Row> calls();
}

package io.gossip.spring.boot.internal.calls;

import io.gossip.serf.internal.CallReport.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tells the survey, which works without Spring Cloud, which services this application calls. */
@FunctionalInterface
public interface CalledServices {

    /** Stands for each name that has never had an instance, since that may come from a request to a gateway. */
    String UNKNOWN = "(unknown service)";

    /** A row for each service that the load balancer was asked for. */
    List<Row> calls();

    /** The rows that have something to say, with the unknown services added up. */
    default List<Row> report() {
        Map<List<Object>, Row> rows = new LinkedHashMap<>();
        for (Row row : calls()) {
            if (row.idleSeconds() >= 0 || row.hasTrouble()) {
                rows.merge(List.of(row.service(), row.grpc(), row.fallbackFor()), row, CalledServices::sum);
            }
        }
        return List.copyOf(rows.values());
    }

    private static Row sum(Row one, Row other) {
        return new Row(
                one.service(),
                one.grpc(),
                one.fallbackFor(),
                one.callsPerSecond() + other.callsPerSecond(),
                one.failuresPerSecond() + other.failuresPerSecond(),
                Math.min(one.idleSeconds(), other.idleSeconds()),
                one.avoided());
    }
}

package io.gossip.memberlist.internal.link;

import io.gossip.memberlist.ProbeConfig;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the settings whether a node may be pinged over TCP. The answer comes from the application's code, which may throw. */
public record TcpFallback(ProbeConfig probing, LogLimiter limiter) {

    private static final Logger log = LoggerFactory.getLogger(TcpFallback.class);

    public boolean allows(String name) {
        if (!probing.tcpFallback()) {
            return false;
        }
        try {
            return probing.tcpFallbackFor().test(name);
        } catch (Throwable e) {
            limiter.log(
                    "tcpFallbackFor",
                    name,
                    suppressed ->
                            log.warn("tcpFallbackFor failed for '{}'; pinging it over TCP", Printable.of(name), e));
            return true;
        }
    }
}

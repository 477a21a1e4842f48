package io.gossip.internal.certificate;

import io.gossip.internal.Problem;
import io.gossip.internal.Problem.Kind;
import io.gossip.internal.ProblemList;
import io.gossip.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials that a node uses for TLS, QUIC and proofs: the last ones of the application that were usable. A renewal is used as a whole
 * or not at all, and each is examined once. Thread-safe, without locks.
 */
public final class CurrentCredentials implements Supplier<KeyMaterial> {

    private static final Logger log = LoggerFactory.getLogger(CurrentCredentials.class);

    /** Clocks that are further apart are wrong, and the start of the application should not hang because of that. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /**
     * What was decided about the last offer of the application.
     *
     * @param offered null if the application could not supply any
     * @param refusal why the offer is not in use; null if it is
     * @param holdsUntil when the offer is examined again, because it becomes valid
     */
    private record Decision(
            KeyMaterial inUse,
            @Nullable KeyMaterial offered,
            @Nullable String refusal,
            Instant holdsUntil) {

        static Decision use(KeyMaterial offered) {
            return new Decision(offered, offered, null, Instant.MAX);
        }
    }

    private final Supplier<KeyMaterial> application;
    private final boolean quic;
    private final InstantSource clock;
    private final AtomicReference<Decision> last;
    private volatile BiConsumer<KeyMaterial, KeyMaterial> furtherCheck = (renewed, inUse) -> {};

    /**
     * Takes the first credentials.
     *
     * @throws ConfigurationException if QUIC is on and cannot use them
     */
    public CurrentCredentials(Supplier<KeyMaterial> application, boolean quic, InstantSource clock) {
        this.application = application;
        this.quic = quic;
        this.clock = clock;
        KeyMaterial first = application.get();
        if (quic && !first.suitsQuic()) {
            throw new ConfigurationException(
                    "quic", true, "false unless the certificate has " + KeyMaterial.KEYS_FOR_QUIC);
        }
        this.last = new AtomicReference<>(Decision.use(first));
    }

    /** Blocks until the certificate is valid, if that is a matter of seconds: the clock of an authority may be ahead. */
    public void awaitValidity() {
        Instant from = get().ownChain().validFrom();
        Duration wait = Duration.between(clock.instant(), from);
        if (wait.isNegative() || wait.compareTo(MAX_WAIT) > 0) {
            return;
        }
        log.info("Waiting until {}, when the certificate of this node becomes valid", from);
        try {
            TimeUnit.MILLISECONDS.sleep(wait.toMillis() + 1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Fails the start of a node that could not prove its name, with a message that names the time as the cause. */
    public void requireValidity() {
        Instant now = clock.instant();
        get().ownChain().invalidity(now).ifPresent(why -> {
            throw new ConfigurationException(
                    "credentials", "not valid now (the " + why + ")", "valid at " + now + ", the time of this machine");
        });
    }

    /**
     * Sets what else renewals must fulfil.
     *
     * @param check gets the renewed credentials and those in use, and throws a {@link ConfigurationException} to refuse them. It must not
     *     call {@link #get}
     */
    public void checkRenewals(BiConsumer<KeyMaterial, KeyMaterial> check) {
        furtherCheck = check;
    }

    @Override
    public KeyMaterial get() {
        return decision().inUse;
    }

    /** What an operator should know now. Each text has two sentences: the problem, and what to do. */
    public List<String> warnings() {
        Decision decision = decision();
        OwnChain chain = decision.inUse.ownChain();
        Instant now = clock.instant();
        List<Problem> warnings = new ArrayList<>();
        boolean early = now.isBefore(chain.validFrom());
        Kind invalid = early ? Kind.CERTIFICATE_NOT_YET_VALID : Kind.CERTIFICATE_EXPIRED;
        String advice = early
                ? ". Check the clocks: other nodes may reject this one until then"
                : ". Other nodes reject this one until it is renewed";
        chain.invalidity(now)
                .map(why -> new Problem(invalid, "", now, "The " + why + advice))
                .or(() -> chain.nearEnd(now)
                        .map(end -> new Problem(
                                Kind.CERTIFICATE_EXPIRES, "", now, "The " + end + ". Renew it before then")))
                .ifPresent(warnings::add);
        if (decision.refusal != null) {
            String text = "The renewed certificate is not used: " + decision.refusal
                    + ". This node keeps its old certificate and authorities until "
                    + (decision.holdsUntil.equals(Instant.MAX) ? "the renewal is corrected" : "then");
            warnings.add(new Problem(Kind.RENEWAL_REFUSED, "", now, text));
        }
        return new ProblemList<>(warnings, Problem::text);
    }

    private Decision decision() {
        while (true) {
            Decision before = Objects.requireNonNull(last.get());
            Decision after = decide(before);
            if (after.equals(before)) {
                return before;
            }
            if (last.compareAndSet(before, after)) {
                if (!after.inUse.chain().equals(before.inUse.chain())) {
                    log.info("This node uses its renewed certificate: {}", after.inUse);
                }
                return after;
            }
        }
    }

    private Decision decide(Decision before) {
        KeyMaterial offered;
        try {
            offered = application.get();
        } catch (RuntimeException e) {
            String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
            return new Decision(before.inUse, null, why, Instant.MAX);
        }
        Instant now = clock.instant();
        if (offered.equals(before.offered) && now.isBefore(before.holdsUntil)) {
            return before;
        }
        Instant from = offered.ownChain().validFrom();
        return objection(offered, before.inUse, now)
                .map(why -> new Decision(before.inUse, offered, why, now.isBefore(from) ? from : Instant.MAX))
                .orElseGet(() -> Decision.use(offered));
    }

    private Optional<String> objection(KeyMaterial offered, KeyMaterial inUse, Instant now) {
        boolean sameCertificate = offered.chain().equals(inUse.chain());
        if (sameCertificate && offered.authorities() == inUse.authorities()) {
            return Optional.empty();
        }
        // If only the authorities change, one that was removed must lose its access whatever the state of the
        // certificate.
        if (!sameCertificate) {
            OwnChain chain = offered.ownChain();
            Optional<String> worse = chain.invalidity(now)
                    .map(why -> "the new " + why)
                    .or(() -> inUse.ownChain().defect().isEmpty() ? chain.defect() : Optional.empty());
            if (worse.isPresent()) {
                return worse;
            }
        }
        if (quic && !offered.suitsQuic()) {
            return Optional.of("QUIC needs " + KeyMaterial.KEYS_FOR_QUIC);
        }
        try {
            furtherCheck.accept(offered, inUse);
            return Optional.empty();
        } catch (ConfigurationException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}

package io.gossip.spring.boot;

import io.gossip.CertifiedNames;
import io.gossip.Profile;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the gossip node, read and checked once at start. All have usable defaults.
 *
 * <p>Blanks and quotes around a value are removed, because {@code .properties} files and files with environment
 * variables keep them. An empty value means the default, except for the label, the key, the keyring file and the
 * SSL bundle:
 * {@linkplain PropertyRules validation} rejects them if they are empty. Otherwise an unset variable would start the
 * node in another cluster or without encryption.
 *
 * @param enabled Whether to run a gossip node in this application.
 * @param nodeName Name of this node, unique in the cluster. By default host name, address and port.
 * @param bindAddress IP address to listen on, for UDP and TCP. By default loopback, or all interfaces if a seed is on
 *     another machine.
 * @param bindPort Port to listen on, for UDP and TCP; 0 means any free port. By default 7946, or the next free port.
 * @param portFallback Number of further ports to try if the port is taken. By default 0 if a port is set, otherwise no
 *     limit.
 * @param advertiseAddress IP address at which other nodes reach this one, if it differs from the address it listens on
 *     (NAT, containers).
 * @param advertisePort Port at which other nodes reach this one; requires an advertise address. 0 means the port it
 *     listens on.
 * @param seeds Nodes to join, as a comma-separated list of host or host:port. The node keeps trying until they are
 *     members. By default the other nodes on this machine.
 * @param snapshotFile File in which this node remembers its cluster, so that it finds it again after a restart even without
 *     seeds. Each instance needs its own file.
 * @param profile Timeout profile: lan for a local network, wan for slow or lossy links, local for a single machine. Use
 *     the same on all nodes.
 * @param zone Zone of this node, announced as the tag "zone". The load balancer prefers instances in the same zone. By
 *     default the load balancer's zone.
 * @param label Name of the cluster. Nodes with a different label, or none, cannot join. The label is not a secret.
 * @param compression Whether to compress outgoing messages. Incoming messages may always be compressed.
 * @param compressors Compression algorithms for the state of other nodes, the preferred one first: deflate or
 *     zstd. By default deflate.
 * @param encryption Encryption between nodes.
 * @param ssl Certificates instead of a shared key.
 * @param tags Tags that this node announces to the other nodes. They are added to the metadata of its services.
 * @param leaveTimeout Maximum time to wait at shutdown until other nodes know that this node leaves.
 * @param keepInstancesWhenCutOff Whether to keep the last known instances if most members fall silent at once, because this
 *     node is then probably cut off itself.
 * @param expectedMembers How many members the cluster should have. Alerts and the cluster page compare their number with it;
 *     nodes do not.
 * @param registration The service that this application offers.
 * @param loadbalancer Calls to other services.
 * @param failFast Whether the start fails if no seed answers. The first node of a cluster cannot start with it.
 * @param allowedNetworks Networks in which members must have their address, such as 10.0.0.0/8 or fd00::/8. By default
 *     any.
 * @param acceptedLabel A second label that this node accepts while the cluster changes its label, or "none" to accept nodes
 *     without a label.
 * @param emergencyFile File that normally does not exist. While it exists, its lists of instances replace those of the cluster,
 *     and it can stop the node.
 * @param readyMembers DNS name that lists the members that are ready, such as a headless service. A starting instance passes
 *     its readiness probe once it is in one cluster with most of them, or there are none. By default it does not wait.
 * @param remote A cluster that this application calls without being a member.
 */
@ConfigurationProperties("gossip")
public record GossipProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String nodeName,
        @Nullable String bindAddress,
        @Nullable Integer bindPort,
        @Nullable Integer portFallback,
        @Nullable String advertiseAddress,
        @DefaultValue("0") int advertisePort,
        @Nullable List<String> seeds,
        @Nullable String snapshotFile,
        @DefaultValue("lan") Profile profile,
        @Nullable String zone,
        @Nullable String label,
        @DefaultValue("true") boolean compression,
        @Nullable List<String> compressors,
        @DefaultValue Encryption encryption,
        @DefaultValue Ssl ssl,
        @DefaultValue Map<String, String> tags,
        @DefaultValue("5s") Duration leaveTimeout,
        @DefaultValue("true") boolean keepInstancesWhenCutOff,
        @Nullable Integer expectedMembers,
        @DefaultValue Registration registration,
        @DefaultValue Loadbalancer loadbalancer,
        @DefaultValue("false") boolean failFast,
        @Nullable List<String> allowedNetworks,
        @Nullable String acceptedLabel,
        @Nullable String emergencyFile,
        @Nullable String readyMembers,
        @DefaultValue Remote remote) {

    /** Blanks, including the invisible characters in text copied from web pages, and quotes. */
    private static final Pattern AROUND = Pattern.compile("^[\\s\\p{Z}\\p{Cf}\"']+|[\\s\\p{Z}\\p{Cf}\"']+$");

    /**
     * Removes surrounding blanks and quotes.
     *
     * @param enabled see above
     * @param nodeName see above
     * @param bindAddress see above
     * @param bindPort see above
     * @param portFallback see above
     * @param advertiseAddress see above
     * @param advertisePort see above
     * @param seeds see above
     * @param snapshotFile see above
     * @param profile see above
     * @param zone see above
     * @param label see above
     * @param compression see above
     * @param compressors see above
     * @param encryption see above
     * @param ssl see above
     * @param tags see above
     * @param leaveTimeout see above
     * @param keepInstancesWhenCutOff see above
     * @param expectedMembers see above
     * @param registration see above
     * @param loadbalancer see above
     * @param failFast see above
     * @param allowedNetworks see above
     * @param acceptedLabel see above
     * @param emergencyFile see above
     * @param readyMembers see above
     * @param remote see above
     */
    @ConstructorBinding
    public GossipProperties {
        nodeName = textOrNull(nodeName);
        bindAddress = textOrNull(bindAddress);
        advertiseAddress = textOrNull(advertiseAddress);
        seeds = seeds == null ? null : texts(seeds);
        snapshotFile = textOrNull(snapshotFile);
        zone = textOrNull(zone);
        label = label == null ? null : text(label);
        compressors = compressors == null || texts(compressors).isEmpty() ? null : texts(compressors);
        tags = stripped(tags);
        allowedNetworks = allowedNetworks == null || texts(allowedNetworks).isEmpty() ? null : texts(allowedNetworks);
        acceptedLabel = textOrNull(acceptedLabel);
        emergencyFile = textOrNull(emergencyFile);
        readyMembers = textOrNull(readyMembers);
    }

    /**
     * Settings of a node without an emergency file, whose readiness does not wait for the cluster. Kept for compatibility.
     *
     * @param enabled see above
     * @param nodeName see above
     * @param bindAddress see above
     * @param bindPort see above
     * @param portFallback see above
     * @param advertiseAddress see above
     * @param advertisePort see above
     * @param seeds see above
     * @param snapshotFile see above
     * @param profile see above
     * @param zone see above
     * @param label see above
     * @param compression see above
     * @param compressors see above
     * @param encryption see above
     * @param ssl see above
     * @param tags see above
     * @param leaveTimeout see above
     * @param keepInstancesWhenCutOff see above
     * @param expectedMembers see above
     * @param registration see above
     * @param loadbalancer see above
     * @param failFast see above
     * @param allowedNetworks see above
     * @param acceptedLabel see above
     */
    public GossipProperties(
            boolean enabled,
            @Nullable String nodeName,
            @Nullable String bindAddress,
            @Nullable Integer bindPort,
            @Nullable Integer portFallback,
            @Nullable String advertiseAddress,
            int advertisePort,
            @Nullable List<String> seeds,
            @Nullable String snapshotFile,
            Profile profile,
            @Nullable String zone,
            @Nullable String label,
            boolean compression,
            @Nullable List<String> compressors,
            Encryption encryption,
            Ssl ssl,
            Map<String, String> tags,
            Duration leaveTimeout,
            boolean keepInstancesWhenCutOff,
            @Nullable Integer expectedMembers,
            Registration registration,
            Loadbalancer loadbalancer,
            boolean failFast,
            @Nullable List<String> allowedNetworks,
            @Nullable String acceptedLabel) {
        this(
                enabled,
                nodeName,
                bindAddress,
                bindPort,
                portFallback,
                advertiseAddress,
                advertisePort,
                seeds,
                snapshotFile,
                profile,
                zone,
                label,
                compression,
                compressors,
                encryption,
                ssl,
                tags,
                leaveTimeout,
                keepInstancesWhenCutOff,
                expectedMembers,
                registration,
                loadbalancer,
                failFast,
                allowedNetworks,
                acceptedLabel,
                null,
                null,
                new Remote(List.of(), null, null));
    }

    /**
     * Settings of a node that accepts no second label. Kept for compatibility.
     *
     * @param enabled see above
     * @param nodeName see above
     * @param bindAddress see above
     * @param bindPort see above
     * @param portFallback see above
     * @param advertiseAddress see above
     * @param advertisePort see above
     * @param seeds see above
     * @param snapshotFile see above
     * @param profile see above
     * @param zone see above
     * @param label see above
     * @param compression see above
     * @param compressors see above
     * @param encryption see above
     * @param ssl see above
     * @param tags see above
     * @param leaveTimeout see above
     * @param keepInstancesWhenCutOff see above
     * @param expectedMembers see above
     * @param registration see above
     * @param loadbalancer see above
     * @param failFast see above
     * @param allowedNetworks see above
     */
    public GossipProperties(
            boolean enabled,
            @Nullable String nodeName,
            @Nullable String bindAddress,
            @Nullable Integer bindPort,
            @Nullable Integer portFallback,
            @Nullable String advertiseAddress,
            int advertisePort,
            @Nullable List<String> seeds,
            @Nullable String snapshotFile,
            Profile profile,
            @Nullable String zone,
            @Nullable String label,
            boolean compression,
            @Nullable List<String> compressors,
            Encryption encryption,
            Ssl ssl,
            Map<String, String> tags,
            Duration leaveTimeout,
            boolean keepInstancesWhenCutOff,
            @Nullable Integer expectedMembers,
            Registration registration,
            Loadbalancer loadbalancer,
            boolean failFast,
            @Nullable List<String> allowedNetworks) {
        this(
                enabled,
                nodeName,
                bindAddress,
                bindPort,
                portFallback,
                advertiseAddress,
                advertisePort,
                seeds,
                snapshotFile,
                profile,
                zone,
                label,
                compression,
                compressors,
                encryption,
                ssl,
                tags,
                leaveTimeout,
                keepInstancesWhenCutOff,
                expectedMembers,
                registration,
                loadbalancer,
                failFast,
                allowedNetworks,
                null);
    }

    /**
     * Settings of a node that also starts if no seed answers, and allows any network. Kept for compatibility.
     *
     * @param enabled see above
     * @param nodeName see above
     * @param bindAddress see above
     * @param bindPort see above
     * @param portFallback see above
     * @param advertiseAddress see above
     * @param advertisePort see above
     * @param seeds see above
     * @param snapshotFile see above
     * @param profile see above
     * @param zone see above
     * @param label see above
     * @param compression see above
     * @param compressors see above
     * @param encryption see above
     * @param ssl see above
     * @param tags see above
     * @param leaveTimeout see above
     * @param keepInstancesWhenCutOff see above
     * @param expectedMembers see above
     * @param registration see above
     * @param loadbalancer see above
     */
    public GossipProperties(
            boolean enabled,
            @Nullable String nodeName,
            @Nullable String bindAddress,
            @Nullable Integer bindPort,
            @Nullable Integer portFallback,
            @Nullable String advertiseAddress,
            int advertisePort,
            @Nullable List<String> seeds,
            @Nullable String snapshotFile,
            Profile profile,
            @Nullable String zone,
            @Nullable String label,
            boolean compression,
            @Nullable List<String> compressors,
            Encryption encryption,
            Ssl ssl,
            Map<String, String> tags,
            Duration leaveTimeout,
            boolean keepInstancesWhenCutOff,
            @Nullable Integer expectedMembers,
            Registration registration,
            Loadbalancer loadbalancer) {
        this(
                enabled,
                nodeName,
                bindAddress,
                bindPort,
                portFallback,
                advertiseAddress,
                advertisePort,
                seeds,
                snapshotFile,
                profile,
                zone,
                label,
                compression,
                compressors,
                encryption,
                ssl,
                tags,
                leaveTimeout,
                keepInstancesWhenCutOff,
                expectedMembers,
                registration,
                loadbalancer,
                false,
                null);
    }

    /**
     * Settings without those for calls, which have their defaults. Kept for compatibility.
     *
     * @param enabled see above
     * @param nodeName see above
     * @param bindAddress see above
     * @param bindPort see above
     * @param portFallback see above
     * @param advertiseAddress see above
     * @param advertisePort see above
     * @param seeds see above
     * @param profile see above
     * @param zone see above
     * @param label see above
     * @param compression see above
     * @param encryption see above
     * @param tags see above
     * @param leaveTimeout see above
     * @param registration see above
     */
    public GossipProperties(
            boolean enabled,
            @Nullable String nodeName,
            @Nullable String bindAddress,
            @Nullable Integer bindPort,
            @Nullable Integer portFallback,
            @Nullable String advertiseAddress,
            int advertisePort,
            @Nullable List<String> seeds,
            Profile profile,
            @Nullable String zone,
            @Nullable String label,
            boolean compression,
            Encryption encryption,
            Map<String, String> tags,
            Duration leaveTimeout,
            Registration registration) {
        this(
                enabled,
                nodeName,
                bindAddress,
                bindPort,
                portFallback,
                advertiseAddress,
                advertisePort,
                seeds,
                null,
                profile,
                zone,
                label,
                compression,
                null,
                encryption,
                new Ssl(null, CertifiedNames.IGNORED, false),
                tags,
                leaveTimeout,
                true,
                null,
                registration,
                new Loadbalancer(true, true, true));
    }

    /**
     * Reads the properties for code that runs before or after the application context.
     *
     * @param binder the source of the properties
     * @return the values, without surrounding blanks and quotes, but not validated
     */
    public static GossipProperties of(Binder binder) {
        return binder.bindOrCreate(
                "gossip",
                Bindable.of(GossipProperties.class),
                new LenientValues(new MetadataVariables(BindHandler.DEFAULT)));
    }

    /** Whether the node has a key or a certificate. */
    boolean isEncrypted() {
        return encryption.key != null || encryption.keyringFile != null || ssl.bundle != null;
    }

    /** Removes blanks and quotes around a value. */
    static String text(String value) {
        return AROUND.matcher(value).replaceAll("");
    }

    private static @Nullable String textOrNull(@Nullable String value) {
        String text = value == null ? "" : text(value);
        return text.isEmpty() ? null : text;
    }

    /** Drops empty entries, which result from an extra comma or an unset variable. */
    private static List<String> texts(List<String> values) {
        return values.stream()
                .map(GossipProperties::text)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** Keeps quotes, which may be part of the text. */
    private static Map<String, String> stripped(Map<String, String> values) {
        Map<String, String> clean = new LinkedHashMap<>(values);
        clean.replaceAll((name, value) -> value.strip());
        return clean;
    }

    /**
     * A cluster that this application calls without being a member, for instance from a laptop.
     *
     * @param urls Agents that export the cluster, as a comma-separated list of https URLs. With them, the node stays on this
     *     machine, and ignores the settings with which it would join others.
     * @param password Password of the export.
     * @param sslBundle SSL bundle with the truststore for the agents' certificates, and with a client certificate if they need
     *     one. By default the truststore of the JVM.
     */
    public record Remote(
            @DefaultValue List<String> urls,
            @Nullable String password,
            @Nullable String sslBundle) {

        /**
         * Removes surrounding blanks and quotes. A password may begin or end with a quote, so it loses just a pair.
         *
         * @param urls see above
         * @param password see above
         * @param sslBundle see above
         */
        public Remote {
            urls = texts(urls);
            password = password == null
                    ? null
                    : password.strip()
                            .replaceFirst("(?s)^([\"'])(.*)\\1$", "$2")
                            .strip();
            sslBundle = textOrNull(sslBundle);
        }

        boolean isSet() {
            return !urls.isEmpty();
        }

        /** Hides the password, and the URLs, into which it may have been put by mistake. */
        @Override
        public String toString() {
            return "Remote[" + urls.size() + " URLs, sslBundle=" + sslBundle + "]";
        }
    }

    /**
     * Encryption between nodes, enabled by a key.
     *
     * @param key Encryption key of the cluster, base64 of 16, 24 or 32 random bytes. Use the same key on all nodes.
     * @param keyringFile File with the keys of the cluster, instead of a single key. The format is that of a Go serf
     *     agent.
     * @param verifyIncoming Whether to reject unencrypted messages. Set it to false only while you move a running
     *     cluster to encryption.
     * @param verifyOutgoing Whether to encrypt outgoing messages. Set it to false only while you move a running cluster
     *     to encryption.
     */
    public record Encryption(
            @Nullable String key,
            @Nullable String keyringFile,
            @DefaultValue("true") boolean verifyIncoming,
            @DefaultValue("true") boolean verifyOutgoing) {

        /**
         * Removes surrounding blanks and quotes.
         *
         * @param key see above
         * @param keyringFile see above
         * @param verifyIncoming see above
         * @param verifyOutgoing see above
         */
        public Encryption {
            key = key == null ? null : text(key);
            keyringFile = keyringFile == null ? null : text(keyringFile);
        }

        /** Hides the key. */
        @Override
        public String toString() {
            return "Encryption[key=" + (key == null ? "none" : "******") + ", keyringFile=" + keyringFile
                    + ", verifyIncoming=" + verifyIncoming + ", verifyOutgoing=" + verifyOutgoing + "]";
        }
    }

    /**
     * Certificates of the nodes, which then need no shared key.
     *
     * @param bundle SSL bundle with the certificate of this node and the authority of the cluster. All nodes need a
     *     certificate of that authority.
     * @param names What the names in certificates mean. With verified, a node can only use a name, and offer services, that
     *     its certificate covers. First use proven on all nodes of a running cluster.
     * @param quic Whether to use QUIC with members that do so, too, so that the cluster only needs its UDP port. Requires
     *     io.netty:netty-codec-native-quic.
     */
    public record Ssl(
            @Nullable String bundle,
            @DefaultValue("ignored") CertifiedNames names,
            @DefaultValue("false") boolean quic) {

        /**
         * Removes surrounding blanks and quotes.
         *
         * @param bundle see above
         * @param names see above
         * @param quic see above
         */
        public Ssl {
            bundle = bundle == null ? null : text(bundle);
        }
    }

    /**
     * The service that this application offers.
     *
     * @param enabled Whether to offer this application as a service. If false, it only finds other services.
     * @param serviceName Name of the service; case does not matter. By default the name of the application.
     * @param instanceId Id of this instance, unique in the cluster. By default the name of the node.
     * @param host Host name or IP address at which callers reach this application. By default the address of the node,
     *     or server.address if set.
     * @param port Port at which callers reach this application. By default the port of its web server, or else of its
     *     gRPC server.
     * @param secure Whether callers use HTTPS. By default true if the web server has a certificate.
     * @param metadata Metadata of the service.
     * @param drainDelay How long to accept requests at shutdown after the node has announced its leave.
     * @param initialStatus Initial status of the service: UP, or OUT_OF_SERVICE until an operator changes it.
     * @param health Health group that must be UP, or else callers prefer other instances. Also all, for all health
     *     indicators, or none.
     * @param reportErrors Whether to tell callers when several calls in a row have ended in a server error.
     * @param warmUp How long the share of calls grows after the service is first offered; 0 means the full share at once.
     * @param hintedOnly Whether to take only calls whose hint asks for this instance. Requires the metadata "hint".
     */
    public record Registration(
            @DefaultValue("true") boolean enabled,
            @Nullable String serviceName,
            @Nullable String instanceId,
            @Nullable String host,
            @Nullable Integer port,
            @Nullable Boolean secure,
            @DefaultValue Map<String, String> metadata,
            @DefaultValue("1s") Duration drainDelay,
            @DefaultValue("UP") String initialStatus,
            @DefaultValue("readiness") String health,
            @DefaultValue("true") boolean reportErrors,
            @DefaultValue("0s") Duration warmUp,
            @DefaultValue("false") boolean hintedOnly) {

        private static final String READINESS = "readiness";

        /**
         * Removes surrounding blanks and quotes.
         *
         * @param enabled see above
         * @param serviceName see above
         * @param instanceId see above
         * @param host see above
         * @param port see above
         * @param secure see above
         * @param metadata see above
         * @param drainDelay see above
         * @param initialStatus see above
         * @param health see above
         * @param reportErrors see above
         * @param warmUp see above
         * @param hintedOnly see above
         */
        @ConstructorBinding
        public Registration {
            serviceName = textOrNull(serviceName);
            instanceId = textOrNull(instanceId);
            host = textOrNull(host);
            metadata = stripped(metadata);
            String status = textOrNull(initialStatus);
            initialStatus =
                    status == null ? "UP" : status.toUpperCase(Locale.ROOT).replace('-', '_');
            health = Objects.requireNonNullElse(textOrNull(health), READINESS);
        }

        /**
         * Settings with the defaults for what an instance reports about itself. Kept for compatibility.
         *
         * @param enabled see above
         * @param serviceName see above
         * @param instanceId see above
         * @param host see above
         * @param port see above
         * @param secure see above
         * @param metadata see above
         * @param drainDelay see above
         * @param initialStatus see above
         */
        public Registration(
                boolean enabled,
                @Nullable String serviceName,
                @Nullable String instanceId,
                @Nullable String host,
                @Nullable Integer port,
                @Nullable Boolean secure,
                Map<String, String> metadata,
                Duration drainDelay,
                String initialStatus) {
            this(
                    enabled,
                    serviceName,
                    instanceId,
                    host,
                    port,
                    secure,
                    metadata,
                    drainDelay,
                    initialStatus,
                    READINESS,
                    true,
                    Duration.ZERO,
                    false);
        }

        /**
         * The same settings for an instance whose port is known.
         *
         * @param id its id; null for the default
         * @param data its metadata
         * @return new settings
         */
        public Registration with(@Nullable String id, Map<String, String> data) {
            return new Registration(
                    enabled,
                    serviceName,
                    id,
                    host,
                    port,
                    secure,
                    data,
                    drainDelay,
                    initialStatus,
                    health,
                    reportErrors,
                    warmUp,
                    hintedOnly);
        }

        /**
         * Settings of a service with the initial status {@code UP}.
         *
         * @param enabled whether to offer this application as a service
         * @param serviceName name of the service
         * @param instanceId id of this instance
         * @param host host name or IP address at which callers reach this application
         * @param port port at which callers reach this application
         * @param secure whether callers use HTTPS
         * @param metadata metadata of the service
         * @param drainDelay how long to accept requests after the node has announced its leave
         */
        public Registration(
                boolean enabled,
                @Nullable String serviceName,
                @Nullable String instanceId,
                @Nullable String host,
                @Nullable Integer port,
                @Nullable Boolean secure,
                Map<String, String> metadata,
                Duration drainDelay) {
            this(enabled, serviceName, instanceId, host, port, secure, metadata, drainDelay, "UP");
        }
    }

    /**
     * Calls to other services whose instances Spring Cloud LoadBalancer or gRPC chooses.
     *
     * @param avoidSuspected Whether to avoid instances that the cluster suspects of having failed, while enough others
     *     remain.
     * @param learnFromCalls Whether to avoid an instance after it has refused a connection from this application, or
     *     its process has ended. To notice that, the node keeps an idle connection to each member that is called.
     * @param retryRefused Whether to send a call to another instance if the chosen one refuses connections. A call
     *     that is not idempotent is still sent only once.
     * @param avoidSick Whether to avoid instances whose calls fail, hang or are much slower than those of the others.
     * @param useWeights Whether the metadata "weight" of an instance determines its share of the calls.
     * @param avoidSickExcept Names of the services whose instances are not avoided for failing, hanging or slow calls.
     * @param zoneOverload How many calls an instance may get so that calls stay in their zone, as a multiple of the
     *     average, such as 1.25. Further calls go to other zones. By default calls stay while their zone has an instance.
     * @param keyHeaders For each name of a service, the header or gRPC metadata with the key of a call. Calls with the same
     *     key go to the same instance.
     * @param fallbacks For each name of a service, another service that gets its calls while it has no usable instance,
     *     such as one that an agent imports from another cluster.
     */
    public record Loadbalancer(
            @DefaultValue("true") boolean avoidSuspected,
            @DefaultValue("true") boolean learnFromCalls,
            @DefaultValue("true") boolean retryRefused,
            @DefaultValue("true") boolean avoidSick,
            @DefaultValue("false") boolean useWeights,
            @DefaultValue List<String> avoidSickExcept,
            @Nullable Double zoneOverload,
            @DefaultValue Map<String, String> keyHeaders,
            @DefaultValue Map<String, String> fallbacks) {

        /**
         * Creates the settings.
         *
         * @param avoidSuspected see above
         * @param learnFromCalls see above
         * @param retryRefused see above
         * @param avoidSick see above
         * @param useWeights see above
         * @param avoidSickExcept see above
         * @param zoneOverload see above
         * @param keyHeaders see above
         * @param fallbacks see above
         */
        @ConstructorBinding
        public Loadbalancer {
            avoidSickExcept = texts(avoidSickExcept);
            keyHeaders = withoutEmptyValues(keyHeaders);
            fallbacks = withoutEmptyValues(fallbacks);
        }

        private static Map<String, String> withoutEmptyValues(Map<String, String> byService) {
            Map<String, String> texts = new LinkedHashMap<>(byService);
            texts.replaceAll((service, value) -> text(value));
            texts.values().removeIf(String::isEmpty);
            return texts;
        }

        /**
         * Settings that prefer the own zone strictly, route no call by its key, and have no fallbacks. Kept for compatibility.
         *
         * @param avoidSuspected see above
         * @param learnFromCalls see above
         * @param retryRefused see above
         * @param avoidSick see above
         * @param useWeights see above
         * @param avoidSickExcept see above
         */
        public Loadbalancer(
                boolean avoidSuspected,
                boolean learnFromCalls,
                boolean retryRefused,
                boolean avoidSick,
                boolean useWeights,
                List<String> avoidSickExcept) {
            this(
                    avoidSuspected,
                    learnFromCalls,
                    retryRefused,
                    avoidSick,
                    useWeights,
                    avoidSickExcept,
                    null,
                    Map.of(),
                    Map.of());
        }

        /**
         * Settings without exceptions for single services. Kept for compatibility.
         *
         * @param avoidSuspected see above
         * @param learnFromCalls see above
         * @param retryRefused see above
         * @param avoidSick see above
         * @param useWeights see above
         */
        public Loadbalancer(
                boolean avoidSuspected,
                boolean learnFromCalls,
                boolean retryRefused,
                boolean avoidSick,
                boolean useWeights) {
            this(avoidSuspected, learnFromCalls, retryRefused, avoidSick, useWeights, List.of());
        }

        /**
         * Settings that avoid sick instances and ignore weights. Kept for compatibility.
         *
         * @param avoidSuspected see above
         * @param learnFromCalls see above
         * @param retryRefused see above
         */
        public Loadbalancer(boolean avoidSuspected, boolean learnFromCalls, boolean retryRefused) {
            this(avoidSuspected, learnFromCalls, retryRefused, true, false);
        }
    }
}

package io.gossip.discovery.internal;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Settings;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.util.Map;

/**
 * An instance that a member offers for a process that is not a member. Several members may have a copy with the same service and id.
 *
 * @param service name of the service
 * @param id unique within the service
 * @param host where callers reach it: a host name or an IP address
 * @param ip the address of that host, or empty; it tells whether the process is a member as well
 * @param port 1 to 65535; may be 0 unless the status is {@link #UP}
 * @param secure whether it uses TLS
 * @param status any text; callers see the instance while it is {@link #UP}
 * @param version the copy with the highest one counts
 * @param metadata shown to callers
 * @param notes for other members that offer such instances; not shown to callers
 */
public record ProxiedInstance(
        String service,
        String id,
        String host,
        String ip,
        int port,
        boolean secure,
        String status,
        long version,
        Map<String, String> metadata,
        Map<String, String> notes) {

    /** The status of an instance that takes calls. */
    public static final String UP = "UP";

    private static final int FIELDS = 10;

    /**
     * Checks the values and copies the maps.
     *
     * @param service name of the service, not empty
     * @param id unique within the service, not empty
     * @param host a host name or an IP address
     * @param ip the address of that host, or empty
     * @param port 1 to 65535; may be 0 unless the status is {@link #UP}
     * @param secure whether it uses TLS
     * @param status any text
     * @param version the copy with the highest one counts
     * @param metadata shown to callers
     * @param notes not shown to callers
     * @throws IllegalArgumentException if a value is invalid
     */
    public ProxiedInstance {
        if (service.isEmpty() || id.isEmpty()) {
            throw new ConfigurationException(service.isEmpty() ? "service" : "id", "empty", "a name");
        }
        String parsed = ServiceHost.parse(host);
        if (parsed == null) {
            throw new ConfigurationException("host", "'" + Printable.of(host) + "'", ServiceHost.ALLOWED);
        }
        host = parsed;
        Settings.between("port", port, status.equals(UP) ? 1 : 0, Address.MAX_PORT);
        metadata = Map.copyOf(metadata);
        notes = Map.copyOf(notes);
    }

    /**
     * The size of this instance in a page.
     *
     * @return bytes
     */
    public int bytes() {
        return encode().length();
    }

    /**
     * Chooses between two copies.
     *
     * @param other the copy of a member whose name sorts later
     * @return the one that counts
     */
    public ProxiedInstance orLater(ProxiedInstance other) {
        return other.version > version ? other : this;
    }

    Bytes encode() {
        WireOutput bytes = new WireOutput(256);
        MsgpackWriter out = new MsgpackWriter(bytes);
        out.writeArrayHeader(FIELDS);
        out.writeString(service);
        out.writeString(id);
        out.writeString(host);
        out.writeString(ip);
        out.writeUnsigned(port);
        out.writeBoolean(secure);
        out.writeString(status);
        out.writeSigned(version);
        PageStrings.write(metadata, out);
        PageStrings.write(notes, out);
        return bytes.toBytes();
    }

    /** Skips fields that a later release may append. */
    static ProxiedInstance read(MsgpackReader in) throws WireException {
        int fields = in.readArrayHeader();
        if (fields < FIELDS) {
            throw new WireException(WireException.Reason.MALFORMED, "an instance with " + fields + " fields");
        }
        ProxiedInstance instance = new ProxiedInstance(
                PageStrings.read(in),
                PageStrings.read(in),
                PageStrings.read(in),
                PageStrings.read(in),
                (int) in.readUnsigned(Address.MAX_PORT),
                in.readBoolean(),
                PageStrings.read(in),
                in.readSigned(),
                PageStrings.readMap(in),
                PageStrings.readMap(in));
        for (int unknown = FIELDS; unknown < fields; unknown++) {
            in.skipValue();
        }
        return instance;
    }
}

package io.gossip.internal.address;

import io.gossip.transport.AddressLookup;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Finds the nodes behind a seed. A name such as {@code _gossip._tcp.example.org} stands for the hosts and ports in its SRV records (RFC 2782),
 * whatever their priority and weight, since a node joins all its seeds. Other names, and one without such records, are host names.
 */
public final class SeedLookup implements AddressLookup {

    private static final Pattern SERVICE = Pattern.compile("_[^.]+\\._(tcp|udp)\\..+", Pattern.CASE_INSENSITIVE);

    /** Each target takes a look-up of its own, and all must end within seconds. The next attempt draws others. */
    static final int MAX_TARGETS = 32;

    private final String servers;
    private final AddressLookup hosts;

    /** Asks the DNS servers of this machine. */
    public SeedLookup() {
        this("dns:", AddressLookup::byName);
    }

    SeedLookup(String servers, AddressLookup hosts) {
        this.servers = servers;
        this.hosts = hosts;
    }

    @Override
    public List<InetSocketAddress> find(String host, int port) throws Exception {
        if (!SERVICE.matcher(host).matches()) {
            return hosts.find(host, port);
        }
        List<InetSocketAddress> targets;
        try {
            targets = Dns.targets(servers, host);
        } catch (UnknownHostException noRecords) {
            try {
                return hosts.find(host, port);
            } catch (UnknownHostException noHostEither) {
                throw noRecords;
            }
        }
        return resolve(host, targets);
    }

    private List<InetSocketAddress> resolve(String service, List<InetSocketAddress> targets) throws Exception {
        Collections.shuffle(targets);
        List<InetSocketAddress> nodes = new ArrayList<>();
        String failure = "";
        for (InetSocketAddress target : targets.subList(0, Math.min(targets.size(), MAX_TARGETS))) {
            try {
                nodes.addAll(hosts.find(target.getHostString(), target.getPort()));
            } catch (UnknownHostException e) {
                failure = String.valueOf(e.getMessage());
            }
        }
        if (nodes.isEmpty()) {
            throw new UnknownHostException("no host in the SRV records of " + service + " has an address: " + failure);
        }
        return nodes;
    }

    /** A class of its own, so that other seeds work in a runtime without the module {@code java.naming}. */
    private static final class Dns {

        /** At least one unresolved address. */
        static List<InetSocketAddress> targets(String servers, String service) throws UnknownHostException {
            List<InetSocketAddress> targets = new ArrayList<>();
            try {
                Attribute records = query(servers, service);
                for (int i = 0; records != null && i < records.size(); i++) {
                    String[] fields = records.get(i).toString().split(" ", 4); // priority, weight, port, host
                    int port = Integer.parseInt(fields[2]);
                    if (port != 0 && !fields[3].equals(".")) { // a dot says that the service is not offered
                        targets.add(InetSocketAddress.createUnresolved(fields[3], port));
                    }
                }
            } catch (NamingException e) {
                throw new UnknownHostException("no SRV records for " + service + ": " + e);
            }
            if (targets.isEmpty()) {
                throw new UnknownHostException("no SRV records for " + service);
            }
            return targets;
        }

        // The provider for DNS returns texts, not objects. The name of a seed has no colon, so it selects no other one.
        @SuppressWarnings("BanJNDI")
        private static Attribute query(String servers, String service) throws NamingException {
            Properties settings = new Properties();
            settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
            settings.setProperty(Context.PROVIDER_URL, servers);
            settings.setProperty("com.sun.jndi.dns.timeout.retries", "2"); // 1 s and 2 s; the default waits for 15 s
            InitialDirContext dns = new InitialDirContext(settings);
            try {
                return dns.getAttributes(service, new String[] {"SRV"}).get("SRV");
            } finally {
                dns.close();
            }
        }
    }
}

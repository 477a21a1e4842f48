package io.gossip;

import io.gossip.discovery.Catalog;
import io.gossip.runtime.NamedList;
import io.gossip.runtime.Printable;
import io.gossip.serf.Member;
import io.gossip.serf.internal.Attached;
import io.gossip.serf.internal.Attachment.Kind;
import io.gossip.serf.internal.Page;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes the services that a program has found in the tags of a cluster of which it is not a member. */
final class AttachmentLookup {

    private static final Logger log = LoggerFactory.getLogger(AttachmentLookup.class);

    private record Announced(Member member, Kind kind, Bytes root) {}

    private final List<Announced> announced = new ArrayList<>();
    private final Map<Bytes, Page> pages = new HashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();

    private AttachmentLookup() {}

    /**
     * The services of the members, with their attachments as far as these can be fetched.
     *
     * @param withInstances whether to list the instances that agents offer for other processes
     * @param fetch gets the nodes to ask for each page, and returns the pages that have arrived
     */
    static Catalog catalog(
            List<Member> members,
            boolean withInstances,
            Function<Map<Bytes, List<InetSocketAddress>>, Map<Bytes, Bytes>> fetch) {
        AttachmentLookup lookup = new AttachmentLookup();
        for (Member member : members) {
            for (Kind kind : withInstances ? List.of(Kind.values()) : List.of(Kind.METADATA)) {
                Bytes root = kind.rootIn(member.tags());
                if (root != null) {
                    lookup.announced.add(new Announced(member, kind, root));
                }
            }
        }
        lookup.fetch(one -> List.of(one.root), fetch);
        lookup.fetch(lookup::parts, fetch);
        return Catalog.of(members, lookup.attached(Kind.METADATA), lookup.attached(Kind.INSTANCES));
    }

    /** Asks one member for all pages, and then the owners. */
    private void fetch(
            Function<Announced, List<Bytes>> needed,
            Function<Map<Bytes, List<InetSocketAddress>>, Map<Bytes, Bytes>> fetch) {
        Map<Bytes, List<InetSocketAddress>> wanted = new LinkedHashMap<>();
        for (Announced one : announced) {
            List<InetSocketAddress> sources = Stream.of(announced.get(0), one, announced.get(announced.size() - 1))
                    .map(source -> source.member.address().socketAddress())
                    .distinct()
                    .toList();
            needed.apply(one).forEach(part -> wanted.putIfAbsent(part, sources));
        }
        wanted.keySet().removeAll(pages.keySet());
        if (!wanted.isEmpty()) {
            fetch.apply(wanted)
                    .forEach((fingerprint, content) -> pages.put(fingerprint, new Page(content, this::warn)));
        }
    }

    /** A look-up has no meters, and logs only its first malformed page. */
    private void warn(WireException why) {
        if (warned.compareAndSet(false, true)) {
            log.warn("Dropped a part of what a member offers: {}", Printable.of(String.valueOf(why.getMessage())));
        }
    }

    private List<Bytes> parts(Announced one) {
        Page first = pages.get(one.root);
        return first == null ? List.of() : one.kind.parts(one.root, first.bytes());
    }

    private NamedList<Attached> attached(Kind kind) {
        List<Attached> complete = new ArrayList<>();
        for (Announced one : announced) {
            if (one.kind == kind
                    && pages.containsKey(one.root)
                    && pages.keySet().containsAll(parts(one))) {
                List<Page> content =
                        parts(one).stream().distinct().map(pages::get).toList();
                complete.add(
                        new Attached(one.member.name(), Attached.State.COMPLETE, one.member.tags(), content, null));
            }
        }
        return new NamedList<>(complete, Attached::member);
    }
}

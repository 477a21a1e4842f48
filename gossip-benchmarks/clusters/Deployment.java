import io.gossip.discovery.internal.ProxiedInstance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/** The 200 exported instances of one cluster. The oldest is replaced at random times, four times a second on average. */
final class Deployment {

    static final int INSTANCES = 200;

    private final String service;
    private final Map<String, String> constants;
    private final Random random;
    private final Deque<ProxiedInstance> instances = new ArrayDeque<>();
    private int made;
    private long nextMillis;

    Deployment(String service, Map<String, String> constants, long nowMillis) {
        this.service = service;
        this.constants = constants;
        this.random = new Random(service.hashCode() * 0x9E3779B97F4A7C15L);
        this.nextMillis = nowMillis;
        while (made < INSTANCES) {
            add(nowMillis);
        }
    }

    /** The instances at that time. Their metadata has their {@code number}, and {@code since} when they exist. */
    List<ProxiedInstance> at(long millis) {
        for (; nextMillis <= millis; nextMillis += random.nextInt(500)) {
            instances.remove();
            add(nextMillis);
        }
        return List.copyOf(instances);
    }

    private void add(long millis) {
        int number = made++;
        var metadata = new HashMap<>(constants);
        metadata.putAll(Map.of("zone", "zone-" + number % 3, "number", "" + number, "since", "" + millis));
        String id = "billing-" + Long.toHexString(random.nextLong());
        String host = "10.9." + random.nextInt(250) + "." + (1 + random.nextInt(250));
        instances.add(new ProxiedInstance(service, id, host, "", 8080, false, ProxiedInstance.UP, 1, metadata, Map.of()));
    }

    /** Times the changes as one reader sees them. A change has arrived when the new instance is listed and the old one is gone. */
    static final class Follower {

        private long newest = Long.MAX_VALUE;

        <T> void see(List<T> instances, BiFunction<T, String, String> metadata, Samples delays) {
            long now = System.currentTimeMillis();
            ToLongFunction<T> number = one -> Long.parseLong(metadata.apply(one, "number"));
            instances.stream().mapToLong(number).min().ifPresent(oldest -> {
                long before = newest;
                newest = oldest + INSTANCES - 1;
                instances.stream()
                        .filter(one -> number.applyAsLong(one) > before && number.applyAsLong(one) <= newest)
                        .forEach(one -> delays.add(now - Long.parseLong(metadata.apply(one, "since"))));
            });
        }
    }
}

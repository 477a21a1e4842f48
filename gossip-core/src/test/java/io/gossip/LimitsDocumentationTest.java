package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.gossip.memberlist.InputConfig;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.wire.WireLimits;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the limits on input in {@code docs/design/input.md} with the code. */
class LimitsDocumentationTest {

    private static final Path PAGE = Path.of("../docs/design/input.md");

    private static final Pattern ROW = Pattern.compile("\\| `(\\w+\\.\\w+)` \\| ([\\d,]+(?: s)?) \\| .*");

    private final Map<String, String> documented = documented();

    @Test
    void everyLimitHasTheDocumentedValue() throws ReflectiveOperationException {
        Map<String, String> actual = new TreeMap<>();
        for (String limit : documented.keySet()) {
            actual.put(limit, text(valueOf(limit)));
        }
        assertThat(documented).hasSizeGreaterThan(30).isEqualTo(actual);
    }

    @Test
    void everyLimitIsDocumented() {
        Set<String> all = new TreeSet<>();
        for (Class<?> type : List.of(WireLimits.class, InputConfig.class)) {
            for (RecordComponent component : type.getRecordComponents()) {
                all.add(type.getSimpleName() + "." + component.getName());
            }
        }
        assertThat(documented.keySet()).containsAll(all);
    }

    private static Map<String, String> documented() {
        Map<String, String> limits = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(PAGE)) {
                Matcher row = ROW.matcher(line);
                if (row.matches()) {
                    limits.put(row.group(1), row.group(2));
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return limits;
    }

    /** The default of a setting, or the value of a constant. */
    private static Object valueOf(String limit) throws ReflectiveOperationException {
        String type = limit.substring(0, limit.indexOf('.'));
        String name = limit.substring(limit.indexOf('.') + 1);
        MemberlistConfig node = MemberlistConfig.lan("n").build();
        for (Record config : List.of(
                WireLimits.DEFAULTS, node.input(), node.admission(), node.streams(), NettyTransportConfig.defaults())) {
            if (config.getClass().getSimpleName().equals(type)) {
                return config.getClass().getMethod(name).invoke(config);
            }
        }
        JavaClass owner = ArchitectureTest.CODE.stream()
                .filter(each -> each.isTopLevelClass() && each.getSimpleName().equals(type))
                .findFirst()
                .orElseThrow(() -> new ClassNotFoundException(type));
        Field constant = owner.reflect().getDeclaredField(name);
        constant.setAccessible(true);
        return constant.get(null);
    }

    private static String text(Object value) {
        return value instanceof Duration duration
                ? duration.toSeconds() + " s"
                : String.format(Locale.ROOT, "%,d", ((Number) value).longValue());
    }
}

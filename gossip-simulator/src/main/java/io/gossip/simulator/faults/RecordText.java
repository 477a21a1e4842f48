package io.gossip.simulator.faults;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and prints records as their {@link Syntax} declares. */
final class RecordText {

    /** All faults, in the order of the documentation. */
    static final List<Class<? extends Fault>> FAULTS = List.of(
            Loss.class,
            BurstLoss.class,
            Duplication.class,
            Reordering.class,
            Delay.class,
            Corruption.class,
            MtuBlackHole.class,
            Partition.class,
            Rejection.class,
            Ring.class,
            Bridge.class,
            Freeze.class,
            Suspend.class,
            Stall.class,
            Starve.class,
            Slow.class,
            Handshake.class,
            Drift.class,
            Jump.class,
            DelegateTrouble.class,
            ReceiveBuffer.class,
            Crash.class,
            Kill.class,
            Leave.class,
            Deploy.class,
            Join.class,
            Guests.class,
            Restart.class,
            RollOut.class,
            KeyRotation.class,
            Meta.class,
            Instances.class,
            Broadcasts.class,
            Send.class,
            Crowd.class,
            NameConflict.class,
            Intruder.class,
            Takeover.class,
            FullTable.class,
            RefusedCalls.class,
            Refusal.class,
            Exhaustion.class,
            Reset.class,
            Disconnect.class,
            Trickle.class,
            Discovery.class,
            Flip.class);

    static final List<Class<? extends Latency>> LATENCIES = List.of(
            Latency.Fixed.class,
            Latency.Uniform.class,
            Latency.Normal.class,
            Latency.LogNormal.class,
            Latency.Regions.class);

    private static final Map<Class<?>, FaultForm> FORMS = Stream.<Class<?>>concat(FAULTS.stream(), LATENCIES.stream())
            .collect(Collectors.toMap(type -> type, RecordText::declaredForm));

    private static final Map<Class<?>, Function<WordReader, Object>> READERS = Map.of(
            Duration.class, WordReader::time,
            Targets.class, WordReader::hosts,
            Links.class, WordReader::links,
            Latency.class, FaultParser::readLatency,
            Fault.class, FaultParser::read);

    private static final double MIN_SHARE = 0.01;
    private static final Duration MIN_COST = Duration.ofMillis(1);

    private RecordText() {}

    static FaultForm form(Class<?> type) {
        return Objects.requireNonNull(FORMS.get(type), () -> type + " has no syntax");
    }

    private static FaultForm declaredForm(Class<?> type) {
        Syntax syntax = Objects.requireNonNull(type.getAnnotation(Syntax.class), () -> type + " declares no syntax");
        String[] parts = syntax.value().split(": ", 2);
        String[] words = parts[0].split(" ", 2);
        return new FaultForm(words[0], words[1], parts.length > 1 ? parts[1] : "");
    }

    static List<FaultForm> forms(List<? extends Class<?>> types) {
        return types.stream().map(RecordText::form).toList();
    }

    /** Reads the words after the keyword. */
    static <T> T read(Class<T> type, WordReader words) {
        String[] parameters = parameters(type);
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = isLeftOut(parameters[i], values[0])
                    ? Duration.ZERO
                    : value(components[i].getType(), parameters[i], words);
        }
        return create(type, values);
    }

    private static Object value(Class<?> type, String parameter, WordReader words) {
        if (type == double.class) {
            return isShare(parameter) ? words.share() : words.decimal();
        }
        if (type == int.class) {
            return words.number(unit(parameter));
        }
        if (type == boolean.class) {
            return words.takeIf(word(parameter));
        }
        Function<WordReader, Object> reader = READERS.get(type);
        return reader == null ? words.oneOf(type.getEnumConstants(), isOptional(parameter)) : reader.apply(words);
    }

    /** The whole text, which is read back to an equal record. */
    static String of(Record written) {
        StringBuilder text = new StringBuilder(form(written.getClass()).keyword());
        String[] parameters = parameters(written.getClass());
        Object[] values = values(written);
        for (int i = 0; i < values.length; i++) {
            if (!isLeftOut(parameters[i], values[0])) {
                text.append(text(values[i], parameters[i]));
            }
        }
        return text.toString();
    }

    /** With a space in front, unless it is left out. */
    private static String text(Object value, String parameter) {
        if (value instanceof Links) {
            return value.toString();
        }
        if (value instanceof Boolean present) {
            return present ? " " + word(parameter) : "";
        }
        if (value instanceof Enum<?> constant) {
            boolean isDefault = constant.getDeclaringClass().getEnumConstants()[0] == constant;
            return isOptional(parameter) && isDefault ? "" : " " + WordReader.name(constant);
        }
        if (value instanceof Double number) {
            return " " + (isShare(parameter) ? Notation.percent(number) : number);
        }
        if (value instanceof Duration time) {
            return " " + Notation.duration(time);
        }
        return " " + value + (value instanceof Integer ? unit(parameter) : "");
    }

    /** The same fault with fewer hosts, and with half of its share in whole percent, of its number or of its CPU time. */
    static List<Fault> milder(Fault fault) {
        List<Fault> milder = new ArrayList<>();
        if (FAULTS.contains(fault.getClass())) {
            Object[] values = values(fault);
            RecordComponent[] components = fault.getClass().getRecordComponents();
            for (int i = 0; i < values.length; i++) {
                Object less = less(components[i].getName(), values[i]);
                if (less != null) {
                    Object[] changed = values.clone();
                    changed[i] = less;
                    milder.add(create(fault.getClass(), changed));
                }
            }
        }
        return milder;
    }

    private static @Nullable Object less(String component, Object value) {
        if (value instanceof Targets targets) {
            return targets.fewer().orElse(null);
        }
        if (value instanceof Double share) {
            double half = Math.floor(share * 50) / 100;
            return half < MIN_SHARE || half >= share ? null : half;
        }
        if (component.equals("count") && value instanceof Integer count) {
            return count > 1 ? count / 2 : null;
        }
        if (component.equals("cost") && value instanceof Duration cost) {
            return cost.compareTo(MIN_COST) > 0 ? cost.dividedBy(2) : null;
        }
        return null;
    }

    private static String[] parameters(Class<?> type) {
        return form(type).parameters().split(" ", -1);
    }

    private static boolean isShare(String parameter) {
        return parameter.equals("<share>");
    }

    private static boolean isOptional(String parameter) {
        return parameter.startsWith("[");
    }

    /** Of all delegates in trouble, only slow ones take a time. */
    private static boolean isLeftOut(String parameter, Object firstValue) {
        return parameter.equals("[time]") && firstValue != DelegateTrouble.Kind.SLOW;
    }

    private static String word(String parameter) {
        return parameter.substring(1, parameter.length() - 1);
    }

    private static String unit(String parameter) {
        return parameter.substring(parameter.indexOf('>') + 1);
    }

    private static Object[] values(Object written) {
        return Arrays.stream(written.getClass().getRecordComponents())
                .map(component -> call(() -> component.getAccessor().invoke(written)))
                .toArray();
    }

    private static <T> T create(Class<T> type, Object[] values) {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        return call(() -> type.getDeclaredConstructor(types).newInstance(values));
    }

    private interface Reflection<T> {
        T call() throws ReflectiveOperationException;
    }

    private static <T> T call(Reflection<T> reflection) {
        try {
            return reflection.call();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refused) {
                throw refused;
            }
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.gossip.spring.boot.internal;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds out which beans an application has, without creating them. */
public final class BeanTypes {

    private BeanTypes() {}

    /** Whether there is a bean of a type from an optional library. Add the name to {@code GossipRuntimeHints}. */
    public static boolean hasBean(ListableBeanFactory beans, String type) {
        ClassLoader loader = BeanTypes.class.getClassLoader();
        return ClassUtils.isPresent(type, loader) && hasBean(beans, ClassUtils.resolveClassName(type, loader));
    }

    /** Whether there is a bean of a type. */
    public static boolean hasBean(ListableBeanFactory beans, Class<?> type) {
        return beans.getBeanNamesForType(type, true, false).length > 0;
    }
}

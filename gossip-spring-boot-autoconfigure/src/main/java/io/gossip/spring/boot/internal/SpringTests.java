package io.gossip.spring.boot.internal;

import org.springframework.beans.factory.BeanFactory;

/** Recognizes the contexts of an application's tests. */
public final class SpringTests {

    /** Every context of Spring's test support has this bean; see the package {@code test}. */
    private static final String BEAN_OF_TESTS = "gossipVirtualMembers";

    private SpringTests() {}

    /**
     * Whether Spring's test support runs the application.
     *
     * @param beans the application's context, or a child of it
     * @return true in a test
     */
    public static boolean isTest(BeanFactory beans) {
        return beans.containsBean(BEAN_OF_TESTS);
    }
}

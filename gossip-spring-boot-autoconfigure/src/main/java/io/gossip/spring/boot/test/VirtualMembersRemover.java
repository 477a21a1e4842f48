package io.gossip.spring.boot.test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Removes the {@link VirtualMembers} after each test method, because other tests may use the same context. */
final class VirtualMembersRemover implements TestExecutionListener {

    @Override
    public void beforeTestMethod(TestContext test) {
        RunningTest.begin();
    }

    @Override
    public void afterTestMethod(TestContext test) {
        try {
            if (test.hasApplicationContext()
                    && test.getApplicationContext() instanceof ConfigurableApplicationContext context
                    && context.getBeanFactory().getSingleton(GossipContextCustomizerFactory.MEMBERS)
                            instanceof VirtualMembers members) {
                members.close();
            }
        } finally {
            RunningTest.end();
        }
    }
}

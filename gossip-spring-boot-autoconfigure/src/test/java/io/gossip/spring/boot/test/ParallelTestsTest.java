package io.gossip.spring.boot.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.gossip.GossipNode;
import io.gossip.spring.boot.GossipAutoConfiguration;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/** Two tests that share a context, each on a thread of its own, as JUnit runs them in parallel. */
@Timeout(60)
class ParallelTestsTest {

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(GossipAutoConfiguration.class)
    static class Application {}

    @ContextConfiguration(classes = Application.class)
    static class Example {}

    private final TestContextManager spring = new TestContextManager(Example.class);
    private final ApplicationContext context = spring.getTestContext().getApplicationContext();
    private final VirtualMembers members = context.getBean(VirtualMembers.class);
    private final ParallelTest first = new ParallelTest();
    private final ParallelTest second = new ParallelTest();

    ParallelTestsTest() throws Exception {}

    @AfterEach
    void stop() {
        members.close();
        first.thread.shutdownNow();
        second.thread.shutdownNow();
    }

    @Test
    void aTestThatEndsLeavesTheMembersOfAnotherAlone() throws Exception {
        first.add("billing").get();

        second.end();
        assertThat(services()).containsExactly("billing");

        first.end();
        assertThat(services()).isEmpty();
    }

    /** JUnit's preemptive timeouts run a test on a new thread. */
    @Test
    void theMembersBelongToTheTestThatStartedTheThreadThatAddsThem() throws Exception {
        first.thread
                .submit(() -> assertTimeoutPreemptively(
                        Duration.ofMinutes(1), () -> members.add("billing", "http://10.0.0.1")))
                .get();

        second.end();
        assertThat(services()).containsExactly("billing");

        first.end();
        assertThat(services()).isEmpty();
    }

    @Test
    void testsThatAddMembersTakeTurns() throws Exception {
        first.add("billing").get();
        Thread waiting = second.thread.submit(Thread::currentThread).get();

        Future<?> added = second.add("shipping");
        await().until(() -> waiting.getStackTrace()[0].getMethodName().startsWith("wait"));
        assertThat(services()).containsExactly("billing");

        first.end();
        added.get();
        assertThat(services()).containsExactly("shipping");
        second.end();
    }

    @Test
    void aThreadThatBelongsToNoTestAddsMembersWithoutWaiting() throws Exception {
        first.add("billing").get();

        CompletableFuture.runAsync(() -> members.add("shipping", "http://10.0.0.2"))
                .get();

        assertThat(services()).containsExactly("billing", "shipping");
        first.end();
        second.end();
        assertThat(services()).isEmpty();
    }

    private List<String> services() {
        return context.getBean(GossipNode.class).catalog().services();
    }

    private final class ParallelTest {

        final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final Example instance = new Example();
        private final Method method = Object.class.getMethod("toString");

        ParallelTest() throws Exception {
            thread.submit(() -> {
                        spring.beforeTestMethod(instance, method);
                        return null;
                    })
                    .get();
        }

        Future<?> add(String service) {
            return thread.submit(() -> members.add(service, "http://10.0.0.1"));
        }

        void end() throws Exception {
            thread.submit(() -> {
                        spring.afterTestMethod(instance, method, null);
                        return null;
                    })
                    .get();
        }
    }
}

package io.gossip.compatibility;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * Prints the defaults that an agent really has. It asks the agent's classes, since a running agent would show its default ports only by
 * binding them. These classes are not API: if one is renamed, look for both names here.
 */
public final class Defaults {

    public static void main(String[] args) throws Exception {
        System.out.println("server.port=" + ((Map<?, ?>) withoutSettings("AgentDefaults")).get("server.port"));
        print("gossip.agent.", withoutSettings("AgentProperties"));
        print(
                "gossip.agent.eureka.",
                new Binder().bindOrCreate("gossip.agent.eureka", type("eureka.EurekaProperties")));
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("io.gossip.agent." + name);
    }

    private static Object withoutSettings(String type) throws Exception {
        Method factory = type(type).getDeclaredMethod("of", Environment.class);
        factory.setAccessible(true);
        return factory.invoke(null, new StandardEnvironment());
    }

    private static void print(String prefix, Object properties) throws Exception {
        for (RecordComponent property : properties.getClass().getRecordComponents()) {
            Method accessor = property.getAccessor();
            accessor.setAccessible(true);
            System.out.println(prefix + property.getName() + "=" + accessor.invoke(properties));
        }
    }
}

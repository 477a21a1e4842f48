package io.gossip.sample;

import io.gossip.sample.demo.DemoConfiguration;
import io.gossip.sample.demo.DemoLauncher;
import io.gossip.sample.inventory.Condition;
import io.gossip.sample.inventory.InventoryApplication;
import io.gossip.sample.inventory.Sickness;
import io.gossip.sample.storefront.StorefrontApplication;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.SpringApplication;

/** The role of a process. Each is a Spring Boot application with the settings in {@code application-<role>.yml}. */
enum Role {
    DEMO,
    STOREFRONT,
    INVENTORY;

    /** Marks a child process of the demo, which ends with its parent. Not passed on to Spring. */
    private static final String CHILD = "--child";

    private static final String PORT = "--port=";
    private static final String SERVER_PORT = "--server.port=";
    private static final int PREFERRED_PORT = 8080;

    static Optional<Role> named(String name) {
        return Arrays.stream(values())
                .filter(role -> role.lowerCase().equals(name))
                .findFirst();
    }

    void run(List<String> options) {
        boolean child = options.contains(CHILD);
        if (this == DEMO && !child) {
            System.exit(DemoLauncher.run(options));
        }
        Sickness sickness = new Sickness();
        if (child) {
            ParentWatch.exitWhenParentIsGone(System.in, line -> sickness.become(Condition.valueOf(line)));
        }
        List<String> springOptions = options.stream()
                .filter(option -> !option.equals(CHILD))
                .map(option -> option.startsWith(PORT) ? SERVER_PORT + option.substring(PORT.length()) : option)
                .toList();
        SpringApplication application = new SpringApplication(sources());
        application.setAdditionalProfiles(profiles());
        application.setDefaultProperties(defaults(child, springOptions));
        application.addListeners(new WarmUp(), new ReadyMessage());
        if (this == INVENTORY) {
            application.addInitializers(context -> context.getBeanFactory().registerSingleton("sickness", sickness));
        }
        application.run(springOptions.toArray(String[]::new));
    }

    private Class<?>[] sources() {
        return switch (this) {
            case DEMO ->
                new Class<?>[] {StorefrontApplication.class, InstancesController.class, DemoConfiguration.class};
            case STOREFRONT -> new Class<?>[] {StorefrontApplication.class, InstancesController.class};
            case INVENTORY -> new Class<?>[] {InventoryApplication.class, InstancesController.class};
        };
    }

    private String[] profiles() {
        return this == DEMO ? new String[] {STOREFRONT.lowerCase(), DEMO.lowerCase()} : new String[] {lowerCase()};
    }

    private Map<String, Object> defaults(boolean child, List<String> springOptions) {
        Map<String, Object> defaults = new HashMap<>();
        if (this != INVENTORY && springOptions.stream().noneMatch(option -> option.startsWith(SERVER_PORT))) {
            defaults.put("server.port", FreePort.from(PREFERRED_PORT));
        }
        if (this == DEMO || child) {
            // On one machine the process id is unique, and users can pass it to `kill`. Otherwise the default name is
            // better.
            String service = (this == DEMO ? STOREFRONT : this).lowerCase();
            defaults.put(
                    "gossip.node-name", service + "-" + ProcessHandle.current().pid());
        }
        return defaults;
    }

    private String lowerCase() {
        return name().toLowerCase(Locale.ROOT);
    }
}

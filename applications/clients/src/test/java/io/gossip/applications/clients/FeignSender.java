package io.gossip.applications.clients;

import static org.springframework.http.MediaType.APPLICATION_FORM_URLENCODED_VALUE;
import static org.springframework.http.MediaType.APPLICATION_OCTET_STREAM_VALUE;
import static org.springframework.http.MediaType.MULTIPART_FORM_DATA_VALUE;

import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.loadbalancer.LoadBalancedRetryFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestPart;

/** Calls with Feign, whose load balancing client is put together as Spring Cloud does it for its own libraries. */
final class FeignSender implements Sender {

    interface Orders {

        @GetMapping(Call.PATH)
        String get(@PathVariable int number, @RequestHeader(name = Call.KEY_HEADER, required = false) String key);

        @PutMapping(Call.PATH)
        String put(@PathVariable int number);

        @PutMapping(path = Call.PATH, consumes = APPLICATION_OCTET_STREAM_VALUE)
        String putBytes(@PathVariable int number, @RequestBody byte[] body);

        @PutMapping(path = Call.PATH, consumes = APPLICATION_OCTET_STREAM_VALUE)
        String putStream(@PathVariable int number, @RequestBody Resource body);

        @PutMapping(path = Call.PATH, consumes = APPLICATION_FORM_URLENCODED_VALUE)
        String putForm(@PathVariable int number, @RequestBody Map<String, ?> body);

        @PutMapping(path = Call.PATH, consumes = MULTIPART_FORM_DATA_VALUE)
        String putPart(@PathVariable int number, @RequestPart String order);

        @PostMapping(Call.PATH)
        String post(@PathVariable int number);

        @PostMapping(path = Call.PATH, consumes = APPLICATION_OCTET_STREAM_VALUE)
        String postBytes(@PathVariable int number, @RequestBody byte[] body);

        @PostMapping(path = Call.PATH, consumes = APPLICATION_OCTET_STREAM_VALUE)
        String postStream(@PathVariable int number, @RequestBody Resource body);

        @PostMapping(path = Call.PATH, consumes = APPLICATION_FORM_URLENCODED_VALUE)
        String postForm(@PathVariable int number, @RequestBody Map<String, ?> body);

        @PostMapping(path = Call.PATH, consumes = MULTIPART_FORM_DATA_VALUE)
        String postPart(@PathVariable int number, @RequestPart String order);
    }

    private final Orders orders;

    FeignSender(ApplicationContext caller, Library library, Service service) {
        orders = new FeignClientBuilder(caller)
                .forType(Orders.class, service.id())
                .customize(feign -> feign.client(balanced(caller, library.feignClient())))
                .build();
    }

    @Override
    public String send(Call call) {
        int number = call.number();
        if (call.method().equals(HttpMethod.GET)) {
            return orders.get(number, call.key());
        }
        boolean put = call.method().equals(HttpMethod.PUT);
        Map<String, ?> form = Body.form().toSingleValueMap();
        return switch (call.body()) {
            case NONE -> put ? orders.put(number) : orders.post(number);
            case BYTES -> put ? orders.putBytes(number, Body.bytes()) : orders.postBytes(number, Body.bytes());
            case STREAM -> put ? orders.putStream(number, Body.stream()) : orders.postStream(number, Body.stream());
            case FORM -> put ? orders.putForm(number, form) : orders.postForm(number, form);
            case MULTIPART -> put ? orders.putPart(number, Body.ORDER) : orders.postPart(number, Body.ORDER);
            case MONO, FLUX -> throw new IllegalArgumentException("Feign cannot send " + call.body());
        };
    }

    private static feign.Client balanced(ApplicationContext caller, feign.Client library) {
        LoadBalancerClient balancer = caller.getBean(LoadBalancerClient.class);
        LoadBalancerClientFactory balancers = caller.getBean(LoadBalancerClientFactory.class);
        List<LoadBalancerFeignRequestTransformer> transformers = caller.getBeanProvider(
                        LoadBalancerFeignRequestTransformer.class)
                .orderedStream()
                .toList();
        return caller.getEnvironment().matchesProfiles("retry")
                ? new RetryableFeignBlockingLoadBalancerClient(
                        library, balancer, caller.getBean(LoadBalancedRetryFactory.class), balancers, transformers)
                : new FeignBlockingLoadBalancerClient(library, balancer, balancers, transformers);
    }
}

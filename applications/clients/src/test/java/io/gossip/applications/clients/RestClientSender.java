package io.gossip.applications.clients;

import java.net.http.HttpClient;
import org.springframework.context.ApplicationContext;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Calls with {@link RestClient}. */
record RestClientSender(RestClient client) implements Sender {

    static Sender balanced(ApplicationContext caller, Library library, Service service) {
        return new RestClientSender(caller.getBean("balancedRestClient", RestClient.Builder.class)
                .clone()
                .baseUrl("http://" + service.id())
                .requestFactory(library.requestFactory())
                .requestInterceptor(ServletCaller.ADD_TOKEN)
                .build());
    }

    /** A user of a gateway, who follows no redirects. The path selects the route, and the library of the gateway. */
    static Sender throughGateway(ApplicationContext gateway, Library library, Service service) {
        HttpClient user =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        return new RestClientSender(RestClient.builder()
                .baseUrl("http://" + Caller.gatewayAddress(gateway) + "/" + service.id() + "/" + library)
                .requestFactory(new JdkClientHttpRequestFactory(user))
                .build());
    }

    @Override
    public String send(Call call) {
        RestClient.RequestBodySpec request =
                client.method(call.method()).uri(Call.PATH, call.number()).headers(call::addKey);
        if (call.body() != Body.NONE) {
            request.contentType(call.body().type()).body(call.body().content());
        }
        return request.retrieve().body(String.class);
    }
}

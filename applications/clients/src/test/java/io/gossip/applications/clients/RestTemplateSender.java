package io.gossip.applications.clients;

import org.springframework.context.ApplicationContext;
import org.springframework.http.RequestEntity;
import org.springframework.web.client.RestTemplate;

/** Calls with {@link RestTemplate}. */
@SuppressWarnings("removal") // Applications still use it.
final class RestTemplateSender implements Sender {

    private final RestTemplate template;
    private final String url;

    RestTemplateSender(ApplicationContext caller, Library library, Service service) {
        template = new RestTemplate(library.requestFactory());
        template.getInterceptors()
                .addAll(caller.getBean("balancedRestTemplate", RestTemplate.class)
                        .getInterceptors());
        template.getInterceptors().add(ServletCaller.ADD_TOKEN);
        url = "http://" + service.id() + Call.PATH;
    }

    @Override
    public String send(Call call) {
        RequestEntity.BodyBuilder request =
                RequestEntity.method(call.method(), url, call.number()).headers(call::addKey);
        RequestEntity<?> entity = call.body() == Body.NONE
                ? request.build()
                : request.contentType(call.body().type()).body(call.body().content());
        return template.exchange(entity, String.class).getBody();
    }
}

package io.gossip.benchmarks.failover;

import com.twitter.finagle.Http;
import com.twitter.finagle.Service;
import com.twitter.finagle.http.Request;
import com.twitter.finagle.http.Response;
import com.twitter.finagle.http.service.HttpResponseClassifier;
import com.twitter.util.Await;
import com.twitter.util.Duration;
import java.io.IOException;
import java.util.concurrent.Callable;

/** Finagle with its defaults: failure accrual, and the less loaded of two random instances. */
final class FinagleClient {

    private FinagleClient() {}

    static Callable<String> of(String name, String addresses) {
        Service<Request, Response> service = Http.client()
                .withRequestTimeout(Duration.fromMilliseconds(Caller.TIMEOUT.toMillis()))
                .withResponseClassifier(HttpResponseClassifier.ServerErrorsAsFailures())
                .newService(addresses, name);
        return () -> {
            Request request = Request.apply("/who");
            request.host("localhost");
            Response response = Await.result(service.apply(request));
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode());
            }
            return response.contentString();
        };
    }
}

package io.gossip.sample.inventory;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Makes the calls for the stock fail, hang or slow down. The process remains a member of the cluster. */
public final class Sickness implements WebMvcConfigurer, HandlerInterceptor {

    private volatile Condition condition = Condition.WELL;

    /**
     * Changes how further calls are treated.
     *
     * @param next the new condition
     */
    public void become(Condition next) {
        condition = next;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/stock/**");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws InterruptedException {
        Condition now = condition;
        switch (now) {
            case WELL -> {}
            case FAILING -> response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            case HANGING -> Thread.sleep(3_000);
            case SLOW -> Thread.sleep(300);
        }
        return now != Condition.FAILING;
    }
}

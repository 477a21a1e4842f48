server:
  address: 127.0.0.1
  port: 0
gossip:
  bind-port: 0
  # So that only the idle connections tell callers of a killed instance.
  loadbalancer.avoid-suspected: false
  loadbalancer.key-headers.plain: X-Key
logging.level:
  root: error
  # The gateways would log every call that a test makes fail.
  org.apache.catalina: "off"
  org.springframework.web: "off"
  org.springframework.boot.webflux: "off"
spring:
  application.name: caller
  main.banner-mode: "off"
  # The default of Spring Boot, which the WebMVC gateway changes for the whole application.
  http.clients.redirects: follow-when-possible
  # Would take the form out of a PUT before the gateway sees it.
  mvc.formcontent.filter.enabled: false
  cloud:
    loadbalancer:
      retry.enabled: false
      clients.sticky:
        x-forwarded.enabled: true
        sticky-session.add-service-instance-cookie: true
    # Both gateways add X-Forwarded headers, but not Forwarded, which names the changing port of their user.
    gateway.server:
      webflux:
        trusted-proxies: 127\.0\.0\.1
        forwarded.enabled: false
        routes:
          - { id: plain, uri: "lb://plain", predicates: [ Path=/plain/** ] }
          - { id: sticky, uri: "lb://sticky", predicates: [ Path=/sticky/** ] }
          - { id: missing, uri: "lb://missing", predicates: [ Path=/missing/** ] }
          - { id: ws, uri: "lb:ws://plain", predicates: [ Path=/ws/** ] }
          - id: by-path
            uri: lb://plain
            predicates: [ "Path=/by-path/{library}/orders/{id}" ]
            filters: [ "SetRequestHeader=X-Key, {id}" ]
      webmvc:
        trusted-proxies: 127\.0\.0\.1
        forwarded-request-headers-filter.enabled: false
        routes:
          - { id: plain, uri: "lb://plain", predicates: [ Path=/plain/** ] }
          - { id: sticky, uri: "lb://sticky", predicates: [ Path=/sticky/** ] }
          - id: by-path
            uri: lb://plain
            predicates: [ "Path=/by-path/{library}/orders/{id}" ]
            filters: [ "SetRequestHeader=X-Key, {id}" ]
---
spring:
  config.activate.on-profile: retry
  cloud:
    loadbalancer.retry.enabled: true
    gateway.server:
      webflux.default-filters: [ name: Retry ]
      webmvc:
        use-framework-retry-filter: true
        # This filter ignores the method when it sees an exception, so only GET takes a route that has it.
        routes:
          - id: plain-get
            uri: lb://plain
            predicates: [ Path=/plain/**, Method=GET ]
            filters: &retry
              - name: Retry
                args: { retries: 3, exceptions: org.springframework.web.client.ResourceAccessException }
          - id: sticky-get
            uri: lb://sticky
            predicates: [ Path=/sticky/**, Method=GET ]
            filters: *retry
          - { id: plain, uri: "lb://plain", predicates: [ Path=/plain/** ] }
          - { id: sticky, uri: "lb://sticky", predicates: [ Path=/sticky/** ] }

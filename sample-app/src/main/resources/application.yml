# Settings of all roles. The name of the service, the only setting that gossip needs, is in application-<role>.yml.
spring:
  main:
    banner-mode: "off"
    log-startup-info: false
  mvc:
    # Otherwise the first call to a new instance would be slow.
    servlet:
      load-on-startup: 1
    problemdetails:
      enabled: true

management:
  endpoints:
    web:
      exposure:
        include: health,gossip,gossippage,metrics

logging:
  level:
    root: warn
    io.gossip: info
    # Netty warns on a machine without a network, which makes no difference here.
    io.netty.util.internal.MacAddressUtil: error
  pattern:
    console: "%d{HH:mm:ss.SSS} %-5level %msg%n%ex"

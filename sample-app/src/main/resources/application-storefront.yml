spring:
  application:
    name: storefront
  http:
    serviceclient:
      inventory:
        # Limits the delay that an unresponsive instance causes.
        connect-timeout: 500ms
        read-timeout: 1s
  cloud:
    loadbalancer:
      # Creates the load balancer at start, so that the first call is not delayed.
      eager-load:
        clients: inventory
      retry:
        # A killed instance stays listed until its failure is detected. Until then, retry on another instance.
        max-retries-on-same-service-instance: 0
        max-retries-on-next-service-instance: 2

# Calls with this header go to the inventory that owns its value.
gossip:
  loadbalancer:
    key-headers:
      inventory: X-Product

# Hides the warning at every call without an inventory; the page shows this state.
logging:
  level:
    org.springframework.cloud.loadbalancer: error

sample:
  warm-up-path: /api/cluster

# Lets the members of a namespace call each other. Add the other ports that they call.
# Leave this file out if your own policies decide who may call whom. Calls go to the address of a pod, so those
# policies must select pods.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-calls
spec:
  podSelector:
    matchLabels: { gossip: member }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { gossip: member }
      ports:
        - { port: http }           # the names of the application's ports
        - { port: grpc }

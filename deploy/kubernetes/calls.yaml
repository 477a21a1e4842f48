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
        - { port: http }           # the name of the application's port

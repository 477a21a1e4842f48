apiVersion: v1
kind: Service
metadata:
  name: gossip
spec:
  clusterIP: None                  # the name resolves to all members,
  publishNotReadyAddresses: true   # also to those that are still starting
  selector: { gossip: member }
  ports:
    - { name: gossip-udp, port: 7946, protocol: UDP }
    - { name: gossip-tcp, port: 7946, protocol: TCP }
---
apiVersion: v1
kind: Service
metadata:
  name: gossip-ready
spec:
  clusterIP: None                  # the name resolves to the members that are ready
  selector: { gossip: member }
  ports:
    - { name: gossip-tcp, port: 7946, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip
spec:
  podSelector:
    matchLabels: { gossip: member }
  policyTypes: [Ingress]           # closes every port that no policy opens
  ingress:
    - from:
        - podSelector:             # of this namespace
            matchLabels: { gossip: member }
      ports:
        - { port: 7946, protocol: UDP }
        - { port: 7946, protocol: TCP }

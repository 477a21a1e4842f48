# Each namespace needs this file, and a secret named gossip with a key of its own. docs/kubernetes.md has the steps.
# Each pod with the label "gossip: member" must run a node that announces the pod's address.
#
# New pods use this service as their seed. Pods that start at the same time find each other through it.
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
# This service stops a rollout whose pods cannot join. If you delete it, all waiting pods of the namespace are ready
# within two minutes.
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
# Policies need a network plugin that enforces them. Gossip's label and key do not protect HTTP, so this policy also
# stops the calls of another namespace that still lists a reused address.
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

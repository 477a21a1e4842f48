apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-egress
spec:
  podSelector:
    matchLabels: { gossip: member }
  policyTypes: [Egress]            # closes every destination that no policy opens
  egress:
    - to:
        - podSelector:
            matchLabels: { gossip: member }
      ports:
        - { port: 7946, protocol: UDP }
        - { port: 7946, protocol: TCP }
        - { port: http }
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
          podSelector:
            matchLabels: { k8s-app: kube-dns }
      ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }

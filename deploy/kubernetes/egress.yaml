# For a namespace that denies egress. In any other namespace, it cuts the members off from all other destinations.
# If your DNS runs outside kube-system, as NodeLocal DNSCache does, change the second rule. The tests do not cover
# that rule, because their DNS server is not a pod. On OpenShift, it needs the namespace openshift-dns, port 5353 and
# no podSelector.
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
        - { port: grpc }
        - { port: 15008, protocol: TCP }   # for ambient.yaml
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
          podSelector:
            matchLabels: { k8s-app: kube-dns }
      ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }

# For a namespace in Istio's ambient mode, which carries all TCP between pods through port 15008. UDP is not tunnelled.
# A network policy cannot see the ports inside the tunnel, so this one lets members reach every TCP port of each other,
# including those of the agents and the key changer. Restrict them with Istio's AuthorizationPolicy.
# Any other caller in the mesh needs port 15008 in its own policy. The tests apply this file, but do not run Istio.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-ambient
spec:
  podSelector:
    matchLabels: { gossip: member }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { gossip: member }
      ports:
        - { port: 15008, protocol: TCP }
    - from:                        # Istio gives the kubelet's probes these source addresses
        - ipBlock: { cidr: 169.254.7.127/32 }
        - ipBlock: { cidr: "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128" }

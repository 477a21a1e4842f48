# The sample and two agents. docs/kubernetes.md has the steps.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - gossip.yaml
  - calls.yaml
  - inventory.yaml
  - storefront.yaml
  - agent.yaml

# The agents show the cluster without a password. Their port is not named http, so the network policies keep it closed.
# They are optional. If Prometheus gets its targets from them, admit it to the port named page.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gossip-agent
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: gossip-agent }
  template:
    metadata:
      labels: { app: gossip-agent, gossip: member }
      annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp }
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: gossip-agent } }
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: gossip-agent } }
          matchLabelKeys: [pod-template-hash]
      terminationGracePeriodSeconds: 40
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: app
          image: gossip-agent:local
          ports:
            - { name: page, containerPort: 7980 }
          env:
            - { name: GOSSIP_SEEDS, value: gossip }
            - { name: GOSSIP_READY_MEMBERS, value: gossip-ready }
            - { name: GOSSIP_EMERGENCY_FILE, value: /etc/gossip-emergency/emergency.json }
            - name: GOSSIP_LABEL
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: GOSSIP_ENCRYPTION_KEY
              valueFrom: { secretKeyRef: { name: gossip, key: key } }
            - name: GOSSIP_ZONE
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: page }
            periodSeconds: 1
            failureThreshold: 180
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: page }
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: page }
            timeoutSeconds: 5
          resources:
            requests: { cpu: 200m, memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: emergency, mountPath: /etc/gossip-emergency }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: emergency, configMap: { name: gossip-emergency, optional: true } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gossip-agent
spec:
  selector:
    matchLabels: { app: gossip-agent }
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow

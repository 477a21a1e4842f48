apiVersion: apps/v1
kind: Deployment
metadata:
  name: inventory
spec:                                     # no replicas, or each apply would overrule the autoscaler
  strategy:
    rollingUpdate: { maxUnavailable: 0 }  # an old pod stops when a new one is ready
  selector:
    matchLabels: { app: inventory }
  template:
    metadata:
      labels: { app: inventory, gossip: member }
      annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp }
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: inventory } }
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone   # remove it if your machines lack this label
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: inventory } }
          matchLabelKeys: [pod-template-hash]
      terminationGracePeriodSeconds: 40   # 5 s to leave, and 30 s for open requests
      enableServiceLinks: false           # their variables can look like Spring's properties
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: app
          image: gossip-sample:local
          args: [inventory]
          ports:
            - { name: http, containerPort: 8080 }
          env:
            - { name: SERVER_PORT, value: "8080" }
            - { name: GOSSIP_SEEDS, value: gossip }
            - { name: GOSSIP_READY_MEMBERS, value: gossip-ready }
            - { name: GOSSIP_EMERGENCY_FILE, value: /etc/gossip-emergency/emergency.json }
            - name: GOSSIP_LABEL          # keeps the namespaces apart
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: GOSSIP_ENCRYPTION_KEY
              valueFrom: { secretKeyRef: { name: gossip, key: key } }
            - name: GOSSIP_ZONE
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: http }
            periodSeconds: 1
            failureThreshold: 180
          readinessProbe:                 # without it, a rolling update stops the old pods too early
            httpGet: { path: /actuator/health/readiness, port: http }
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: http }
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
            - { name: emergency, mountPath: /etc/gossip-emergency }   # with subPath, it would not change
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: emergency, configMap: { name: gossip-emergency, optional: true } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: inventory
spec:
  selector:
    matchLabels: { app: inventory }
  maxUnavailable: 1                       # a drain takes one pod at a time,
  unhealthyPodEvictionPolicy: AlwaysAllow # and does not wait for one that is not ready
---
apiVersion: v1
kind: Service                             # for the emergency file
metadata:
  name: inventory
spec:
  selector: { app: inventory }
  ports:
    - { name: http, port: 8080, targetPort: http }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: inventory
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: inventory }
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } }
  behavior:
    scaleUp: { stabilizationWindowSeconds: 120 }   # a new JVM is busy compiling

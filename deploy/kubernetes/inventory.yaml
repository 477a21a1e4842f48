# A template for your application. docs/kubernetes.md has the steps.
# A StatefulSet works with the same pod template. It stops a pod before it starts the replacement, so a rollout that
# cannot join costs one pod. For stable names, you can set GOSSIP_NODE_NAME to the pod's name.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: inventory
spec:                                     # no replicas, or each apply would overrule the autoscaler
  # Without an autoscaler, set replicas to 2 or more. Before you remove replicas from a running deployment, remove it
  # with `kubectl apply edit-last-applied`, or the next apply scales down to one pod.
  strategy:
    rollingUpdate: { maxUnavailable: 0 }  # an old pod stops when a new one is ready
  selector:
    matchLabels: { app: inventory }
  template:
    metadata:
      labels: { app: inventory, gossip: member }
      annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp }
    spec:
      # The disruption budget does not help if a machine fails, so the pods prefer different machines and zones.
      # The scheduler ignores both preferences on machines that lack one of the two labels.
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
      # If you add a preStop hook, add its time here. Callers that use Gossip go on calling the pod during the hook.
      terminationGracePeriodSeconds: 40   # 5 s to leave, and 30 s for open requests
      enableServiceLinks: false           # their variables can look like Spring's properties
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true                # needs a numeric USER in the image, or runAsUser, which OpenShift rejects
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: app
          image: gossip-sample:local
          args: [inventory]
          ports:
            - { name: http, containerPort: 8080 }
            - { name: grpc, containerPort: 9090 }   # unused if the application serves no gRPC
          env:
            - { name: SERVER_PORT, value: "8080" }
            - { name: GOSSIP_SEEDS, value: gossip }
            # A new pod is not ready until it is in one cluster with most of the ready pods of its namespace.
            - { name: GOSSIP_READY_MEMBERS, value: gossip-ready }
            - { name: GOSSIP_EMERGENCY_FILE, value: /etc/gossip-emergency/emergency.json }
            # The label keeps the namespaces apart. A deleted pod's address can go to another namespace while DNS
            # caches still list it as a seed. Two clusters with the same label and key would then merge.
            - name: GOSSIP_LABEL
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: GOSSIP_ENCRYPTION_KEY
              valueFrom: { secretKeyRef: { name: gossip, key: key } }
            # Kubernetes 1.35 and later copy this label from the machine to the pod. On earlier versions, the variable
            # is empty unless you set the label on the pod yourself, and callers then use all zones.
            - name: GOSSIP_ZONE
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
          # With a context path or a management port, change the path or the port of all three probes.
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
          # The autoscaler's target is a share of the requested cpu, so request what a pod needs under load.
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
  # A drain needs --delete-emptydir-data, because the pods have a volume for /tmp.
  maxUnavailable: 1                       # a drain takes one pod at a time,
  unhealthyPodEvictionPolicy: AlwaysAllow # and does not wait for one that is not ready
---
apiVersion: v1
kind: Service                             # for the emergency file
metadata:
  name: inventory
spec:
  # While calls go through this service, a pod that stops without a preStop hook can fail some of them.
  selector: { app: inventory }
  ports:
    - { name: http, port: 8080, targetPort: http }
    - { name: grpc, port: 9090, targetPort: grpc }   # the file's gRPC_port
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler             # needs Kubernetes' metrics server to add pods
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

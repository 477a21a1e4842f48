apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: storefront }
  template:
    metadata:
      labels: { app: storefront, gossip: member }
      annotations: { cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp }
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: storefront } }
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: storefront } }
          matchLabelKeys: [pod-template-hash]
      terminationGracePeriodSeconds: 40
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: app
          image: gossip-sample:local
          args: [storefront]
          ports:
            - { name: http, containerPort: 8080 }
            - { name: grpc, containerPort: 9090 }
          env:
            - { name: SERVER_PORT, value: "8080" }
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
            httpGet: { path: /actuator/health/liveness, port: http }
            periodSeconds: 1
            failureThreshold: 180
          readinessProbe:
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
            - { name: emergency, mountPath: /etc/gossip-emergency }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: emergency, configMap: { name: gossip-emergency, optional: true } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: storefront
spec:
  selector:
    matchLabels: { app: storefront }
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: Service
metadata:
  name: storefront
spec:
  selector: { app: storefront }
  ports:
    - { name: http, port: 8080, targetPort: http }
    - { name: grpc, port: 9090, targetPort: grpc }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: storefront
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: storefront }
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } }
  behavior:
    scaleUp: { stabilizationWindowSeconds: 120 }

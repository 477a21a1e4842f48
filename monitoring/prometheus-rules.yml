# Alerts for applications with the Gossip starter, for Prometheus, Mimir and compatible systems. Each alert is for one instance; let Alertmanager
# group them by alertname and job. The instances of a job must belong to the same cluster.
groups:
  - name: gossip
    rules:
      - alert: GossipMembersMissing
        expr: |
          gossip_members{status="alive"} < on (job, instance) gossip_members_expected
            or
          (
            gossip_members{status="alive"}
              < on (job) group_left () 0.6 * max by (job) (max_over_time(gossip_members{status="alive"}[1d]))
          ) unless on (job, instance) gossip_members_expected
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sees only {{ $value }} members"
          description: Members have failed, or the network separates them. Look at the endpoint gossip of this instance for the cause. If the cluster is meant to be smaller, set gossip.expected-members.
      - alert: GossipTooManyMembers
        expr: |
          gossip_members{status="alive"} > on (job, instance) 1.5 * gossip_members_expected
            or
          (
            gossip_members{status="alive"}
              > on (job) group_left () 1.5 * max by (job) (max_over_time(gossip_members{status="alive"}[1d] offset 1h))
          ) unless on (job, instance) gossip_members_expected
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sees {{ $value }} members, which are too many"
          description: Two clusters have probably merged. Give each its own gossip.label or encryption key, and check gossip.seeds.
      - alert: GossipMembersDisputed
        expr: |
          avg_over_time(gossip_members_disputed[10m]) > 0.5
            or
          min by (job) (max_over_time(gossip_members{status="alive"}[5m]))
            < max by (job) (min_over_time(gossip_members{status="alive"}[5m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The members of {{ $labels.job }} see different clusters
          description: News does not reach some of them. Compare the lists of members of two instances, and check that the gossip port is open in both directions, for UDP and TCP.
      - alert: GossipNodeIsolated
        expr: gossip_isolated > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is alone: none of its seeds answers"
          description: Check gossip.seeds, the gossip port, the label and the encryption key. The health component gossip says what the seeds answer.
      - alert: GossipNodeCutOff
        expr: gossip_members_cutoff > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has lost most members at once"
          description: This machine has probably lost its network. Callers on it go on using the last known instances.
      - alert: GossipNodeUnhealthy
        expr: avg_over_time(gossip_health_score[5m]) >= 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} gets too few answers from other members"
          description: It has too little CPU, long pauses, or loses packets. It may suspect healthy members, and they may suspect it.
      - alert: GossipMembersFlapping
        expr: changes(gossip_members{status="failed"}[15m]) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sees members that fail and return"
          description: The history in the endpoint gossip names them. Look for packet loss, pauses, and instances that are restarted again and again.
      - alert: GossipKeyMismatch
        expr: increase(gossip_input_rejected_total{reason=~"encryption|label"}[10m]) > 5
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} rejects nodes with a different key or label"
          description: The log names their addresses. Compare gossip.encryption and gossip.label on both sides.
      - alert: GossipInputRejected
        expr: sum without (reason) (increase(gossip_input_rejected_total{reason!~"encryption|label"}[10m])) > 20
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} receives invalid messages"
          description: Something other than a node sends to the gossip port. The log names the senders.
      - alert: GossipQueuesFull
        expr: max without (type) (gossip_queue_messages) > 500 or gossip_queue_broadcasts > 500
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} messages waiting to be gossiped"
          description: There is more news than fits into the packets. Look for members that flap, and for applications that send many events.
      - alert: GossipNameConflict
        expr: gossip_name_conflict > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Callers do not find {{ $labels.instance }}, because another instance has its name
          description: Remove gossip.node-name, or make it unique.
      - alert: GossipEmergencyFile
        expr: gossip_emergency_file > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has an emergency file"
          description: Its lists do not follow deployments. The health component gossip says what the file does. Remove the file when the emergency is over.
      - alert: GossipInstanceAvoided
        expr: gossip_loadbalancer_avoided > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} avoids {{ $value }} instances of {{ $labels.target }} as {{ $labels.reason }}"
          description: The log and the endpoint gossip of the caller name them. Look at their logs, and at what they depend on.
      - alert: GossipImportStale
        expr: gossip_import_age_seconds > 30
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not hear from the cluster {{ $labels.import }}"
          description: The log of this agent has the reason. If no agent hears from that cluster, its instances are withdrawn after an hour.
      - alert: GossipImportErrors
        expr: rate(gossip_import_errors_total[2m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot import everything from the cluster {{ $labels.import }}"
          description: The log of this agent has the reason.
      - alert: GossipFailover
        expr: rate(gossip_loadbalancer_fallback_total[2m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} calls {{ $labels.fallback }} in place of {{ $labels.target }}"
          description: The service has no usable instance in this cluster. The cluster page shows why.

# Frozen inputs by case. etcd_operator.jsonl is what this release planned for them.
smallest:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: smallest}
  spec: {version: 3.6.16}
everything:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: everything}
  spec:
    size: 5
    version: v3.5.35
    repository: registry.k8s.io/etcd
    image: registry.example.com/mirror/etcd:3.5.35-0
    paused: false
    clusterDomain: cluster.local
    storage: {size: 20Gi, storageClassName: fast, whenDeleted: Delete}
    etcd: {quotaBackend: 8Gi, autoCompactionMode: revision, autoCompactionRetention: '10000', heartbeatInterval: 100ms, electionTimeout: 1s,
      snapshotCount: 10000, maxRequest: 1536Ki, logLevel: warn, corruptionCheck: false}
    resources:
      requests: {cpu: 500m, memory: 1Gi}
      limits: {memory: 2Gi}
    podTemplate:
      metadata:
        labels: {team: platform}
      spec:
        priorityClassName: system-cluster-critical
        tolerations:
        - {key: etcd, operator: Exists}
        containers:
        - name: etcd
          env:
          - {name: GOMAXPROCS, value: '2'}
        - name: watcher
          image: busybox:1.36
          command: [sleep, infinity]
ephemeral:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: scratch}
  spec:
    size: 2
    version: 3.7.3
    storage: {ephemeral: true}
tls-own:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: example}
  spec:
    size: 3
    version: 3.6.16
    tls:
      mode: Own
      validity: 720h
      names: [etcd.example.com, 192.0.2.7]
tls-secrets:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: example}
  spec:
    size: 3
    version: 3.6.16
    tls: {mode: Secrets, peerSecret: example-peers, serverSecret: example-server, clientSecret: example-operator}
v1beta1-seed:
- apiVersion: etcd.coreos.com/v1beta1
  kind: Cluster
  metadata: {name: example-etcd-cluster}
  spec: {size: 3, version: 3.5.35}
v1beta1-pod-policy:
- apiVersion: etcd.coreos.com/v1beta1
  kind: Cluster
  metadata: {name: etcd-cluster-with-pod-policy}
  spec:
    size: 3
    version: 3.4.23
    pod:
      antiAffinity: true
      labels: {team: payments}
      nodeSelector: {diskType: ssd}
      resources:
        limits: {cpu: 300m, memory: 200Mi}
        requests: {cpu: 200m, memory: 100Mi}
      tolerations:
      - {key: dedicated, operator: Equal, value: etcd, effect: NoSchedule}
      etcdEnv:
      - {name: ETCD_AUTO_COMPACTION_RETENTION, value: '1'}
v1beta1-tls:
- apiVersion: etcd.coreos.com/v1beta1
  kind: Cluster
  metadata: {name: example}
  spec:
    size: 3
    version: 3.1.8
    TLS:
      static:
        member: {peerSecret: etcd-server-peer-tls, clientSecret: etcd-server-client-tls}
        operatorSecret: operator-etcd-client-tls
v1beta1-backup-s3-restore:
- apiVersion: etcd.coreos.com/v1beta1
  kind: Cluster
  metadata: {name: etcd-cluster-restored}
  spec:
    size: 3
    version: 3.3.27
    backup:
      backupIntervalInSecond: 3600
      maxBackups: 0
      storageType: S3
      s3: {s3Bucket: etcd-backups, awsSecret: aws}
    restore: {backupClusterName: etcd-cluster-with-backup, storageType: S3}
v1beta2-persistent:
- apiVersion: etcd.database.coreos.com/v1beta2
  kind: EtcdCluster
  metadata: {name: with-volumes}
  spec:
    size: 5
    version: 3.5.35
    pod:
      persistentVolumeClaimSpec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
v1beta2-pod-policy:
- apiVersion: etcd.database.coreos.com/v1beta2
  kind: EtcdCluster
  metadata: {name: with-pod-policy}
  spec:
    size: 3
    version: 3.4.23
    repository: gcr.io/etcd-development/etcd
    pod:
      labels: {tier: storage}
      annotations: {prometheus.io/scrape: 'true', prometheus.io/port: '2379'}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: etcd_cluster
                  operator: In
                  values: [with-pod-policy]
              topologyKey: kubernetes.io/hostname
      nodeSelector: {node-role: storage}
      tolerations:
      - {operator: Exists}
      resources:
        requests: {cpu: 1, memory: 1Gi}
      etcdEnv:
      - {name: ETCD_QUOTA_BACKEND_BYTES, value: '4294967296'}
      - {name: ETCD_LOG_LEVEL, value: warn}
      busyboxImage: busybox:1.28.0-glibc
      securityContext: {runAsNonRoot: true, runAsUser: 9000, fsGroup: 9000}
      DNSTimeoutInSecond: 30
      ClusterDomain: cluster.local
v1beta2-tls:
- apiVersion: etcd.database.coreos.com/v1beta2
  kind: EtcdCluster
  metadata: {name: tls}
  spec:
    size: 3
    TLS:
      static:
        member: {peerSecret: etcd-peer-tls, serverSecret: etcd-server-tls}
        operatorSecret: etcd-client-tls
v1beta2-anti-affinity:
- apiVersion: etcd.database.coreos.com/v1beta2
  kind: EtcdCluster
  metadata: {name: one-a-node}
  spec:
    size: 7
    pod: {antiAffinity: true}
snapshots:
- apiVersion: v1
  kind: Secret
  metadata: {name: orders-s3}
  stringData: {access-key: triad-local, secret-key: triad-local-secret}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: orders}
  spec:
    size: 3
    tls: {mode: 'Off'}
    version: 3.5.35
    storage: {size: 1Gi}
    resources:
      requests: {cpu: 50m, memory: 64Mi}
    snapshots:
    - name: often
      schedule: '*/10 * * * *'
      destination: {bucket: triad, endpoint: 'http://s3.kube-system.svc:7070', region: us-east-1, pathStyle: true, secretName: orders-s3}
      retention: {count: 144}
      drill: 0 3 * * *

# Frozen inputs by case. es_operator.jsonl is what this release planned for them.
small:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: logs}
  spec:
    version: 8.19.0
    nodeSets:
    - {name: default, count: 1}
secured:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: shop}
  spec:
    version: 8.19.0
    tls:
      mode: Secrets
      httpSecret: shop-certificate
      names: [shop.example.com, 10.0.0.7]
      validity: 720h
    auth:
      elasticPasswordSecret: {name: shop-elastic}
      roles:
      - name: shop
        cluster: [monitor]
        indices:
        - names: [shop-*]
          privileges: [read, write, create_index]
        applications:
        - application: kibana-.kibana
          privileges: [read]
          resources: ['*']
        runAs: [clerk]
      users:
      - name: clerk
        roles: [shop, monitoring_user]
        passwordSecret: {name: shop-clerk}
    networkPolicy:
      http:
      - podSelector:
          matchLabels: {app: shop}
      transport:
      - ipBlock: {cidr: 10.1.0.0/16}
    nodeSets:
    - {name: all, count: 3}
tiers:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: observability, namespace: logging}
  spec:
    version: v9.2.0
    image: registry.example.org:5000/elastic/elasticsearch:9.2.0
    imagePullPolicy: IfNotPresent
    serviceAccountName: elasticsearch
    allowMmap: true
    config:
      action.destructive_requires_name: true
      cluster: {routing.allocation.disk.watermark.low: 90%}
    service:
      type: LoadBalancer
      annotations: {service.beta.kubernetes.io/aws-load-balancer-internal: 'true'}
    nodeSets:
    - name: masters
      count: 3
      roles: [master, remote_cluster_client]
      zones: [eu-west-1a, eu-west-1b, eu-west-1c]
      resources:
        requests: {cpu: 500m, memory: 2Gi}
        limits: {memory: 2Gi}
      storage: {size: 8Gi, storageClassName: gp3}
    - name: hot
      count: 4
      roles: [data_hot, data_content, ingest]
      zones: [eu-west-1a, eu-west-1b]
      heap: 4g
      javaOptions: -XX:+UseG1GC
      resources:
        requests: {cpu: '2', memory: 8Gi}
        limits: {memory: 8Gi}
      storage: {size: 500Gi, storageClassName: gp3, whenScaledDown: Retain, whenDeleted: Delete}
      podTemplate:
        metadata:
          labels: {team: observability}
        spec:
          priorityClassName: high
          nodeSelector: {disk: nvme}
          tolerations:
          - {key: dedicated, operator: Equal, value: elasticsearch, effect: NoSchedule}
          containers:
          - name: elasticsearch
            env:
            - {name: TZ, value: UTC}
          - {name: log-shipper, image: 'fluent/fluent-bit:3.0'}
    - name: frozen
      count: 2
      roles: [data_frozen]
      zonePlacement: Preferred
    - name: coordinate
      count: 2
      roles: []
six-eight:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: legacy}
  spec:
    version: 6.8.23
    nodeSets:
    - name: master
      count: 3
      roles: [master]
      resources:
        limits: {memory: 2Gi}
    - name: data
      count: 3
      roles: [data, ingest]
      resources:
        limits: {memory: 4Gi}
opensearch:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: search}
  spec:
    distribution: opensearch
    version: 2.19.6
    nodeSets:
    - name: all
      count: 3
      resources:
        limits: {memory: 2Gi}
legacy-everything:
- apiVersion: enterprises.upmc.com/v1
  kind: ElasticsearchCluster
  metadata: {name: everything}
  type: elasticsearch
  spec:
    Scheduler:
      Auth: {Password: '', UserName: ''}
      BucketName: elasticsnapshots99
      CronSchedule: '@every 2m'
      Enabled: false
      RepoType: ''
    client-node-replicas: 2
    master-node-replicas: 3
    data-node-replicas: 4
    zones: [us-east-1a, us-east-1b, us-east-1c]
    data-volume-size: 50Gi
    master-volume-size: 5Gi
    elastic-search-image: docker.elastic.co/elasticsearch/elasticsearch:7.17.29
    image-pull-policy: Always
    image-pull-secrets:
    - {name: registry}
    java-options: -Xms1g -Xmx1g
    client-java-options: -Xms512m -Xmx512m
    data-java-options: -Xms2g -Xmx2g
    master-java-options: -Xms1g -Xmx1g -XX:+UseG1GC
    snapshot:
      scheduler-enabled: true
      type: s3
      bucket-name: elasticsnapshots99
      cron-schedule: 0 2 * * *
      authentication: {username: elastic, password: changeme}
      image: upmcenterprises/elasticsearch-cron:0.0.4
      repo-region: us-east-1
      repo-authentication: {access-key: AKIAEXAMPLE, secret-key: not-a-real-key}
    scaling:
      java-options: -Xms3g -Xmx3g
      resources:
        limits: {memory: 6Gi}
    storage: {type: gp2, storage-class-provisioner: kubernetes.io/aws-ebs, storage-class: '', volume-reclaim-policy: Retain,
      encrypted: 'false'}
    resources:
      requests: {memory: 2Gi, cpu: 500m}
      limits: {memory: 4Gi, cpu: '2'}
    instrumentation: {statsd-host: statsd.monitoring.svc}
    network-host: 0.0.0.0
    nodePort: 30920
    nodeSelector: {pool: elasticsearch}
    tolerations:
    - {key: dedicated, operator: Exists, effect: NoSchedule}
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {role: client}
    annotations: {iam.amazonaws.com/role: elasticsearch}
    kibana: {image: 'upmcenterprises/kibana:6.1.3', image-pull-policy: IfNotPresent, serviceAccountName: kibana}
    cerebro: {image: 'upmcenterprises/cerebro:0.7.2', image-pull-policy: IfNotPresent, configuration: cerebro, serviceAccountName: cerebro}
    keep-secrets-on-delete: true
    use-ssl: true
    serviceAccountName: elasticsearch
    a-field-that-nobody-knows: {kept: true}
legacy-minikube:
- apiVersion: enterprises.upmc.com/v1
  kind: ElasticsearchCluster
  metadata: {name: dev}
  spec:
    client-node-replicas: 1
    master-node-replicas: 1
    data-node-replicas: 2
    data-volume-size: 2Gi
    master-volume-size: 1Gi
    elastic-search-image: docker.elastic.co/elasticsearch/elasticsearch-oss:6.8.23
    image-pull-policy: IfNotPresent
    use-ssl: false
    storage: {storage-class: standard}
snapshots:
- apiVersion: v1
  kind: Secret
  metadata: {name: shop-s3}
  stringData: {access-key: triad-local, secret-key: triad-local-secret}
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: shop}
  spec:
    version: 8.19.0
    nodeSets:
    - name: all
      count: 3
      resources:
        requests: {memory: 1Gi}
        limits: {memory: 1Gi}
    snapshots:
    - name: often
      schedule: '*/10 * * * *'
      destination: {bucket: triad, endpoint: 'http://s3.kube-system.svc:7070', pathStyle: true, secretName: shop-s3}
      retention: {count: 144}
plugins-and-keystore:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: a}
  spec:
    version: 7.17.29
    plugins: [analysis-icu]
    secureSettings: [s]
    nodeSets:
    - {name: all, count: 1}
- apiVersion: v1
  kind: Secret
  metadata:
    name: a-es-keystore
    annotations: {triad.dev/keystore: '{"settings":{"digest":"0123456789abcdef"}}'}
version-9:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: a}
  spec:
    version: 9.1.0
    tls: {mode: 'Off'}
    nodeSets:
    - {name: all, count: 1}

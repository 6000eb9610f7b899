# An example of the legacy enterprises.upmc.com API, from the operator that defined it. Only the image, the sizes and
# java-options are changed, to run on a small machine.
apiVersion: enterprises.upmc.com/v1
kind: ElasticsearchCluster
metadata:
  name: example-es-cluster
spec:
  elastic-search-image: docker.elastic.co/elasticsearch/elasticsearch:8.19.0
  client-node-replicas: 3
  master-node-replicas: 2
  data-node-replicas: 3
  network-host: 0.0.0.0
  zones:
  - us-east-1c
  - us-east-1d
  - us-east-1e
  data-volume-size: 1Gi
  java-options: "-Xms256m -Xmx256m"
  snapshot:
    scheduler-enabled: false
    bucket-name: elasticsnapshots99
    cron-schedule: "@every 2m"
  storage:
    type: gp2
    storage-class-provisioner: kubernetes.io/aws-ebs
  resources:
    requests:
      memory: 512Mi
      cpu: 50m
    limits:
      memory: 768Mi
      cpu: '1'

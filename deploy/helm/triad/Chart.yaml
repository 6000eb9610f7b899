apiVersion: v2
name: triad
description: Kubernetes operators for etcd, Elasticsearch and Prometheus
type: application
version: 0.5.0
appVersion: "0.5.0"
keywords: [operator, etcd, elasticsearch, prometheus]

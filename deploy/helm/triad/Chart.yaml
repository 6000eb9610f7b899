apiVersion: v2
name: triad
description: Kubernetes operators for etcd, Elasticsearch and Prometheus
type: application
version: 0.2.0
appVersion: "0.2.0"
keywords: [operator, etcd, elasticsearch, prometheus]

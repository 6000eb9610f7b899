"""The programs that run in snapshot and restore Jobs. They need Elasticsearch and S3, but not Kubernetes."""

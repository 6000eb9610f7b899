"""The programs that take, list, verify and copy snapshots, without access to Kubernetes."""
